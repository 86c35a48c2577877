/* stage_settle.c - the stages in which the live quorum recovers: under load (GOAL_LOAD), until it
 * has converged (GOAL_SETTLE), and for one more election timeout, the quiet time (GOAL_QUIET). */
#include "stage.h"

#include <string.h>

#include "cluster/world/active_members.h"
#include "cluster/world/command.h"
#include "cluster/world/schedule.h"
#include "goal.h"
#include "key_value/requests/kv_state.h"
#include "liveness.h"

/* ---- the load ---- */

static bool has_just_applied(const struct cluster *c, node_id id) {
    for (const struct fact *f = c->record.facts; f < c->record.facts + c->record.fact_count; f++)
        if (f->type == FACT_APPLY && f->node == id) return true;
    return false;
}

/* A leader that compacts its log at once may send snapshots even to a follower that is only a few
 * entries behind. Such a follower has caught up, although it applies no entries. */
static bool is_close_behind(const struct cluster *c, node_id id) {
    FOR_EACH_NODE (other, c->live_quorum)
        if (liveness_progress(c, other) > liveness_progress(c, id) + GOAL_LOAD_RATE) return false;
    return true;
}

/* If the leader compacts its log while it sends each snapshot, a follower installs one snapshot
 * after the other, and never gets an entry. Its commit index rises, but it does not catch up. */
void load_observe(struct cluster *c) {
    settle_observe(c);
    FOR_EACH_NODE (id, c->live_quorum & ~c->goal.caught_up)
        if (liveness_progress(c, id) >= c->goal.load_index &&
            (has_just_applied(c, id) || is_close_behind(c, id)))
            c->goal.caught_up |= node_bit(id);
}

/* Some nodes only catch up once the writes stop, for example because each new snapshot restarts
 * their transfer. The load therefore ends only when all have caught up. */
bool load_is_done(const struct cluster *c) {
    node_set members = liveness_members(c);
    return members != 0 && (members & ~c->goal.caught_up) == 0;
}

/* ---- settling ---- */

static void count_unanswered(struct cluster *c) {
    struct unanswered *u = &c->goal.unanswered;
    if (c->clients[0].has_written) {
        *u = (struct unanswered){.number = c->clients[0].number};
        return;
    }
    for (const struct fact *f = c->record.facts; f < c->record.facts + c->record.fact_count; f++) {
        if (f->type != FACT_APPLY || f->u.applied.entry.type != NODE_COMMAND) continue;
        uint64_t command = f->u.applied.entry.command;
        if (client_of(command) != 0 || number_of(command) <= u->number) continue;
        u->number = number_of(command);
        if (__builtin_popcountll(++u->count) != 1) continue;
        u->older_index = u->newer_index;
        u->newer_index = f->u.applied.index;
    }
}

static void observe_clients(struct cluster *c) {
    count_unanswered(c);
    if (c->kv->audit.has_advanced) stage_extend(c); /* A long run has many keys to read. */
    c->kv->audit.has_advanced = false;
}

/* Counts the leaders that the whole live quorum has followed, so that a check can report needless
 * elections. Once every node has an entry of the leader's term, split votes and outdated
 * configurations no longer explain an election. Three other causes are legitimate, and are left
 * out: a node is blocked or has exited, a node outside the live quorum brings a later term, or a
 * round asks for a transfer. */
static void count_established(struct cluster *c) {
    struct established *e = &c->goal.established;
    node_id id = c->record.node;
    if (c->level < LEVEL_LOG || c->goal.stage == GOAL_ROUND || id == 0) return;
    if (!c->processes[id].is_alive || c->processes[id].resume_us > c->clock_us) e->count = 0;
    uint64_t term = cluster_view(c, id)->last_term;
    if (term <= e->term) return;
    FOR_EACH_NODE (other, c->live_quorum) {
        const struct node_view *v = cluster_view(c, other);
        if (!c->processes[other].is_alive || v->term != term || v->last_term != term) return;
    }
    node_id leader = cluster_leader(c, c->live_quorum);
    if (leader != 0 && !stage_hears_outside(c, c->live_quorum))
        *e = (struct established){e->count + 1, leader, term};
}

/* Some libraries let a leader that has stepped down win its term again, so no new term shows a storm. */
static void count_reelections(struct cluster *c) {
    struct reelections *r = &c->goal.reelections;
    const struct node_view *v = cluster_view(c, c->record.node);
    if (c->record.effects == nullptr || !node_set_has(c->live_quorum, c->record.node)) return;
    if (v->role != NODE_LEADER || c->record.before->role == NODE_LEADER) return;
    *r = (struct reelections){v->term == r->term ? r->count + 1 : 0, v->term};
}

/* The operator intervenes only at the deadline, so that it cannot hide a stall that the nodes should
 * have ended by themselves in that time. Nothing can replace a missing voter, so that wait is
 * shorter. It only lets the nodes discard the configuration, or learn of a later one. */
