/* durable.h - what a node would still have after a power loss.
 *
 * With SEES_DISK, the shadow of its disk has the answer. Otherwise a probe has it (probe.h).
 * Probes are slow, so a node is believed if its view has the data and it has synced all that it had
 * written by then. That misses data which is never written, or not read back, so some questions
 * insist on a probe. A negative answer always comes from one. */
#ifndef DURABLE_H
#define DURABLE_H

#include "node_text.h"
#include "shadow.h"

enum proof { PROOF_ANY, PROOF_PROBE };

/* The nodes whose disks the world has corrupted. They count as if they had lost nothing. */
node_set durable_excused(const struct checks *k, const struct cluster *c);
/* Those of the nodes that have synced what they wrote along with their entry at `index`. */
node_set durable_synced(const struct cluster *c, node_set nodes, uint64_t index);
/* True if the node's durable term is at least `term`. */
bool durable_has_term(struct checks *k, const struct cluster *c, node_id id, uint64_t term);
/* True if it has that vote, or a later term, since it never votes in an earlier one again. */
bool durable_has_vote(struct checks *k, const struct cluster *c, node_id id, uint64_t term,
                      node_id candidate, enum proof proof);
/* True if it has an entry of `term` at `index`, or a snapshot that covers such an entry. */
bool durable_has_entry(struct checks *k, const struct cluster *c, node_id id, uint64_t index,
                       uint64_t term, enum proof proof);
/* The view with which a node that reports would restart, until the next probe; NULL: unknown. */
const struct node_view *durable_view(const struct cluster *c, node_id id);
/* The durable term, for a message. */
uint64_t durable_term(struct checks *k, const struct cluster *c, node_id id);

/* ---- why something is not durable ----
 *
 * A second probe, on all that the node has written, distinguishes a missing sync from the other causes.
 * Whether the data is missing from the files or is dropped by the node's start cannot be seen, unless the
 * node has written nothing at all. */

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
