/* exemption.h - the exemptions of exemption_table.h, and how often runs have used them. */
#ifndef EXEMPTION_H
#define EXEMPTION_H

#include "exemption_table.h"
#include "violation.h"

#define X(id, ...) EXEMPTION_##id,
enum exemption_id { EXEMPTION_TABLE(X) EXEMPTION_COUNT };
#undef X

struct exemption {
    const char *name, *node, *argument;
    const enum message_id *messages;
    uint32_t message_count;
};
extern const struct exemption exemption_table[EXEMPTION_COUNT];

/* Cases are counted only for the rules that some exemption names first. */
struct exemption_counts {
    uint64_t uses[EXEMPTION_COUNT];
    uint64_t cases[MESSAGE_COUNT];
};
void exemption_counts_add(struct exemption_counts *sum, const struct exemption_counts *counts);
/* The uses of the exemptions that name this message first. */
uint64_t exemption_uses_for(const struct exemption_counts *counts, enum message_id message);
/* The most frequent of these. REQUIRES: one was used. */
const struct exemption *exemption_most_used_for(const struct exemption_counts *counts,
                                                enum message_id message);

/* The exemption that no run of this process gets, so that a test can show that a dialect needs it.
 * EXEMPTION_COUNT: there is none. */
extern enum exemption_id exemption_disabled;
/* Returns false if no exemption has that name. */
bool exemption_disable(const char *name);

#endif
