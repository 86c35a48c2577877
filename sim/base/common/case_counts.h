/* case_counts.h - the evidence of runs: how often the rules could have failed. That a rule is on is no evidence. */
#ifndef CASE_COUNTS_H
#define CASE_COUNTS_H

#include "exemption.h"

struct case_row {
    const char *name, *meaning;
};

extern const struct case_row case_table[CASE_COUNT];

/* What shows whether a decoder sees the messages that carry the writes. Only clusters of several nodes count. */
enum decoded_total {
    DECODED_WRITES,  /* The writes that have succeeded. */
    DECODED_ENTRIES, /* The highest index of an entry or a snapshot. */
    DECODED_COMMITS, /* The highest commit index. */
    DECODED_TOTAL_COUNT
};

extern const char *const decoded_total_names[DECODED_TOTAL_COUNT];

struct case_counts {
    uint64_t of[CASE_COUNT];
    uint64_t decoded[DECODED_TOTAL_COUNT];
    struct exemption_counts exemptions;
};

void case_counts_add(struct case_counts *sum, const struct case_counts *counts);

static inline uint64_t case_count_of(const struct case_counts *counts, enum message_id message) {
    return counts->of[message_table[message].judges];
}

#endif
