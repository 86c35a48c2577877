/* liveness.h - the liveness phase, which follows the fault phase.
 *
 * Raft promises progress only while a quorum is up and connected. If every fault simply ended, the
 * healthy nodes could form a quorum without one that is stuck, and so hide its bug. The phase
 * therefore repairs only a chosen set of nodes, the live quorum, which is often a bare majority. It
 * makes the faults of the other nodes permanent. The live quorum must then converge, within the
 * limits of goal.c. */
#ifndef LIVENESS_H
#define LIVENESS_H

#include "cluster/world/cluster.h"

/* ---- live_quorum.c ---- */

/* What happens to a node outside the live quorum. These are the answers to CHOICE_OUTSIDE. */
enum outside_place {
    OUTSIDE_CUT_OFF, /* No link works. */
    OUTSIDE_LINKED,  /* The link to one node of the live quorum works. */
    OUTSIDE_HUNG,    /* The links to the live quorum work, but the disk hangs for ever. */
    OUTSIDE_PLACE_COUNT
};

/* Ends the faults, chooses the live quorum, and cuts off the other nodes as `enum outside_place`
 * says. Every later choice has the answer 0. REQUIRES: goal_begin() has chosen the stages. */
void liveness_begin(struct cluster *c);
/* If the live quorum is not a quorum of a configuration that the node with the newest log has reported
 * since the faults ended, this returns the voters outside it. A correct Raft may need them. */
node_set liveness_missing_voters(const struct cluster *c);
/* Adds the node to the live quorum, connects it, and restarts it if necessary. */
void liveness_admit(struct cluster *c, node_id id);

/* True if all nodes run with a feature such as pre-vote. `setting` is the value of the setting that
 * turns it on. */
bool liveness_all_have_option(const struct cluster *c, capability_set feature, uint32_t setting);

/* ---- convergence.c ---- */

/* The nodes that must converge: the members in the live quorum, and their leader. The members are
 * those of the leader's configuration, so the set is empty while there is no leader. Only at level
 * 0, and without membership changes, is no leader needed. */
node_set liveness_members(const struct cluster *c);
/* The node's commit index or, if it does not reveal that, its applied index. */
uint64_t liveness_progress(const struct cluster *c, node_id id);

/* True if the leader has an entry of its own term, or will get one. Without such an entry it
 * commits nothing (5.4.2), and a follower with a longer log does not truncate it. A leader that
 * appends no no-op gets an entry only from a client. */
bool liveness_has_new_entry(const struct cluster *c, const struct node_view *leader);
/* The index up to which the members must store the leader's log: its end, without the trailing no-ops
 * after goal.noop_index. */
uint64_t liveness_final_entry(const struct cluster *c, node_id leader);
/* The index up to which the members must commit. It is the final entry, or only the leader's commit
 * index if it will never have an entry of its term. */
uint64_t liveness_final_commit(const struct cluster *c, node_id leader);

/* The ways in which a node can differ from its leader. A difference may cause those that follow it
 * in this list. */
enum lag {
    LAG_NONE,
    LAG_DOWN,
    LAG_TERM,
    LAG_MISSING_ENTRIES,
    LAG_EXCESS_ENTRIES,
    LAG_CONFLICT, /* Its last entry has another term. */
    LAG_COMMIT,
    LAG_APPLY,
    LAG_RECOVERY /* It had lost entries, and does not vote yet. */
};
/* Returns the first difference. REQUIRES: level 2 or higher. */
enum lag liveness_lag(const struct cluster *c, node_id id, node_id leader);

/* True if all members keep applying the commands of client 0, but that client gets no reply. It
 * then never stops writing, so the followers are almost always behind, although replication
 * works. */
bool liveness_lacks_replies(const struct cluster *c);

/* The running node of the live quorum whose log is most up to date (5.4.1); 0: all are down. */
node_id liveness_newest_log(const struct cluster *c);

/* True if the live quorum has a leader, its members have committed and applied the leader's log, no
 * membership change or leadership transfer is in progress, and every client has its replies. Below
 * level 2 the logs are unknown, so the state machines are compared instead. */
bool liveness_has_converged(const struct cluster *c);

/* ---- intervention.c: what Raft leaves to an operator ---- */

/* A packet that the fault phase has delayed blocks an ordered link, so that fault has not ended, and the nodes may
 * rightly retry meanwhile. This lets such packets arrive, and excuses all events so far. False: there is none. */
[[nodiscard]] bool liveness_end_delays(struct cluster *c);
/* Shuts down the nodes that are in no configuration that may still take effect (active_members.h).
 * It is called whenever a leader has advanced its commit index. */
void liveness_retire(struct cluster *c);
/* Shuts down the nodes that are not in the leader's configuration. REQUIRES: the live quorum has
 * converged. */
void liveness_retire_others(struct cluster *c);
/* True if the live quorum needs further voters, and some of them can run. */
bool liveness_can_widen(const struct cluster *c);
/* True if a node prevents convergence without breaking a rule of Raft. liveness_unblock() restarts
 * or shuts down that node, or admits it to the live quorum. */
bool liveness_is_blocked(const struct cluster *c);
void liveness_unblock(struct cluster *c);
/* Returns a node that has yet to exit after its shutdown, although its disk works; 0: there is none. */
node_id liveness_find_shutdown(const struct cluster *c);

#endif
