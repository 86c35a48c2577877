/* goal_report.c - builds the findings of the liveness phase, with their evidence. */
#include "goal_report.h"

#include "check/describe/describe.h"
#include "check/describe/stall_report.h"
#include "check/properties/contract/unset_fields.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/shadow_members.h"
#include "cluster/liveness/goal.h"
#include "cluster/liveness/liveness.h"
#include "stall_variant.h"

/* ---- stability ---- */

/* The time since the last packet shows whether the leader was silent, or the node too impatient. */
static void cite_disruption(struct checks *k, const struct observation *o, node_id leader,
                            uint64_t term) {
    history_cite_victory(k, leader, term);
    history_cite_cause(k, o);
    check_cite(&k->found, 0, 0, "the shortest election timeout is %s",
               seconds_text(o->cluster->config.election_us_min).text);
    node_id source = o->step->effects != nullptr ? o->step->cause.source : 0;
    if (source != 0) history_cite_state(k, source);
    if (o->node != leader) history_cite_contact(k, o->node, leader);
    else if (source == 0)
        FOR_EACH_NODE (id, o->cluster->live_quorum & ~node_bit(o->node))
            history_cite_contact(k, o->node, id);
}

void goal_report_disruption(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct node_view *v = o->after;
    check_fail(&k->found, MESSAGE_LEADER_DISRUPTED, .node = o->node, .role = role_text(v->role),
               .term = v->term, .leader = g->leader, .leader_term = g->term);
    if (g->stage == GOAL_STAY && g->stay.restarted != 0)
        history_cite_restart(k, g->stay.restarted, 0);
    if (g->stage == GOAL_STAY && g->stay.slowed != 0)
        check_cite(&k->found, 0, g->stay.slowed, "the disk of n%u was slow%s", g->stay.slowed,
                   g->stay.is_silent ? ", but the leader did not need that node"
                                     : " for much less than an election timeout");
    cite_disruption(k, o, g->leader, g->term);
}

void goal_report_restart_disruption(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct node_view *v = o->after;
    check_fail(&k->found, MESSAGE_RESTART_DISRUPTED, .node = o->node, .term = v->term,
               .leader = g->leader, .leader_term = g->term);
    check_variant(&k->found, v->term > g->term ? VARIANT_RESTARTED_LATER : VARIANT_RESTARTED_OLD);
    history_cite_restart(k, o->node, 0);
    cite_disruption(k, o, g->leader, g->term);
}

void goal_report_needless_election(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    node_id removed = g->removal.voter;
    check_fail(&k->found,
               removed != 0 ? MESSAGE_ELECTION_AFTER_REMOVAL : MESSAGE_ELECTION_AFTER_TRANSFER,
               .node = o->node, .term = o->after->term, .leader = g->leader, .leader_term = g->term,
               .target = removed);
    if (removed != 0 && o->cluster->processes[removed].is_alive) history_cite_state(k, removed);
    cite_disruption(k, o, g->leader, g->term);
}

void goal_report_election_storm(struct checks *k, const struct observation *o) {
    const struct established *e = &o->cluster->goal.established;
    check_fail(&k->found, MESSAGE_ELECTION_STORM, .count = e->count, .node = o->node,
               .term = o->after->term, .leader = e->leader, .leader_term = e->term);
    cite_disruption(k, o, e->leader, e->term);
}

void goal_report_reelections(struct checks *k, const struct observation *o) {
    const struct reelections *r = &o->cluster->goal.reelections;
    check_fail(&k->found, MESSAGE_ELECTION_STORM, .count = r->count, .node = o->node,
               .term = o->after->term, .leader = o->node, .leader_term = r->term,
               .role = role_text(o->after->role));
    cite_disruption(k, o, o->node, r->term);
}

/* ---- requests ---- */

static enum message_id message_of(const struct open_request *r) {
    if (!r->is_declared) return MESSAGE_APPLIED_UNANSWERED;
    return r->type == NODE_PROPOSE    ? MESSAGE_COMMAND_UNANSWERED
           : r->type == NODE_READ     ? MESSAGE_READ_UNANSWERED
           : r->type == NODE_TRANSFER ? MESSAGE_TRANSFER_UNANSWERED
                                      : MESSAGE_CHANGE_UNANSWERED;
}

static enum variant_id variant_of(const struct open_request *r, const struct node_view *now) {
    if (r->role != NODE_LEADER) return VARIANT_UNANSWERED_NO_LEADER;
    bool has_stayed = now->role == NODE_LEADER && now->term == r->term;
    return has_stayed ? VARIANT_UNANSWERED_LEADER : VARIANT_UNANSWERED_DEPOSED;
}

