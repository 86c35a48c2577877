/* check_goal.c - after the faults: the leader stays, transfers leadership when asked, and the live
 * quorum converges.
 */
#include "rules.h"

#include "client.h"
#include "describe.h"
#include "goal.h"
#include "history_cite.h"
#include "liveness.h"
#include "stall_report.h"
#include "stall_variant.h"

/* The node follows, or is, the leader on which the live quorum has settled. */
static bool is_undisturbed(const struct goal *g, const struct node_view *v, node_id id) {
    if (v->term != g->term) return false;
    return v->role == (id == g->leader ? NODE_LEADER : NODE_FOLLOWER);
}

/* The time since the last packet shows whether the leader was silent, or the node too impatient. */
static void cite_disruption(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    history_cite_victory(k, g->leader, g->term);
    history_cite_cause(k, o);
    check_cite(&k->found, 0, 0, "the shortest election timeout is %s",
               seconds_text(o->cluster->config.election_us_min).text);
    node_id source = o->step->effects != NULL ? o->step->cause.source : 0;
    if (source != 0) history_cite_state(k, source);
    if (o->node != g->leader) history_cite_contact(k, o->node, g->leader);
    else if (source == 0)
        FOR_EACH_NODE (id, o->cluster->live_quorum & ~node_bit(o->node))
            history_cite_contact(k, o->node, id);
}

/* A follower that has just started may be in an earlier term, and pre-votes disturb nobody. It must hear
 * from the leader before it starts an election (Figure 2: heartbeats go to each server). */
static void check_restarted(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct node_view *v = o->after;
    if (v->term <= g->term && v->role < NODE_CANDIDATE) return;
    check_fail(&k->found, MESSAGE_RESTART_DISRUPTED, .node = o->node, .term = v->term,
               .leader = g->leader, .leader_term = g->term);
    check_variant(&k->found, v->term > g->term ? VARIANT_RESTARTED_LATER : VARIANT_RESTARTED_OLD);
    history_cite_restart(k, o->node, 0);
    cite_disruption(k, o);
}

static void check_stability(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct node_view *v = o->after;
    node_id id = o->node;
    if (!node_set_has(o->cluster->live_quorum, id) || is_undisturbed(g, v, id)) return;
    if (g->stage == GOAL_STAY && id == g->stay.restarted) {
        check_restarted(k, o);
        return;
    }
    check_fail(&k->found, MESSAGE_LEADER_DISRUPTED, .node = id, .role = role_text(v->role),
               .term = v->term, .leader = g->leader, .leader_term = g->term);
    if (g->stage == GOAL_STAY && g->stay.restarted != 0)
        history_cite_restart(k, g->stay.restarted, 0);
    cite_disruption(k, o);
}

/* Only the target may start an election, and only in the next term. */
static bool is_transfer(const struct goal *g, const struct node_view *v, node_id id) {
    if (v->role == NODE_FOLLOWER) return v->term <= g->term + 1;
    if (id == g->transfer.target) return v->term == g->term + 1;
    return v->role == NODE_LEADER && id == g->leader && v->term == g->term;
}

/* Cites how far the transfer of the liveness phase has come. */
static void cite_transfer(struct checks *k, const struct goal *g) {
    history_cite_transfer(k, g->leader);
    history_cite_contact(k, g->transfer.target, g->leader);
    history_cite_state(k, g->leader);
    history_cite_state(k, g->transfer.target);
    history_cite(k, g->transfer.target,
                 history_role(k, g->transfer.target, g->term + 1, NODE_CANDIDATE));
    history_cite_voters(k, g->transfer.target, g->term + 1);
    if (cluster_view(k->cluster, g->transfer.target)->term <= g->term) return;
    FOR_EACH_NODE (id,
                   k->cluster->live_quorum & ~node_bit(g->leader) & ~node_bit(g->transfer.target))
        if (history_vote(k, id, g->term + 1, g->transfer.target) == NULL) history_cite_state(k, id);
}

