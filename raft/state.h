/* state.h - the functions that the files of the core share and nobody else sees.
 *
 *     raft start                        an event; a start
 *     leader                            the leader's part in every step
 *     replication snapshot transfer     sending to peers; compaction; another leader
 *     change append election commit     one rule of the protocol each
 *     recovery                          a node that has lost entries
 *     role                              follower, candidate, leader
 *     read                              reads that wait
 *     log                               entries, and the configuration that they decide
 *     effects                           what a step asks for
 *     message progress session quorum members     pure functions
 *
 * Calls point down: a file calls only files below its own, in the order of meson.build. */
#ifndef RAFT_STATE_H
#define RAFT_STATE_H

#include "members.h"
#include "raft.h"

/* The lengths of a log, in entries above its snapshot, up to which a node accepts entries of
 * clients. The rest is reserved for no-ops: after a restart the commit index is unknown, so a node
 * can compact nothing until a new leader has appended and committed an entry. A follower accepts more
 * than a leader, because it may have compacted less. */
enum {
    RAFT_LEADER_LENGTH_MAX = RAFT_LOG_MAX - RAFT_LOG_MAX / 4,
    RAFT_FOLLOWER_LENGTH_MAX = RAFT_LOG_MAX - RAFT_TAIL_MAX
};

/* All members of the configuration in force but this node. */
static inline raft_set raft_peers(const struct raft *r) {
    return raft_members_all(&r->members) & ~raft_set_of(r->config.self);
}

/* ---- effects.c: what a step asks for ---- */

void raft_effects_begin(struct raft_effects *out);
/* The number of this step's write, which the first call begins. */
raft_write raft_write_open(struct raft *r, struct raft_effects *out);
void raft_save_vote(struct raft *r, struct raft_effects *out);
/* Adds a message that leaves when the write `after` is durable. The caller fills in its fields. */
struct raft_message *raft_send(struct raft *r, enum raft_message_type type, raft_id target,
                               raft_write after, struct raft_effects *out);

/* ---- log.c: the log above the snapshot, its writes, its configuration ---- */

/* The term of an entry or of the snapshot. REQUIRES: snapshot.index <= index <= last. */
raft_term raft_log_term(const struct raft *r, raft_index index);
bool raft_log_matches(const struct raft *r, raft_index index, raft_term term);
/* The number of entries that a crash may leave on the disk if the log ends at `last`. All limits
 * apply to this number. REQUIRES: snapshot.index <= last. */
raft_index raft_log_length(const struct raft *r, raft_index last);
bool raft_log_full(const struct raft *r);
/* The log has room at `index` for an entry that no client sent, from the leader of this term in
 * that round. REQUIRES: snapshot.index < index <= last + 1. */
bool raft_log_has_reserve(const struct raft *r, raft_index index, uint64_t round);
/* The leader must refuse commands: too many entries are uncommitted, or the log is nearly full. */
bool raft_log_is_tail_full(const struct raft *r);
/* An entry of the current term is committed, so that a leader knows the commit index (8). */
bool raft_log_is_ready(const struct raft *r);
/* The highest entry in [floor, index] whose term is at most `term`, or `floor` itself.
 * REQUIRES: snapshot.index <= floor. */
raft_index raft_log_match_hint(const struct raft *r, raft_index floor, raft_index index,
                               raft_term term);
/* Sets the entry at `index` and drops those above it. REQUIRES: commit < index <= last + 1. */
void raft_log_put(struct raft *r, const struct raft_entry *entry, raft_index index,
                  struct raft_effects *out);
/* Raises the commit index to `index`, unless it is as high already, and decides the verdicts. */
void raft_log_commit(struct raft *r, raft_index index, struct raft_effects *out);
/* Drops the entries that the snapshot covers. REQUIRES: its last entry is committed and durable. */
void raft_log_compact(struct raft *r, const struct raft_snapshot *snapshot,
                      struct raft_effects *out);
/* Compacts the log with a leader's snapshot, which also replaces the state machine. REQUIRES: the
 * log holds its last entry durably. */
void raft_log_rebase(struct raft *r, const struct raft_snapshot *snapshot,
                     struct raft_effects *out);
/* Replaces the whole log by the snapshot. REQUIRES: the snapshot ends above the commit index. */
void raft_log_install(struct raft *r, const struct raft_snapshot *snapshot,
                      struct raft_effects *out);
/* The write that makes the entry at `index` durable. */
raft_write raft_log_write(const struct raft *r, raft_index index);
/* Raises `saved`, after `durable` has risen. */
void raft_log_saved(struct raft *r);
/* Finds the last configuration up to `index`; returns the index of its entry or snapshot. */
raft_index raft_log_members(const struct raft *r, raft_index index, struct raft_members *out);
/* Puts the last configuration up to `last` in force again, after the log was cut there. */
void raft_log_restore_members(struct raft *r, raft_index last);

/* ---- read.c: reads (8, D 6.4) ---- */

void raft_read_begin(struct raft *r, uint64_t handle, struct raft_effects *out);
void raft_receive_read_request(struct raft *r, const struct raft_message *m,
                               struct raft_effects *out);
void raft_receive_read_reply(struct raft *r, const struct raft_message *m,
                             struct raft_effects *out);
/* Begins a round, whose number goes out to all peers. */
void raft_read_round(struct raft *r);
/* Runs at the end of a leader's step: ends the round if a quorum has answered, and begins another
 * if reads wait for one. */
void raft_read_lead(struct raft *r, struct raft_effects *out);
/* Runs at the end of any other node's step: serves the reads whose index is applied. */
void raft_read_follow(struct raft *r, struct raft_effects *out);
/* Ends all pending reads unserved. */
void raft_read_refuse(struct raft *r, struct raft_effects *out);

