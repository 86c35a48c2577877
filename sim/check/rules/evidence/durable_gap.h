/* durable_gap.h - why something is not durable.
 *
 * A second probe, on all that the node has written, distinguishes a missing sync from the other causes.
 * Whether the data is missing from the files or is dropped by the node's start cannot be seen, unless the
 * node has written nothing at all. */
#ifndef DURABLE_GAP_H
#define DURABLE_GAP_H

#include "check/describe/node_text.h"
#include "check/rules/shadow.h"

enum durable_gap {
    GAP_UNKNOWN,
    GAP_ABSENT,       /* The node is not known to have had it, even in memory. */
    GAP_UNWRITTEN,    /* It has written nothing that could hold it. */
    GAP_UNSYNCED,     /* It would keep it if all its writes survived. */
    GAP_NOT_RESTORED, /* It would lose it even then. */
    GAP_FORGOTTEN     /* It had it before a crash. */
};

/* Each of these may start a probe. REQUIRES: the data is not durable. */
enum durable_gap durable_term_gap(struct checks *k, node_id id, uint64_t term);
enum durable_gap durable_vote_gap(struct checks *k, node_id id, uint64_t term, node_id candidate);
enum durable_gap durable_entry_gap(struct checks *k, node_id id, uint64_t index, uint64_t term);

/* What follows the node's name in a message: "has written WHAT, but not synced it". */
struct node_text durable_gap_text(enum durable_gap gap, const char *what);

/* Each adds one item of evidence: what the node would restart with, and what a power loss would lose. */
void durable_cite_vote(struct checks *k, node_id id, enum durable_gap gap);
void durable_cite_entry(struct checks *k, node_id id, uint64_t index, uint64_t term);

#endif
