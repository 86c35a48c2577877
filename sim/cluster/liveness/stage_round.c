/* stage_round.c - the rounds, each of which disturbs the leader while it has pending requests, and
 * the return of the members that were cut off.
 *
 *     outside members return --> one member leaves --> round, round ... --> all return
 *
 * Any node may start elections in a round. Afterwards the live quorum must converge, and the nodes
 * must reply to their requests. */
#include "stage.h"

#include "cluster/faults/fault.h"
#include "cluster/world/perform.h"
#include "cluster/world/schedule.h"
#include "liveness.h"

static node_set members_of_leader(const struct cluster *c) {
    struct node_members m = cluster_members(c, c->goal.leader);
    return node_members_all(&m);
}

static void partition(struct cluster *c, node_set side, node_set other) {
    if (side == 0 || other == 0) return;
    struct action a = {.type = ACTION_PARTITION};
    a.u.links.side = side;
    a.u.links.other = other;
    action_perform(c, &a);
}

static void reconnect(struct cluster *c, node_id id) {
    FOR_EACH_NODE (peer, c->live_quorum & ~node_bit(id))
        action_perform(c, &(struct action){.type = ACTION_JOIN, .source = id, .node = peer});
}

/* ---- the return ---- */

/* Until the leader has an entry of its term, a node that returns could win with a configuration
 * whose nodes the operator has shut down. A node that has lost entries stays outside, because it
 * may need a later term to recover. */
node_set return_find_outside(const struct cluster *c) {
    const struct node_view *v = cluster_view(c, c->goal.leader);
    if (c->has_changed && (c->level < LEVEL_LOG || v->last_term != v->term)) return 0;
    return members_of_leader(c) & cluster_electors(c) & ~c->live_quorum;
}

void return_begin(struct cluster *c) { schedule_again(c, 0, EVENT_OPERATOR, 0); }

void return_tick(struct cluster *c) {
    FOR_EACH_NODE (id, c->goal.absent) {
        liveness_admit(c, id);
        cluster_cover(c, COVERAGE_FINAL_RETURN);
    }
}

bool return_is_done(const struct cluster *c) { return c->goal.absent == 0; }

/* ---- the beginning of a round ---- */

/* An isolation replaces a disturbance that is impossible. After a membership change, that includes
 * a restart: the leader may come back with an older configuration, whose removed nodes the operator
 * has shut down. */
static enum round_kind find_kind(const struct cluster *c, enum round_kind planned) {
    if (planned == ROUND_RESTART && (c->has_changed || !node_may_crash(c->impl)))
        return ROUND_ISOLATION;
    if (planned == ROUND_TRANSFER && !node_has(c->impl, HOST_TRANSFERS)) return ROUND_ISOLATION;
    return planned;
}