void goal_report_unanswered(struct checks *k, node_id id, const struct open_request *r) {
    const struct cluster *c = k->cluster;
    check_fail(&k->found, message_of(r), .node = id, .time_us = c->clock_us - r->at_us,
               .node_step = r->step, .term = r->is_declared ? 0 : r->term);
    if (!sees(k, SEES_ROLE)) {
        check_cite(&k->found, r->step, id, "n%u got request %" PRIu64, id, r->id);
        return;
    }
    if (r->is_declared) check_variant(&k->found, variant_of(r, cluster_view(c, id)));
    check_cite(&k->found, r->step, id, "n%u got request %" PRIu64 " as %s in term %" PRIu64, id,
               r->id, role_text(r->role), r->term);
    history_cite_state(k, id);
}

/* ---- transfer ---- */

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
        if (history_vote(k, id, g->term + 1, g->transfer.target) == nullptr)
            history_cite_state(k, id);
}

/* A leader that gives up a transfer usually does so on a timer, and then accepts commands again. */
static void cite_abandonment(struct checks *k, node_id id) {
    const struct history_transfer *t = &k->nodes[id].history.transfer;
    if (!k->has_history || k->nodes[id].history.transfer_step == 0) return;
    if (t->timer_step != 0)
        check_cite(&k->found, t->timer_step, id, "n%u handled its first timer since the request",
                   id);
    if (t->end_step != 0)
        check_cite(&k->found, t->end_step, id, "n%u no longer reported a transfer", id);
    if (t->command_step != 0)
        check_cite(&k->found, t->command_step, id,
                   "n%u accepted its first command since the request", id);
}

void goal_report_transfer_refused(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    check_fail(&k->found, MESSAGE_TRANSFER_REFUSED, .node = g->leader, .term = g->term,
               .target = g->transfer.target);
    check_variant(&k->found, VARIANT_REFUSAL_UNBLOCKED);
    stall_variant_add_blocked_call(k, g->leader);
    cite_transfer(k, g);
}

static enum variant_id classify_disruption(const struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct cause *cause = &o->step->cause;
    if (history_role(k, g->transfer.target, g->term + 1, NODE_CANDIDATE) != nullptr)
        return VARIANT_DISRUPTION_LOST;
    const uint64_t request_step = k->nodes[g->leader].history.transfer_step;
    const bool is_asked = o->step->effects != nullptr && cause->source == g->leader &&
                          request_step != 0 && cause->sent_step >= request_step;
    return is_asked && o->after->role == NODE_CANDIDATE && o->after->term == g->term + 1
               ? VARIANT_DISRUPTION_SUCCESSOR
               : VARIANT_DISRUPTION_EARLY;
}

void goal_report_transfer_disrupted(struct checks *k, const struct observation *o) {
    const struct goal *g = &o->cluster->goal;
    const struct node_view *v = o->after;
    check_fail(&k->found, MESSAGE_TRANSFER_DISRUPTED, .node = g->leader, .term = g->term,
               .target = g->transfer.target, .candidate = o->node, .new_term = v->term,
               .role = role_text(v->role));
    check_variant(&k->found, classify_disruption(k, o));
    history_cite_cause(k, o);
    cite_transfer(k, g);
}

void goal_report_transfer_by_non_leader(struct checks *k, const struct observation *o) {
    check_fail(&k->found, MESSAGE_TRANSFER_BY_NON_LEADER, .node = o->node,
               .target = o->after->transfer, .role = role_text(o->after->role),
               .term = o->after->term);
    history_cite_transfer(k, o->node);
    history_cite(k, o->node, history_role(k, o->node, o->after->term, o->after->role));
}

void goal_report_transfer_to_non_voter(struct checks *k, const struct observation *o) {
    check_fail(&k->found, MESSAGE_TRANSFER_TO_NON_VOTER, .node = o->node, .term = o->after->term,
               .target = o->after->transfer,
               .members = members_text(shadow_acting(k, o->node)).text);
    history_cite_transfer(k, o->node);
}

/* ---- a goal that is missed ---- */

void goal_report_misdirected_reply(struct checks *k, const struct cluster *c) {
    const struct misdirected_reply *reply = &c->reports.misdirected_reply;
    check_fail(&k->found, MESSAGE_HOST_REPLY_ELSEWHERE, .node = reply->node,
               .target = reply->asked);
    check_cite(&k->found, reply->step, reply->node,
               "n%u replied to a request that n%u had received", reply->node, reply->asked);
}

