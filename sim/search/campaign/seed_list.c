/* seed_list.c - builds, slices, parses and prints lists of seeds. */
#include "seed_list.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/common/parse.h"

static const uint64_t seed_max = UINT64_MAX / 2;

static uint64_t last_of(const struct seed_range *r) {
    return r->first + (r->count - 1) * r->stride;
}

static void add_range(struct seed_list *list, struct seed_range range) {
    if (list->range_count == SEED_LIST_RANGES_MAX) {
        memmove(list->ranges, list->ranges + 1, --list->range_count * sizeof range);
        list->has_overflowed = true;
    }
    list->ranges[list->range_count++] = range;
}

void seed_list_add(struct seed_list *list, uint64_t seed) {
    if (list->range_count > 0) {
        struct seed_range *r = &list->ranges[list->range_count - 1];
        if (r->count == 1 && seed > r->first) r->stride = seed - r->first;
        if (seed == last_of(r) + r->stride) {
            r->count++;
            return;
        }
    }
    add_range(list, (struct seed_range){.first = seed, .count = 1, .stride = 1});
}

uint64_t seed_list_count(const struct seed_list *list) {
    uint64_t count = 0;
    for (uint32_t i = 0; i < list->range_count; i++) count += list->ranges[i].count;
    return count;
}

uint64_t seed_list_at(const struct seed_list *list, uint64_t position) {
    const struct seed_range *r = list->ranges;
    for (; position >= r->count; r++) position -= r->count;
    assert(r < list->ranges + list->range_count);
    return r->first + position * r->stride;
}

struct seed_list seed_list_slice(const struct seed_list *list, uint64_t begin, uint64_t end) {
    struct seed_list slice = {0};
    uint64_t position = 0;
    for (const struct seed_range *r = list->ranges; r < list->ranges + list->range_count; r++) {
        uint64_t from = begin > position ? begin : position;
        uint64_t to = end < position + r->count ? end : position + r->count;
        if (from < to)
            add_range(&slice, (struct seed_range){.first = r->first + (from - position) * r->stride,
                                                  .count = to - from,
                                                  .stride = r->stride});
        position += r->count;
    }
    return slice;
}

/* Returns the rest of the text, or nullptr. */
static const char *parse_item(const char *text, struct seed_list *out) {
    uint64_t first, last, stride = 1;
    const char *at = parse_number(text, seed_max, &first);
    if (at == nullptr) return nullptr;
    if (strncmp(at, "..", 2) != 0) {
        seed_list_add(out, first);
        return at;
    }
    at = parse_number(at + 2, seed_max, &last);
    if (at != nullptr && *at == '/') at = parse_number(at + 1, seed_max, &stride);
    if (at == nullptr || last < first || stride == 0) return nullptr;
    uint64_t count = (last - first) / stride + 1;
    if (seed_list_count(out) > seed_max - (count - 1))
        return nullptr; /* The total would overflow. */
    add_range(out, (struct seed_range){.first = first, .count = count, .stride = stride});
    return at;
}

bool seed_list_parse(const char *text, struct seed_list *out) {
    *out = (struct seed_list){0};
    const char *at = parse_item(text, out);
    while (at != nullptr && *at == ',') at = parse_item(at + 1, out);
    return at != nullptr && *at == 0 && !out->has_overflowed;
}

void seed_list_print(const struct seed_list *list, struct text *out) {
    for (const struct seed_range *r = list->ranges; r < list->ranges + list->range_count; r++) {
        text_add(out, "%s%" PRIu64, r > list->ranges ? "," : "", r->first);
        if (r->count == 1) continue;
        text_add(out, "%s%" PRIu64, r->count == 2 && r->stride > 1 ? "," : "..", last_of(r));
        if (r->count > 2 && r->stride > 1) text_add(out, "/%" PRIu64, r->stride);
    }
}
