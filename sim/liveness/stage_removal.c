/* stage_removal.c - the leader removes one voter, and gets reads meanwhile. */
#include "stage.h"

#include "guarantee.h"
#include "liveness.h"
#include "perform.h"
#include "schedule.h"

void removal_begin(struct cluster *c) {
    c->goal.removal.step = REMOVAL_FIRST_READ;
    c->goal.removal.reads_left = 0;
    c->goal.read_due_us = c->goal.quiet_us;
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* ---- the request ---- */

/* The first read comes just before the request, because most leaders act on a change at once. */
static void send_first_read(struct cluster *c) {
    if (!liveness_has_converged(c)) {
        c->goal.stage = GOAL_SETTLE;
        return;
    }
    c->goal.removal.step = REMOVAL_REQUEST;
    schedule_again(c, 0, EVENT_OPERATOR, 0);
    if (!stage_has_reads(c)) return;
    c->goal.unread = node_bit(c->goal.leader);
    stage_send_read(c);
}

/* Voters outside the live quorum leave first, so that it stays a quorum. Returns 0 if none may leave. */
static node_id find_leaving(const struct cluster *c, const struct node_members *m) {
    if (node_set_count(m->voters) == 1 || !stage_has_log_space(c)) return 0;
    node_set outside = m->voters & ~c->live_quorum;
    node_id id = node_set_first(outside != 0 ? outside : m->voters & ~node_bit(c->goal.leader));
    struct node_members wanted = {.voters = m->voters & ~node_bit(id)};
    return cluster_is_working_quorum(c, &wanted, c->live_quorum & cluster_electors(c)) ? id : 0;
}

/* A leader may refuse or ignore a change, and is then asked for no more. */
static bool ask_leader(struct cluster *c) {
    struct goal *g = &c->goal;
    if (!c->processes[g->leader].is_alive) return false;
    struct node_members m = cluster_members(c, g->leader);
    node_id leaving = node_set_has(m.voters, g->removal.voter) ? 0 : find_leaving(c, &m);
    struct action change = {.type = ACTION_RECONFIGURE, .node = g->leader};
    change.u.wanted.voters = m.voters & ~node_bit(leaving);
    change.u.wanted.learners = m.learners;
    if (leaving == 0 || guarantees_broken_by(c, &change) != 0) return false;
    if (action_perform(c, &change) != ACTION_OK || c->effects.refused) return false;
    cluster_cover(c, COVERAGE_FINAL_REMOVAL);
    g->removal.voter = leaving;
    return true;
}

static void request(struct cluster *c) {
    enum { READS = 8 }; /* A removal takes one or two round trips, and so does a read. */
    struct goal *g = &c->goal;
    g->removal.step = REMOVAL_WAIT;
    if (!ask_leader(c)) {
        g->removals_left = 0;
        return;
    }
    g->removals_left--;
    g->removal.reads_left = stage_has_reads(c) ? READS : 0;
    stage_allow_read(c);
    stage_extend(c);
}

void removal_tick(struct cluster *c) {
    switch (c->goal.removal.step) {
    case REMOVAL_FIRST_READ: send_first_read(c); return;
    case REMOVAL_REQUEST: request(c); return;
    case REMOVAL_WAIT: settle_tick(c); return;
    }
    assert(false);
}

/* ---- the wait ---- */

static bool is_in_progress(const struct cluster *c) {
    const struct goal *g = &c->goal;
    if (!c->processes[g->leader].is_alive) return false;
    struct node_members m = cluster_members(c, g->leader);
    return node_set_has(members_voting(&m), g->removal.voter) ||
           cluster_view(c, g->leader)->commit < cluster_view(c, g->leader)->last;
}

/* The leader gets one read after the other, so that one is pending when the quorum changes. */
static void read_again(struct cluster *c) {
    struct goal *g = &c->goal;
    if (g->unread != 0 || g->read != 0 || g->removal.reads_left == 0 || !is_in_progress(c)) return;
    g->removal.reads_left--;
    g->unread = node_bit(g->leader);
    stage_allow_read(c);
    schedule_again(c, 0, EVENT_OPERATOR, c->config.latency_us_min / 2);
}

/* The operator acts after all that the nodes do at the same instant. */
void removal_observe(struct cluster *c) {
    settle_observe(c);
    if (c->goal.removal.step == REMOVAL_WAIT) read_again(c);
    else if (!stage_awaits_read(c) && liveness_has_converged(c))
        schedule_again(c, 0, EVENT_OPERATOR, 0);
}

bool removal_is_done(const struct cluster *c) {
    return c->goal.removal.step == REMOVAL_WAIT && settle_is_done(c);
}