static void check_final_transfer(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct node_view *v = o->after;
    node_id id = o->node;
    if (g->transfer.is_refused) {
        check_fail(&k->found, MESSAGE_TRANSFER_REFUSED, .node = g->leader, .term = g->term,
                   .target = g->transfer.target);
        check_variant(&k->found, VARIANT_REFUSAL_UNBLOCKED);
        stall_variant_add_blocked_call(k, g->leader);
        cite_transfer(k, g);
    }
    if (!node_set_has(o->cluster->live_quorum, id) || is_transfer(g, v, id)) return;
    check_fail(&k->found, MESSAGE_TRANSFER_DISRUPTED, .node = g->leader, .term = g->term,
               .target = g->transfer.target, .candidate = id, .new_term = v->term,
               .role = role_text(v->role));
    bool has_stood = history_role(k, g->transfer.target, g->term + 1, NODE_CANDIDATE) != NULL;
    check_variant(&k->found, has_stood ? VARIANT_DISRUPTION_LOST : VARIANT_DISRUPTION_EARLY);
    history_cite_cause(k, o);
    cite_transfer(k, g);
}

/* A node without a vote starts no election, so that the leader would wait in vain. */
static void check_transfer(struct checks *k, const struct observation *o) {
    node_id target = o->after->transfer;
    if (o->after->role != NODE_LEADER) {
        check_fail(&k->found, MESSAGE_TRANSFER_BY_NON_LEADER, .node = o->node, .target = target,
                   .role = role_text(o->after->role), .term = o->after->term);
        history_cite_transfer(k, o->node);
        history_cite(k, o->node, history_role(k, o->node, o->after->term, o->after->role));
    }
    if (target == o->before->transfer) return;
    const struct node_members *m = shadow_acting(k, o->node);
    if (node_set_has(members_voting(m), target)) return;
    check_fail(&k->found, MESSAGE_TRANSFER_TO_NON_VOTER, .node = o->node, .term = o->after->term,
               .target = target, .members = members_text(m).text);
    history_cite_transfer(k, o->node);
}

void check_goal_step(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    if (o->after->transfer != 0 && sees(k, SEES_REPLICATION)) check_transfer(k, o);
    if (g->stage == GOAL_STAY || g->stage == GOAL_MATCH) check_stability(k, o);
    if (g->stage == GOAL_TRANSFER) check_final_transfer(k, o);
}

/* ---- progress ---- */

static void check_late(struct checks *k, const struct cluster *c) {
    const struct goal *g = &c->goal;
    if (goal_overdue_message(c) == MESSAGE_MATCH_UNKNOWN) {
        check_fail(&k->found, MESSAGE_MATCH_UNKNOWN, .node = g->leader, .term = g->term,
                   .target = g->transfer.target, .time_us = c->clock_us,
                   .waiting_for = describe_waiting_for(c));
        return;
    }
    check_fail(&k->found, MESSAGE_TRANSFER_TIMED_OUT, .node = g->leader, .term = g->term,
               .target = g->transfer.target, .time_us = c->clock_us);
    cite_transfer(k, g);
}

/* Whether the log is full, and the node does not know of its last quarter, which no client has
 * asked for, that it is committed. */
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

/* Why a full log keeps the live quorum from converging: a limit of the implementation, not a
 * violation. A bounded log can fill up with the no-ops of leaders that fell before they, or anybody
 * who still knows it, learned of a commit. Then no node may lead, and no log may drop an entry,
 * which may have been acknowledged. Nor can the log of an implementation without snapshots take any
 * more commands. NULL: no log is full like that. */
static const char *full_log(const struct cluster *c) {
    uint64_t compacted = 0;
    for (node_id id = 1; id <= cluster_count(c); id++)
        compacted += cluster_view(c, id)->snapshot.index;
    FOR_EACH_NODE (id, c->live_quorum) {
        const struct node_view *v = cluster_view(c, id);
        if (is_full_of_noops(c, id)) return "a log is full of no-ops that no leader could commit";
        if (compacted == 0 && v->last - v->snapshot.index >= c->log_max[id])
            return "a log is full, and no node has ever compacted its log";
    }
    return NULL;
}

static const char *unless_empty(const char *text) { return text[0] != 0 ? text : NULL; }

/* The fields that the messages of all stalls have. */
#define STALL_FIELDS(c, stall)                                                                     \
    .time_us = (c)->clock_us, .waiting_for = describe_waiting_for(c),                              \
    .stuck = unless_empty((stall)->stuck), .cycle = unless_empty((stall)->cycle)

