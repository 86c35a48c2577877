/* seed_list.h - a sequence of seeds, such as those that one worker has run. Its text is a list of
 * seeds and ranges, where a range may have a stride: "3,10..20,31..39/2". */
#ifndef SEED_LIST_H
#define SEED_LIST_H

#include <stdint.h>

#include "base/common/text.h"

constexpr int SEED_LIST_RANGES_MAX = 128;

/* An empty list is all zeros. */
struct seed_list {
    uint32_t range_count;
    bool has_overflowed; /* The oldest seeds were dropped to make room. */
    struct seed_range {
        uint64_t first, count, stride;
    } ranges[SEED_LIST_RANGES_MAX];
};

void seed_list_add(struct seed_list *list, uint64_t seed);
uint64_t seed_list_count(const struct seed_list *list);
/* REQUIRES: position < seed_list_count(list). */
uint64_t seed_list_at(const struct seed_list *list, uint64_t position);
/* Returns the seeds from position `begin` up to, but without, `end`. */
struct seed_list seed_list_slice(const struct seed_list *list, uint64_t begin, uint64_t end);

[[nodiscard]] bool seed_list_parse(const char *text, struct seed_list *out);
void seed_list_print(const struct seed_list *list, struct text *out);

#endif
