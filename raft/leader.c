/* leader.c - the leader's part in every step, and its heartbeats. */
#include <assert.h>

#include "mark.h"
#include "members.h"
#include "progress.h"
#include "quorum.h"
#include "state.h"

/* ---- entries of its own ---- */

static enum raft_refusal propose_refusal(const struct raft *r) {
    if (r->role != RAFT_LEADER) return RAFT_NOT_LEADER;
    if (r->transfer != 0 && RAFT_MARK(transfer_refuses_commands)) return RAFT_TRANSFERRING;
    if (raft_snapshot_is_throttling(r)) return RAFT_LOG_FULL;
    return raft_log_is_tail_full(r) ? RAFT_LOG_FULL : RAFT_ACCEPTED;
}

void raft_leader_propose(struct raft *r, const struct raft_event *event, struct raft_effects *out) {
    assert(event->u.propose.type == RAFT_COMMAND || event->u.propose.type == RAFT_SESSION);
    out->leader = r->leader;
    out->refusal = propose_refusal(r);
    if (out->refusal != RAFT_ACCEPTED) return;
    struct raft_entry entry = {.term = r->term, .type = event->u.propose.type};
    entry.command = event->u.propose.command;
    if (entry.type == RAFT_COMMAND) {
        entry.session = event->u.propose.session;
        entry.serial = event->u.propose.serial;
    }
    raft_log_put(r, &entry, r->last + 1, out);
}

/* The no-op lets a leader find out which entries are committed (8). A leader appends it at the
 * start of its term, unless the log is half full: then it waits until a quorum holds the log, so
 * that the no-op is likely to be committed. Otherwise a series of leaders, each deposed before it
 * commits, would fill the log with no-ops. */
static bool is_noop_due(const struct raft *r) {
    if (raft_log_term(r, r->last) == r->term) return false;
    if (!raft_log_has_reserve(r, r->last + 1, r->round)) return false;
    return r->last - r->snapshot.index < RAFT_LOG_MAX / 2 || raft_commit_quorum(r) == r->last;
}

/* The target of a transfer that has the whole log is told to start an election. An entry that the
 * leader appended after that would make its log better than the target's, and it would refuse its
 * own vote. The next leader appends the entry instead. */
static void append_own(struct raft *r, struct raft_effects *out) {
    bool is_leaving = r->transfer != 0 && r->peers[r->transfer].match == r->last;
    if (is_leaving && RAFT_MARK(transfer_holds_back_entries)) return;
    if (is_noop_due(r) && RAFT_MARK(leader_begins_with_noop)) {
        struct raft_entry noop = {.term = r->term, .type = RAFT_NOOP};
        raft_log_put(r, &noop, r->last + 1, out);
    } else if (raft_change_is_leave_due(r)) {
        struct raft_entry leave = {.term = r->term, .type = RAFT_MEMBERS};
        leave.members = raft_members_leave(&r->members);
        raft_log_put(r, &leave, r->last + 1, out);
    }
}

/* ---- heartbeats ---- */

/* The disk hangs if the oldest pending write is the same in two checks in a row: no write became
 * durable in between. Without this rule such a leader would keep leading and serve nobody:
 *   1. The leader's disk hangs. The leader's messages do not wait for the disk, so the followers
 *      acknowledge entries, which are committed without the leader's own copy (D 10.2.1).
 *   2. The log cannot be compacted, since only entries that are durable here may be dropped.
 *   3. The log fills up, and from then on every command is refused.
 *   4. Heartbeats go on. All followers stay loyal, and no other leader is elected. */
static bool is_disk_hung(struct raft *r) {
    raft_write pending = r->written > r->durable ? r->durable + 1 : 0;
    bool is_same = pending != 0 && pending == r->awaited;
    r->awaited = pending;
    return is_same;
}

/* "A leader steps down if an election timeout elapses without a successful round of heartbeats to a
 * majority of its cluster" (D 6.2): such a leader only delays clients, and so does a leader whose
 * disk hangs. The result is false if the leader has stepped down. */
static bool leader_is_fit(struct raft *r, struct raft_effects *out) {
    if (++r->ticks < r->config.patience) return true;
    raft_set heard = r->heard | raft_set_of(r->config.self);
    bool is_alone = !raft_quorum(&r->members, heard) && RAFT_MARK(leader_needs_contact);
    bool is_hung = is_disk_hung(r) && RAFT_MARK(leader_needs_disk);
    r->ticks = 0;
    r->heard = 0;
    if (!r->config.check_quorum || (!is_alone && !is_hung)) return true;
    if (is_hung) r->hung = r->awaited;
    raft_become_follower(r, r->term, out);
    return false;
}

void raft_leader_heartbeat(struct raft *r, struct raft_effects *out) {
    assert(r->role == RAFT_LEADER);
    if (!leader_is_fit(r, out)) return;
    raft_transfer_tick(r);
    if (r->round_done == r->round) raft_read_round(r);
    r->due = raft_peers(r);
    for (raft_set rest = r->due; rest != 0; rest &= rest - 1)
        raft_progress_heartbeat(&r->peers[__builtin_ctzll(rest)]);
    out->timer = RAFT_TIMER_HEARTBEAT;
}

void raft_leader_finish(struct raft *r, struct raft_effects *out) {
    assert(r->role == RAFT_LEADER);
    if (r->is_news) raft_commit_advance(r, out);
    append_own(r, out);
    raft_read_lead(r, out);
    raft_transfer_lead(r, out);
    bool is_removed = raft_change_is_removed(r);
    if (is_removed) r->due = raft_peers(r); /* The peers learn the commit index from it. */
    raft_replicate_send(r, out);
    if (!is_removed) return;
    raft_transfer_leave(r, out);
    raft_become_follower(r, r->term, out);
}
