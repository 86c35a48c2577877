/* change_sequences.h - the last four changes of each node's role and log, as features of a run. They need
 * no counters in the node's code, and show histories that no single branch does, such as "truncated,
 * restarted, elected, compacted". */
#ifndef CHANGE_SEQUENCES_H
#define CHANGE_SEQUENCES_H

#include "cluster/world/cluster.h"

/* There are eight kinds of change. */
constexpr int CHANGE_SEQUENCE_COUNT = 8 * 8 * 8 * 8;

struct change_sequences {
    uint8_t is_reached[CHANGE_SEQUENCE_COUNT];
    uint16_t recent[NODE_MAX + 1]; /* By node: its sequence so far. */
    uint32_t start_counts[NODE_MAX + 1];
};

/* Follows each event of the fault phase. The struct is zero at the start of a run. */
void change_sequences_observe(struct change_sequences *s, const struct cluster *c);

#endif