static const char *unless_empty(const char *text) { return text[0] != 0 ? text : nullptr; }

/* The fields that the messages of all stalls have. */
#define STALL_FIELDS(c, stall)                                                                     \
    .time_us = (c)->clock_us, .waiting_for = describe_waiting_for(c),                              \
    .stuck = unless_empty((stall)->stuck), .cycle = unless_empty((stall)->cycle)

/* A leader whose disk hangs cannot commit, and stands in the way of others. */
static void report_no_leader(struct checks *k, const struct cluster *c,
                             const struct stall_report *stall) {
    node_id outside = cluster_leader(c, cluster_ids(c) & ~c->live_quorum);
    if (outside != 0 && c->processes[outside].hung_us > c->clock_us)
        check_fail(&k->found, MESSAGE_LEADER_DISK_HUNG, .node = outside, STALL_FIELDS(c, stall));
    else check_fail(&k->found, MESSAGE_NO_LEADER, STALL_FIELDS(c, stall));
}

static void report_not_converged(struct checks *k, const struct cluster *c,
                                 const struct stall_report *stall) {
    node_id leader = cluster_leader(c, c->live_quorum);
    if (!sees(k, SEES_ROLE) || (!sees(k, SEES_LOG) && leader != 0)) {
        check_fail(&k->found, MESSAGE_NOT_APPLIED, STALL_FIELDS(c, stall));
        return;
    }
    if (leader == 0) {
        report_no_leader(k, c, stall);
        return;
    }
    const struct node_view *v = cluster_view(c, leader);
    node_set behind = c->goal.stage == GOAL_LOAD ? liveness_members(c) & ~c->goal.caught_up : 0;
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
    const char *reason = g->removal.is_refused ? "it has refused the last request" : nullptr;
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
}

/* The state that keeps a cluster stuck often dates from an election or a snapshot. */
static void cite_origins_of_stall(struct checks *k, const struct cluster *c, node_id lagging) {
    const node_id leader = sees(k, SEES_ROLE) ? cluster_leader(c, c->live_quorum) : 0;
    if (leader != 0) history_cite_reelection(k, leader, cluster_view(c, leader)->term);
    if (lagging != 0)
        cite_restore(k, lagging, 2, INDEX_NONE); /* Index 1 holds only the first configuration. */
}

void goal_report_stall(struct checks *k, const struct cluster *c,
                       const struct stall_report *stall) {
    const struct goal *g = &c->goal;
    enum message_id message = goal_overdue_message(c);
    if (message == MESSAGE_TRANSFER_TIMED_OUT) {
        check_fail(&k->found, MESSAGE_TRANSFER_TIMED_OUT, .node = g->leader, .term = g->term,
                   .target = g->transfer.target, .time_us = c->clock_us);
        cite_abandonment(k, g->leader);
        cite_transfer(k, g);
        return; /* The packets that repeat are only heartbeats. */
    }
    if (stall->is_storm) {
        check_fail(&k->found, MESSAGE_STORM, .events = stall->node_events, STALL_FIELDS(c, stall));
    } else if (message == MESSAGE_MATCH_UNKNOWN) {
        if (unset_fields_report_match(k, g)) return;
        check_fail(&k->found, MESSAGE_MATCH_UNKNOWN, .node = g->leader, .term = g->term,
                   .target = g->transfer.target, .time_us = c->clock_us,
                   .waiting_for = describe_waiting_for(c));
    } else if (message == MESSAGE_REMOVAL_NOT_MADE) {
        report_removal(k, c);
        return; /* Only heartbeats repeat in a converged cluster, and they explain nothing. */
    } else {
        report_not_converged(k, c, stall);
    }
    struct violation *v = k->found.latest;
    if (v == nullptr) return;
    if (stall->lagging != 0) v->blamed = stall->lagging;
    v->is_final = k->found.skips_stages;
    stall_variant_add(k, stall);
    cite_origins_of_stall(k, c, stall->lagging);
    if (g->reelections.count >= GOAL_STORM_ELECTIONS)
        check_cite(&k->found, 0, 0,
                   "the leader of term %" PRIu64
                   " has stepped down and won that term again %u times",
                   g->reelections.term, g->reelections.count);
    for (const struct evidence *e = stall->evidence; e < stall->evidence + stall->evidence_count;
         e++) {
        struct evidence *cited = check_cite(&k->found, e->step, e->node, "%s", e->text);
        if (cited != nullptr) cited->is_detail = e->is_detail;
    }
}