/* A leader whose disk hangs cannot commit, and stands in the way of others. */
static void check_led(struct checks *k, const struct cluster *c, const struct stall_report *stall) {
    node_id outside = cluster_leader(c, cluster_ids(c) & ~c->live_quorum);
    if (outside != 0 && c->processes[outside].hung_us > c->clock_us)
        check_fail(&k->found, MESSAGE_LEADER_DISK_HUNG, .node = outside, STALL_FIELDS(c, stall));
    else check_fail(&k->found, MESSAGE_NO_LEADER, STALL_FIELDS(c, stall));
}

static void check_converged(struct checks *k, const struct cluster *c,
                            const struct stall_report *stall) {
    node_id leader = cluster_leader(c, c->live_quorum);
    if (!sees(k, SEES_ROLE) || (!sees(k, SEES_LOG) && leader != 0)) {
        check_fail(&k->found, MESSAGE_NOT_APPLIED, STALL_FIELDS(c, stall));
        return;
    }
    if (leader == 0) {
        check_led(k, c, stall);
        return;
    }
    const struct node_view *v = cluster_view(c, leader);
    node_set behind = c->goal.load_index != 0 ? liveness_behind_load(c, liveness_members(c)) : 0;
    if (behind != 0 && !node_set_has(behind, leader)) {
        node_id id = node_set_has(behind, stall->lagging) ? stall->lagging : node_set_first(behind);
        check_fail(&k->found, MESSAGE_STARVED, .node = id, .commit = cluster_view(c, id)->commit,
                   .leader = leader, .leader_commit = v->commit, STALL_FIELDS(c, stall));
        return;
    }
    check_fail(&k->found, MESSAGE_NOT_CONVERGED, .node = leader, .term = v->term,
               .commit = v->commit, .last = v->last, STALL_FIELDS(c, stall));
}

static void report_removal(struct checks *k, const struct cluster *c) {
    const struct goal *g = &c->goal;
    const char *reason = g->removal.is_refused ? "it has refused the last request" : NULL;
    check_fail(&k->found, MESSAGE_REMOVAL_NOT_MADE, .node = g->leader, .term = g->term,
               .count = g->removal.requests, .target = g->removal.voter, .time_us = c->clock_us,
               .reason = reason);
    history_cite_victory(k, g->leader, g->term);
    history_cite_members(k, g->leader);
    uint64_t change_term = c->processes[g->leader].change_term;
    if (change_term != 0 && change_term < g->term)
        check_cite(&k->found, 0, g->leader,
                   "n%u accepted a membership change in term %llu, and was deposed before it "
                   "committed it",
                   g->leader, (unsigned long long)change_term);
    if (node_set_count(cluster_members(c, g->leader).voters) == 2)
        check_cite(&k->found, 0, 0,
                   "a node that never allows a single voter must declare HOST_TWO_VOTERS");
}

static void report_misdirected(struct checks *k, const struct misdirected_reply *reply) {
    check_fail(&k->found, MESSAGE_HOST_REPLY_ELSEWHERE, .node = reply->node,
               .target = reply->asked);
    check_cite(&k->found, reply->step, reply->node,
               "n%u replied to a request that n%u had received", reply->node, reply->asked);
}

void check_goal_stalled(struct checks *k, const struct cluster *c,
                        const struct stall_report *stall) {
    bool is_transfer = goal_is_transferring(&c->goal);
    const char *limit = is_transfer ? NULL : full_log(c);
    if (!is_transfer && !stall->is_storm && liveness_lacks_quorum(c))
        limit = "a membership change that no log showed when the faults ended needs a node outside "
                "the live quorum";
    if (!stall->is_storm && client_waits_for_misdirected_reply(c)) {
        report_misdirected(k, &c->reports.misdirected_reply);
        return;
    }
    if (limit != NULL) {
        findings_reach_limit(&k->found, limit);
        return;
    }
    if (!stall->is_storm && goal_overdue_message(c) == MESSAGE_REMOVAL_NOT_MADE) {
        report_removal(k, c);
        return;
    }
    if (stall->is_storm && c->goal.stage != GOAL_TRANSFER)
        check_fail(&k->found, MESSAGE_STORM, .events = stall->node_events, STALL_FIELDS(c, stall));
    else if (is_transfer) check_late(k, c);
    else check_converged(k, c, stall);
    stall_variant_add(k, stall);
    for (const struct evidence *e = stall->evidence; e < stall->evidence + stall->evidence_count;
         e++)
        check_cite(&k->found, e->step, e->node, "%s", e->text);
}
