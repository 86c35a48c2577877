/* durable.h - what a node would still have after a power loss.
 *
 * With SEES_DISK, the shadow of its disk has the answer. Otherwise a probe has it (probe.h).
 * Probes are slow, so a node is believed if its view has the data and it has synced all that it had
 * written by then. That misses data which is never written, or not read back, so some questions
 * insist on a probe. A negative answer always comes from one. */
#ifndef DURABLE_H
#define DURABLE_H

#include "check/rules/hosted/unseen.h"
#include "cluster/world/wipe.h"

enum proof { PROOF_ANY, PROOF_PROBE };

/* The nodes whose disks the world has corrupted. They take no part in elections. */
node_set durable_corrupted(const struct checks *k);
/* The same nodes, which a rule may count as if they had lost nothing. */
node_set durable_excusable(const struct checks *k);
/* Returns them, and counts a use of the exemption. A rule asks only if the other nodes fail it. */
node_set durable_excused(const struct checks *k, enum message_id message);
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
/* True if it is known to restart in `term`, with a log that ends in an entry of that term. It then
 * refuses every candidate of that term, whose log can have no such entry (5.4.1). */
bool durable_has_entry_of(const struct checks *k, node_id id, uint64_t term);
/* Those of the nodes that have the entry, or are excusable. */
node_set durable_copies(struct checks *k, node_set nodes, tree_id record);
/* The view with which a node that reports would restart, until the next probe; nullptr: unknown. */
const struct node_view *durable_view(const struct cluster *c, node_id id);
/* The log by which the node would vote; nullptr: it does not vote, or its log is unknown. The disk of a
 * node that reports is unknown, but it votes by the log of a current view. */
static inline const struct log_shadow *durable_log_of_voter(const struct checks *k, node_id id) {
    const struct node_shadow *n = &k->nodes[id];
    if (n->is_recovering || wipe_may_abstain_unseen(k->cluster, id)) return nullptr;
    if (sees(k, SEES_DISK)) return &n->disk;
    return unseen_has_view(k, id) ? &n->memory : nullptr;
}
/* The durable term, for a message. */
uint64_t durable_term(struct checks *k, const struct cluster *c, node_id id);

/* False if the nodes never crash. An answer may then be only the benefit of the doubt. */
bool durable_is_probed(const struct cluster *c);

#endif