/* ---- recovery.c: nodes that have lost entries (D 3.8) ---- */

/* Runs at a start. */
void raft_recovery_start(struct raft *r, const struct raft_durable *durable);
/* Begins each step after damage: the first one asks for a write that holds the mark. */
void raft_recovery_mark(struct raft *r, struct raft_effects *out);
/* Runs when a recovering node has accepted the message of a leader, or when a write is durable (NULL):
 * ends the recovery if the node has all entries again. */
void raft_recovery_advance(struct raft *r, const struct raft_message *m, struct raft_effects *out);
/* Leader: the reply was sent before the peer lost entries. A reply that tells of new damage takes
 * back what the peer had acknowledged. */
bool raft_recovery_is_late(struct raft *r, const struct raft_message *m);

/* ---- role.c: roles (5.1, 5.2) ---- */

void raft_become_follower(struct raft *r, raft_term term, struct raft_effects *out);
/* Follows the sender of an AppendEntries or a chunk. False: this node leads that term itself. */
bool raft_accept_leader(struct raft *r, const struct raft_message *m, struct raft_effects *out);
void raft_become_precandidate(struct raft *r);
void raft_become_candidate(struct raft *r, struct raft_effects *out);
/* REQUIRES: a candidate that a quorum has granted its votes. */
void raft_become_leader(struct raft *r, struct raft_effects *out);

/* ---- commit.c: commitment by the leader (5.3, 5.4.2) ---- */

/* The highest index up to which a quorum holds the log durably. */
raft_index raft_commit_quorum(const struct raft *r);
void raft_commit_advance(struct raft *r, struct raft_effects *out);

/* ---- election.c: elections (5.2, 5.4.1, D 4.2.3, D 9.6) ---- */

void raft_election_timeout(struct raft *r, struct raft_effects *out);
/* The node may become leader at all. */
bool raft_election_may_start(const struct raft *r);
/* Starts an election. `is_transfer`: the leader has asked for it. */
void raft_election_start(struct raft *r, bool is_transfer, struct raft_effects *out);
void raft_election_count(struct raft *r, raft_id voter, struct raft_effects *out);
void raft_receive_prevote(struct raft *r, const struct raft_message *m, struct raft_effects *out);
void raft_receive_prevote_reply(struct raft *r, const struct raft_message *m,
                                struct raft_effects *out);
void raft_receive_vote(struct raft *r, const struct raft_message *m, struct raft_effects *out);
void raft_receive_vote_reply(struct raft *r, const struct raft_message *m,
                             struct raft_effects *out);

/* ---- append.c: replication, the follower's side (5.3) ---- */

/* A reply to an AppendEntries or a chunk. The caller fills in what it says. */
struct raft_message *raft_reply(struct raft *r, const struct raft_message *m, raft_write after,
                                struct raft_effects *out);
/* Acknowledges all entries up to `index`, whose term is `term`, as soon as they are durable. */
struct raft_message *raft_accept(struct raft *r, const struct raft_message *m, raft_index index,
                                 raft_term term, struct raft_effects *out);
void raft_receive_append(struct raft *r, const struct raft_message *m, struct raft_effects *out);

/* ---- change.c: configuration changes (6, D 4) ---- */

void raft_change_begin(struct raft *r, const struct raft_event *event, struct raft_effects *out);
/* Leader: the joint configuration is committed, and the next one is to be appended. */
bool raft_change_is_leave_due(const struct raft *r);
/* Leader: the configuration without this node is committed, and so is an entry of its term. */
bool raft_change_is_removed(const struct raft *r);

/* ---- transfer.c: leadership transfer (D 3.10) ---- */

void raft_transfer_begin(struct raft *r, raft_id target, struct raft_effects *out);
/* Runs at each heartbeat: gives up a transfer that takes too long. */
void raft_transfer_tick(struct raft *r);
/* Runs at the end of a leader's step: sends TimeoutNow if the target has caught up. */
void raft_transfer_lead(struct raft *r, struct raft_effects *out);
/* Runs when a leader steps down since it is no voter: the peer with the longest log takes over. */
void raft_transfer_leave(struct raft *r, struct raft_effects *out);
void raft_receive_timeout_now(struct raft *r, const struct raft_message *m,
                              struct raft_effects *out);

/* ---- snapshot.c: snapshots and compaction (7) ---- */

void raft_snapshot_send(struct raft *r, raft_id target, struct raft_effects *out);
/* The leader must refuse commands for now, to leave room in its log for the rest of a transfer. */
bool raft_snapshot_is_throttling(const struct raft *r);
void raft_snapshot_take(struct raft *r, const struct raft_event *event, struct raft_effects *out);
void raft_receive_chunk(struct raft *r, const struct raft_message *m, struct raft_effects *out);

/* ---- replication.c: replication, the leader's side (5.3) ---- */

/* Sends to each peer the message that is due, and the entries for which there is room. */
void raft_replicate_send(struct raft *r, struct raft_effects *out);
void raft_receive_append_reply(struct raft *r, const struct raft_message *m,
                               struct raft_effects *out);

/* ---- leader.c: the leader's part in every step ---- */

void raft_leader_propose(struct raft *r, const struct raft_event *event, struct raft_effects *out);
/* Handles the heartbeat timer. */
void raft_leader_heartbeat(struct raft *r, struct raft_effects *out);
/* Runs at the end of a leader's step: commits, appends its own entries, serves reads, sends. */
void raft_leader_finish(struct raft *r, struct raft_effects *out);

#endif
