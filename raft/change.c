/* change.c - changes of the configuration (6, D 4), by the leader.
 *
 *     C_old --(one voter differs)--------------> C_new
 *     C_old --> C_old,new --(committed)--------> C_new        by the leader of its own accord */
#include "mark.h"
#include "members.h"
#include "quorum.h"
#include "state.h"

/* Only one change may be uncommitted (D 4.1), and a leader must have committed an entry of its own
 * term before it begins one (Ongaro's correction of 2015). Otherwise two leaders could each replace
 * the other's uncommitted change, with quorums that do not intersect. */
static enum raft_refusal change_refusal(const struct raft *r) {
    if (r->role != RAFT_LEADER) return RAFT_NOT_LEADER;
    if (r->transfer != 0) return RAFT_TRANSFERRING; /* The target must stay a voter. */
    if (!raft_log_is_ready(r) && RAFT_MARK(change_needs_own_commit)) return RAFT_NOT_READY;
    if (r->members.outgoing != 0) return RAFT_BUSY;
    if (r->members_index > r->commit && RAFT_MARK(one_change_at_a_time)) return RAFT_BUSY;
    return raft_log_is_tail_full(r) ? RAFT_LOG_FULL : RAFT_ACCEPTED;
}

void raft_change_begin(struct raft *r, const struct raft_event *event, struct raft_effects *out) {
    out->leader = r->leader;
    out->refusal = change_refusal(r);
    if (out->refusal != RAFT_ACCEPTED) return;
    struct raft_entry entry = {.term = r->term, .type = RAFT_MEMBERS};
    if (!raft_members_next(&r->members, event->u.change.voters, event->u.change.learners,
                           event->u.change.is_joint, &entry.members))
        out->refusal = RAFT_NOT_VALID;
    else if (!raft_quorum(&entry.members, ~r->recovering_peers) &&
             RAFT_MARK(change_needs_able_voters))
        out->refusal = RAFT_NOT_READY; /* If the leader failed now, nobody could be elected. */
    else raft_log_put(r, &entry, r->last + 1, out);
}

/* "Once C_old,new has been committed, ... it is now safe for the leader to create a log entry
 * describing C_new" (6). The leader need not be the one that began the change. */
bool raft_change_is_leave_due(const struct raft *r) {
    if (r->members.outgoing == 0 || !raft_log_is_ready(r)) return false;
    if (!raft_log_has_reserve(r, r->last + 1, r->round)) return false;
    if (r->members_index > r->commit && RAFT_MARK(joint_ends_when_committed)) return false;
    return RAFT_MARK(leader_ends_joint);
}

/* "The leader steps down (returns to follower state) once it has committed the C_new log entry"
 * (6): until then it leads without counting itself. A non-voter that was elected leads until an
 * entry of its term is committed; from then on a voter can be elected. */
bool raft_change_is_removed(const struct raft *r) {
    if (raft_members_has_voter(&r->members, r->config.self) || !raft_log_is_ready(r)) return false;
    if (r->members_index > r->commit && RAFT_MARK(removed_leader_commits_first)) return false;
    return RAFT_MARK(removed_leader_steps_down);
}