static bool is_intervention_due(const struct cluster *c) {
    constexpr int WIDEN_ELECTIONS = 12;
    if (c->clock_us > c->goal.due_us) return liveness_is_blocked(c);
    return c->has_changed && stage_elapsed_us(c) > stage_elections_us(c, WIDEN_ELECTIONS) &&
           liveness_can_widen(c);
}

static void call_operator(struct cluster *c) {
    if (!is_intervention_due(c)) return;
    stage_extend(c);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

void settle_observe(struct cluster *c) {
    observe_clients(c);
    count_established(c);
    count_reelections(c);
    stage_observe_read(c);
    call_operator(c);
}

void goal_observe_clients(struct cluster *c) {
    observe_clients(c);
    call_operator(c);
}

void settle_tick(struct cluster *c) {
    if (c->goal.unread != 0) {
        stage_send_read(c);
        return;
    }
    liveness_unblock(c);
    if (liveness_has_converged(c)) liveness_retire_others(c);
}

/* True if a fault has delayed the leader's timer. Followers may time out until it fires, so the
 * quiet time cannot begin yet. */
static bool has_late_heartbeat(const struct cluster *c) {
    const struct process *leader = &c->processes[cluster_leader(c, c->live_quorum)];
    return leader->is_timer_late && leader->timer != NODE_TIMER_KEEP;
}

bool settle_is_done(const struct cluster *c) {
    if (stage_awaits_read(c) || !liveness_has_converged(c)) return false;
    return !stage_has_more(c) || !has_late_heartbeat(c);
}

/* ---- the quiet time ---- */

/* The later stages forbid any unexpected election, so the quiet time removes the legitimate causes
 * of one. The operator shuts down removed nodes, and the live quorum must remain converged for one
 * election timeout. By then, every timer from before the convergence has expired. */
void quiet_begin(struct cluster *c) {
    /* A sole voter may have no timer. If no event is left, the clock has jumped past the deadline,
     * although the cluster was converged all the time. */
    if (c->clock_us > c->goal.due_us && c->queue.count == 0) stage_extend(c);
    c->goal.read = 0;
    c->goal.quiet_us = c->clock_us + stage_elections_us(c, 1);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* The operator cannot know which nodes are removed unless the live quorum is converged. If it is not,
 * it settles again, within the same deadline. */
void quiet_tick(struct cluster *c) {
    liveness_unblock(c);
    if (liveness_has_converged(c)) liveness_retire_others(c);
    else stage_end(c);
}

/* A node may carry out a membership change in several steps, between which the cluster converges. So a
 * node may have been removed since the operator's tick, or will be once the leader applies a change. */
static bool has_late_change(const struct cluster *c) {
    if ((c->live_quorum & ~liveness_members(c)) != 0) return true;
    node_id leader = cluster_leader(c, c->live_quorum);
    return c->has_changed && stage_find_unapplied(c, node_bit(leader)) != 0;
}

static bool is_converged_after_quiet_time(const struct cluster *c) {
    return c->clock_us >= c->goal.quiet_us && liveness_has_converged(c);
}

void quiet_observe(struct cluster *c) {
    settle_observe(c);
    if (is_converged_after_quiet_time(c) && has_late_change(c) && !has_late_heartbeat(c))
        quiet_begin(c);
}

/* A pre-vote changes no term, so a node whose timer has expired in the quiet time still counts as
 * converged. It gets one more timeout to follow its leader again; after that, `stability` reports it. */
bool quiet_is_done(const struct cluster *c) {
    if (!is_converged_after_quiet_time(c) || has_late_change(c)) return false;
    FOR_EACH_NODE (id, c->live_quorum)
        if (cluster_view(c, id)->role == NODE_PRECANDIDATE)
            return c->clock_us >= c->goal.quiet_us + stage_elections_us(c, 1);
    return true;
}

/* A ban on elections ends here, even if the live quorum has to settle again: slow snapshots may
 * then cause an election. The rounds are dropped if the log is more than half full, because a node
 * with a full log could not append the no-op of its term. */
void quiet_end(struct cluster *c) {
    c->goal.no_election_us = 0;
    if (!liveness_has_converged(c)) return;
    stage_note_leader(c);
    c->goal.has_transfer = transfer_is_possible(c);
    if (!stage_has_log_space(c)) c->goal.rounds_left = 0;
}

/* ---- what the later stages need to know ---- */

void stage_note_leader(struct cluster *c) {
    c->goal.leader = cluster_leader(c, c->live_quorum);
    c->goal.term = cluster_view(c, c->goal.leader)->term;
}

node_set stage_find_unapplied(const struct cluster *c, node_set nodes) {
    node_set unapplied = 0;
    if (!node_varies(c->impl, HOST_MEMBERS_ON_APPLY)) return 0;
    FOR_EACH_NODE (id, nodes) {
        struct node_members acting = cluster_members(c, id), latest = active_members_latest(c, id);
        if (memcmp(&acting, &latest, sizeof acting) != 0) unapplied |= node_bit(id);
    }
    return unapplied;
}

bool stage_has_log_space(const struct cluster *c) {
    const struct node_view *v = cluster_view(c, c->goal.leader);
    return v->last - v->snapshot.index < c->log_max[c->goal.leader] / 2;
}
