/* check_goal.c - the invariants of the stages of the liveness phase (goal_state.h): the leader stays,
 * and transfers leadership when it is asked. A stage that misses its goal is a violation, unless a limit
 * of the simulation explains that. */
#include "check/rules/rules.h"

#include "check/describe/stall_report.h"
#include "check/rules/election_start.h"
#include "cluster/liveness/goal.h"
#include "cluster/liveness/liveness.h"
#include "cluster/workload/command_clients.h"
#include "goal_report.h"

/* ---- stability ---- */

static bool is_passive(const struct checks *k, const struct observation *o) {
    return o->after->role == NODE_FOLLOWER || !election_is_begun(k, o);
}

/* The node follows, or is, the leader on which the live quorum has settled. */
static bool is_undisturbed(const struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    if (o->after->term != g->term) return false;
    return o->node == g->leader ? o->after->role == NODE_LEADER : is_passive(k, o);
}

/* A follower that has just started may be in an earlier term, and pre-votes disturb nobody. It must hear
 * from the leader before it starts an election (Figure 2: heartbeats go to each server). One whose disk
 * is slow may ask for pre-votes, too. */
static void check_stability(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct node_view *v = o->after;
    if (!node_set_has(o->cluster->live_quorum, o->node) || is_undisturbed(k, o)) return;
    bool was_silent = g->stage == GOAL_STAY && o->node == goal_silent_node(g);
    if (was_silent && v->term <= g->term && (v->role < NODE_CANDIDATE || is_passive(k, o))) return;
    if (was_silent && o->node == g->stay.restarted) goal_report_restart_disruption(k, o);
    else goal_report_disruption(k, o);
}

/* A transfer needs one election, and the removal of a follower none. The voter that is being removed
 * has not disturbed anybody until another node enters its term. */
static void check_budget(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    if (o->after->term <= g->term || o->node == g->removal.voter) return;
    if (node_set_has(o->cluster->live_quorum, o->node)) goal_report_needless_election(k, o);
}

/* An established leader may be deposed by a timer or a request from before its election, but each of
 * these acts only once. Leaders that are deposed for ever are a stall, so this message is minor. */
static void check_storm(struct checks *k, const struct observation *o) {
    const struct established *e = &o->cluster->goal.established;
    if (e->count >= GOAL_STORM_ELECTIONS && o->after->term > e->term &&
        node_set_has(o->cluster->live_quorum, o->node))
        goal_report_election_storm(k, o);
    const struct reelections *r = &o->cluster->goal.reelections;
    bool steps_down = o->before->role == NODE_LEADER && o->after->role != NODE_LEADER;
    if (r->count >= GOAL_STORM_ELECTIONS && steps_down && o->before->term == r->term &&
        sees(k, SEES_LOG))
        goal_report_reelections(k, o);
}

/* ---- transfer (D 3.10) ---- */

/* Only the target may start an election, and only in the next term. */
static bool is_transfer_goal(const struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct node_view *v = o->after;
    if (is_passive(k, o)) return v->term <= g->term + 1;
    if (o->node == g->transfer.target) return v->term == g->term + 1;
    return v->role == NODE_LEADER && o->node == g->leader && v->term == g->term;
}

static void check_final_transfer(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    if (g->transfer.is_refused) goal_report_transfer_refused(k, o);
    if (node_set_has(o->cluster->live_quorum, o->node) && !is_transfer_goal(k, o))
        goal_report_transfer_disrupted(k, o);
}

/* One view may show both the beginning of a transfer and the later removal of its target. */
static bool was_voter(const struct checks *k, const struct observation *o, node_id id) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t index = o->previous_config_index;
    if (index < log->base) index = log->base;
    if (index > log->last) index = log->last;
    return node_set_has(members_voting(shadow_acting(k, o->node)), id) ||
           is_exempt(k, EXEMPTION_EARLIER_CONFIGURATION, MESSAGE_TRANSFER_TO_NON_VOTER,
                     node_set_has(members_voting(shadow_members_at(k, o->node, log, index)), id));
}

/* These hold in the fault phase, too. A node without a vote starts no election, so the leader would
 * wait for it in vain. */
static void check_transfer(struct checks *k, const struct observation *o) {
    node_id target = o->after->transfer;
    if (o->after->role != NODE_LEADER) goal_report_transfer_by_non_leader(k, o);
    if (target == o->before->transfer) return;
    if (!was_voter(k, o, target)) goal_report_transfer_to_non_voter(k, o);
}

void check_goal_step(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    if (o->after->transfer != 0 || g->stage == GOAL_TRANSFER) count_case(k, CASE_TRANSFER_STEP);
    if (o->after->transfer != 0 && sees(k, SEES_REPLICATION)) check_transfer(k, o);
    if (g->stage != GOAL_SETTLE || g->established.count + g->reelections.count > 0)
        count_case(k, CASE_SETTLED_STEP);
    if (g->stage == GOAL_STAY || g->stage == GOAL_MATCH) check_stability(k, o);
    if (g->stage == GOAL_TRANSFER) check_final_transfer(k, o);
    if (o->cluster->clock_us < g->no_election_us) check_budget(k, o);
    check_storm(k, o);
}

/* ---- progress ---- */

/* True if the log is full, and its last quarter is uncommitted and holds no request of a client. */
static bool is_full_of_noops(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    uint64_t from = v->last - c->log_max[id] / 4;
    if (v->last - v->snapshot.index < c->log_max[id] || v->commit > from) return false;
    for (uint64_t i = from + 1; i <= v->last; i++) {
        uint64_t type = c->impl->entry(cluster_node(c, id), i).type;
        if (type == NODE_COMMAND || type == NODE_SESSION) return false;
    }
    return true;
}

/* Returns the limit of the simulation that keeps the live quorum from converging; nullptr: there is none.
 * A bounded log can fill up with the no-ops of leaders that were deposed before any node learned of a
 * commit. No node can then lead, and none may drop an entry, because it may have been acknowledged. */
static const char *find_limit(const struct cluster *c, const struct stall_report *stall) {
    if (goal_is_transferring(&c->goal)) return nullptr;
    if (!stall->is_storm && liveness_missing_voters(c) != 0)
        return "a membership change that no log showed when the faults ended needs a node that "
               "has lost its disk";
    uint64_t compacted = 0;
    for (node_id id = 1; id <= cluster_count(c); id++)
        compacted += cluster_view(c, id)->snapshot.index;
    FOR_EACH_NODE (id, c->live_quorum) {
        const struct node_view *v = cluster_view(c, id);
        if (is_full_of_noops(c, id)) return "a log is full of no-ops that no leader could commit";
        if (compacted == 0 && v->last - v->snapshot.index >= c->log_max[id])
            return "a log is full, and no node has ever compacted its log";
    }
    return nullptr;
}

void check_goal_stalled(struct checks *k, const struct cluster *c,
                        const struct stall_report *stall) {
    const char *limit = find_limit(c, stall);
    if (!stall->is_storm && client_waits_for_misdirected_reply(c))
        goal_report_misdirected_reply(k, c);
    else if (limit != nullptr) findings_reach_limit(&k->found, limit);
    else goal_report_stall(k, c, stall);
}

/* ---- request-completion ---- */

void check_goal_replies(struct checks *k, const struct cluster *c) {
    if (!c->goal.has_missed_replies) return;
    FOR_EACH_NODE (id, cluster_ids(c)) {
        const struct open_request *request = goal_find_unanswered(c, id);
        if (request != nullptr) goal_report_unanswered(k, id, request);
    }
}