void round_begin(struct cluster *c) {
    struct goal *g = &c->goal;
    g->round = (struct round){.kind = find_kind(c, g->agenda.rounds[g->rounds_begun++])};
    g->rounds_left--;
    g->removal = (struct removal){0};
    /* The bursts may have added a learner that is cut off, so the outside members return once
     * more. */
    if (g->rounds_left == 0 && g->agenda.has_bursts) g->has_recalled = false;
    cluster_cover(c, COVERAGE_FINAL_ROUND);
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

static bool is_quorum(const struct cluster *c, node_set nodes) {
    struct node_members m = cluster_members(c, c->goal.leader);
    return cluster_is_working_quorum(c, &m, nodes & cluster_electors(c));
}

/* Takes one follower out of the live quorum, and cuts all of its links except that to the
 * leader. */
static void send_away(struct cluster *c) {
    struct goal *g = &c->goal;
    node_id id = stage_find_dispensable(c, g->agenda.away);
    if (id == 0) return;
    g->absent = node_bit(id);
    c->live_quorum &= ~g->absent;
    c->reach &= ~g->absent;
    partition(c, g->absent, cluster_ids(c) & ~g->absent & ~node_bit(g->leader));
}

/* If the others can elect a successor, the absent member keeps its link to the isolated leader, and
 * stores that leader's entries. That leader then has a match index for entries that will be
 * replaced. */
static void cut_links(struct cluster *c) {
    const struct goal *g = &c->goal;
    node_set leader = node_bit(g->leader), others = c->live_quorum & ~leader;
    bool is_isolated = g->round.kind == ROUND_ISOLATION;
    if (is_isolated || g->round.kind == ROUND_CUT) partition(c, leader, others);
    if (!is_isolated || !is_quorum(c, others)) partition(c, leader, g->absent);
}

/* The packets of a short cut are sent again with the next heartbeat, so several commands commit at once.
 * Three timeouts are enough for most elections, and for check-quorum to depose a leader. */
static uint64_t length_us(const struct cluster *c) {
    constexpr int ISOLATION_ELECTIONS = 3;
    if (c->goal.round.kind == ROUND_ISOLATION) return stage_elections_us(c, ISOLATION_ELECTIONS);
    if (c->goal.round.kind == ROUND_RESTART) return c->config.latency_us_min;
    return c->config.heartbeat_us / 2;
}

/* Requests would make the logs differ, and the next leader must serve its first read promptly only
 * if they are equal. A round with a restart therefore has requests only in the seeds that have
 * bursts. */
static void disturb(struct cluster *c) {
    struct goal *g = &c->goal;
    if (g->rounds_begun == 1 && g->agenda.away != 0) send_away(c);
    cut_links(c);
    g->round.step = ROUND_DISTURBED;
    g->round.end_us = c->clock_us + length_us(c);
    if (g->agenda.has_bursts) burst_begin(c, c->live_quorum | g->absent);
    else if (g->round.kind != ROUND_RESTART) burst_begin(c, node_bit(g->leader));
    if (g->round.kind != ROUND_TRANSFER) return;
    struct action transfer = {.type = ACTION_TRANSFER, .source = g->leader};
    transfer.node = burst_find_successor(c, g->leader);
    action_perform(c, &transfer);
}

/* ---- the change of the leader ---- */

/* In a seed with bursts, the first candidate gets one, and all nodes get one when a new leader is
 * elected. The new leader thus has requests as it takes office, and so has the old one before it
 * learns that it is deposed. */
void round_observe(struct cluster *c) {
    struct goal *g = &c->goal;
    node_id id = c->record.node;
    const struct node_view *v = cluster_view(c, id);
    settle_observe(c);
    if (!node_set_has(c->live_quorum, id) || g->round.successor != 0) return;
    if (v->role == NODE_LEADER && v->term > g->term) {
        g->round.successor = id;
        g->round.must_slow_disks = true;
        g->round.end_us = c->clock_us;
        burst_begin(c, g->agenda.has_bursts ? c->live_quorum : 0);
    } else if ((v->role == NODE_CANDIDATE || v->role == NODE_PRECANDIDATE) &&
               !g->round.has_candidate && g->agenda.has_bursts) {
        g->round.has_candidate = true;
        burst_begin(c, node_bit(id));
    }
}

/* Without faults, all followers would store the first entry of a leader at the same instant, which
 * hides a leader that commits before a quorum has stored it. Each disk is therefore one round trip
 * slower than the one before. */
static void slow_disks(struct cluster *c) {
    uint64_t trip_us = 2 * ((uint64_t)c->config.latency_us_min + c->config.sync_us_min);
    uint64_t delay_us = 0;
    c->goal.round.must_slow_disks = false;
    FOR_EACH_NODE (id, c->live_quorum & ~node_bit(c->goal.round.successor)) {
        if (delay_us != 0) stage_slow_disk(c, id, delay_us);
        if (delay_us + trip_us <= c->config.election_us_min / 4) delay_us += trip_us;
    }
}

static void end_disturbance(struct cluster *c) {
    struct goal *g = &c->goal;
    g->round.step = ROUND_OVER;
    if (g->round.kind == ROUND_RESTART) {
        fault_crash(c, g->leader);
        schedule_again(c, g->leader, EVENT_RESTART, 0);
    } else if (g->round.kind == ROUND_ISOLATION || g->round.kind == ROUND_CUT) {
        partition(c, node_bit(g->leader), g->absent);
        reconnect(c, g->leader);
    }
}

void round_tick(struct cluster *c) {
    const struct round *r = &c->goal.round;
    if (r->step == ROUND_PLANNED) disturb(c);
    else if (r->must_slow_disks) slow_disks(c);
    else if (burst_tick(c)) return;
    else if (r->step == ROUND_OVER) settle_tick(c);
    else if (c->clock_us >= r->end_us) end_disturbance(c);
    if (c->goal.burst.targets != 0) schedule_again(c, 0, EVENT_OPERATOR, 0);
    else if (r->step == ROUND_DISTURBED)
        schedule_again(c, 0, EVENT_OPERATOR, r->end_us > c->clock_us ? r->end_us - c->clock_us : 0);
}

bool round_is_done(const struct cluster *c) {
    const struct goal *g = &c->goal;
    return g->round.step == ROUND_OVER && !g->round.must_slow_disks && g->burst.targets == 0 &&
           cluster_leader(c, c->live_quorum) != 0;
}

/* After any other round, the leader may need a follower whose log differs. It may repair that log
 * at one step per heartbeat, so its first read can take long. */
bool round_has_equal_logs(const struct cluster *c) {
    const struct goal *g = &c->goal;
    if (g->agenda.has_bursts) return false;
    return g->round.kind == ROUND_RESTART ||
           (g->round.kind == ROUND_ISOLATION && cluster_leader(c, c->live_quorum) != g->leader);
}
