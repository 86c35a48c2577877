/* wipe.h - when a follower may return under its id with an empty disk (HOST_WIPES).
 *
 * Raft forbids that in general. A wipe is safe if no promise of the follower F matters any more. T is the
 * last term of which another voter has an entry, and the other voters are a quorum.
 *
 *   Terms. F has seen no term above T, and every other voter has durably reached T. So no leader of an
 *     earlier term can use F, and no election up to T is open to a second vote of F.
 *   Candidacies. F may go through the terms up to T again, and a vote that it was once granted would elect
 *     it with an empty log. So it has started no election from T on, no packet to it is in flight, and no
 *     voter is paused or stalled, which could hold such a vote back.
 *   Leases. F has been down for longer than any lease that it has promised.
 *   Members. They have never changed. F starts from the first configuration and passes through all later
 *     ones, in one of which it could be a quorum, alone or with nodes that were removed.
 *   Corruption. No other voter lacks entries because of it. F has never had any, since it may have lost
 *     entries that it has acknowledged, and its leader may count its corruptions.
 *   Entries. T has a live leader, and every other voter durably holds its log up to the last entry of F.
 *     So each acknowledgement of F, counted or not, is true of a quorum without F, and each election
 *     includes a voter that refuses a log without those entries.
 *
 * The last condition is dropped if F reports is_recovering on an empty disk. It then takes no part in
 * elections, and the wipe is no worse than a corruption that takes all its entries. The two flags alone do
 * not promise that: HOST_RECOVERY may be about corruption only.
 *
 * Until F durably has those entries again, the members do not change and no disk is corrupted. A second
 * wipe has to wait, too, because F is then one of its other voters. All other faults are harmless.
 *
 * Whatever it declares, a wiped node may withhold its vote until it has caught up. Until then it is
 * `behind`, and no fault or live quorum counts on it. */
#ifndef WIPE_H
#define WIPE_H

#include "cluster.h"

/* A mixed cluster has the capability only if all its builds have it. */
static inline bool wipe_is_declared(const struct cluster *c) {
    return node_has(c->impl, HOST_WIPES);
}

/* True if a wiped node can report is_recovering. */
static inline bool wipe_may_be_reported(const struct cluster *c) {
    return node_has(c->impl, HOST_RECOVERY);
}

static inline bool wipe_is_behind(const struct cluster *c, node_id id) {
    return node_set_has(c->wipe.behind, id);
}

/* True if the node may be withholding its vote, and has no way to say so. */
static inline bool wipe_may_abstain_unseen(const struct cluster *c, node_id id) {
    return wipe_is_behind(c, id) && !wipe_may_be_reported(c);
}

/* A first voter tells a wipe from the start of a new cluster by its monotonic clock, which is 0 only at
 * that start. A wipe therefore takes this much time, even in a scenario in which no other time passes. */
static inline uint64_t wipe_clock_jump_us(const struct cluster *c, node_id id) {
    return cluster_node_us(c, id) == 0 ? 1 : 0;
}

/* The node may have started an election in that term. */
static inline void wipe_note_election(struct cluster *c, node_id id, uint64_t term) {
    if (c->processes[id].stood_term < term) c->processes[id].stood_term = term;
}

/* The voters that nothing in the run so far keeps from being wiped. */
node_set wipe_candidates(const struct cluster *c);
/* True if the nodes declare the capability, and this one may be wiped once the packets on its links
 * are dropped. For a live node, that only predicts the answer after its crash. */
bool wipe_is_safe(const struct cluster *c, node_id id);
/* True if a packet in flight may be a vote for the node. */
bool wipe_has_old_votes(const struct cluster *c, node_id id);
/* The node is about to be wiped. If that is safe, c->wipe says what it loses. */
void wipe_note(struct cluster *c, node_id id);
/* A node that is behind has ended a step, in which it may have caught up. */
void wipe_follow(struct cluster *c, node_id id);
/* True if a node that was wiped safely does not durably have its term and entries again. */
bool wipe_is_unrepaired(const struct cluster *c);

#endif
