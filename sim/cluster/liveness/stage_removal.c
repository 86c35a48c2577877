/* stage_removal.c - the leader must remove one voter, and gets reads meanwhile.
 *
 *     first read --> request --> wait
 *         ^                       |     the voter is still there
 *         `-----------------------'
 *
 * A correct leader may refuse or drop a change for a while: it may wait until it has applied the
 * last one, until a node that never catches up has timed out (D 4.2.1), or until it has stopped
 * trying to inform an unreachable voter of its removal. It need not reply either. The stage
 * therefore looks only at the leader's configuration, and the operator repeats the request until
 * the deadline. Some libraries never let a leader remove itself, so the operator asks for that only
 * once, or under load once in each form, and it need not happen. */
#include "stage.h"

#include "cluster/faults/fault.h"
#include "cluster/workload/client.h"
#include "cluster/world/guarantee.h"
#include "cluster/world/perform.h"
#include "cluster/world/schedule.h"
#include "liveness.h"

void removal_begin(struct cluster *c) {
    bool is_of_leader = c->goal.removals_left == 0;
    c->goal.removal = (struct removal){.step = REMOVAL_FIRST_READ, .is_of_leader = is_of_leader};
    if (is_of_leader) c->goal.has_leader_removal = false;
    c->goal.read_due_us = 0; /* No read is awaited unless a request follows it. */
    schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* ---- the request ---- */

/* The first read comes just before the request, because most leaders act on a change at once. */
static void send_first_read(struct cluster *c) {
    struct goal *g = &c->goal;
    uint64_t term = g->term;
    stage_note_leader(c);
    if (g->term != term) g->removal.requests = 0;
    g->removal.step = REMOVAL_REQUEST;
    schedule_again(c, 0, EVENT_OPERATOR, 0);
    if (!stage_has_reads(c)) return;
    g->unread = node_bit(g->leader);
    stage_send_read(c);
}

/* Voters outside the live quorum are removed first, so that it stays a quorum. If the leader is the
 * only voter, this returns the leader, and can_require() rejects the change. */
static node_id find_leaving(const struct cluster *c, node_set voters) {
    node_set outside = voters & ~c->live_quorum, others = voters & ~node_bit(c->goal.leader);
    if (c->goal.removal.is_of_leader) return c->goal.leader;
    return others == 0 ? c->goal.leader : node_set_first(outside != 0 ? outside : others);
}

/* True if the stage may ask for this change. A leader without an entry of its term must not begin a
 * change (D 4.1, as corrected in 2015), so the request is not repeated if it will never get one. */
static bool can_require(const struct cluster *c, const struct action *change, node_id leaving) {
    const struct goal *g = &c->goal;
    const struct node_members wanted = {.voters = change->u.wanted.voters};
    if ((leaving == g->leader) != g->removal.is_of_leader || !stage_has_log_space(c)) return false;
    if (g->removal.voter != 0 && !liveness_has_new_entry(c, cluster_view(c, g->leader)))
        return false;
    return cluster_is_working_quorum(c, &wanted, c->live_quorum & cluster_electors(c)) &&
           guarantees_broken_by(c, change) == 0;
}

/* Returns the time until which elections are forbidden; 0: they are allowed. The removal of a
 * follower needs no election. But the leader stops sending to that follower, which then times out,
 * and only leader stickiness makes that harmless (D 4.2.3). Without stickiness, the ban holds only
 * if the follower is cut off, or is shut down before its timeout. */
static uint64_t find_no_election_us(const struct cluster *c, node_id leaving) {
    uint64_t slack_us = stage_slack_us(c, 1);
    if (slack_us == 0) return 0;
    if (stage_has_sticky_leader(c)) return UINT64_MAX;
    if (stage_hears_outside(c, c->live_quorum)) return 0;
    return node_set_has(c->live_quorum, leaving) ? c->clock_us + slack_us : UINT64_MAX;
}

/* If no stage follows, the removed voter keeps running in two cases: leader stickiness makes it
 * harmless, or it was the leader and may still owe replies. */
static void begin_removal(struct cluster *c, node_id leaving) {
    struct goal *g = &c->goal;
    struct removal *r = &g->removal;
    if (r->is_of_leader) burst_begin(c, node_bit(leaving));
    else g->removals_left--;
    bool promises_replies =
        node_has(c->impl, HOST_ENDS_COMMANDS | HOST_ENDS_READS | HOST_ENDS_CHANGES);
    r->keeps_voter =
        !stage_has_more(c) && (stage_has_sticky_leader(c) || (r->is_of_leader && promises_replies));
    if (!r->is_of_leader) g->no_election_us = find_no_election_us(c, leaving);
    stage_extend(c);
}

constexpr int READS = 8; /* A removal takes one or two round trips, and so does a read. */

/* The pause between two requests doubles, up to 32 election timeouts, because a library may append
 * an entry for each refusal, or restart the change at each request. */
static void note_request(struct cluster *c, node_id leaving) {
    constexpr int DOUBLINGS_MAX = 5;
    struct removal *r = &c->goal.removal;
    if (r->voter == 0) begin_removal(c, leaving);
    r->voter = leaving;
    r->requests++;
    r->is_refused = c->effects.refused;
    uint32_t doublings = r->requests < DOUBLINGS_MAX ? r->requests : DOUBLINGS_MAX;
    r->retry_us = c->clock_us + stage_elections_us(c, 1u << doublings);
    r->reads_left = stage_has_reads(c) && !r->is_refused ? READS : 0;
    if (!r->is_refused) cluster_cover(c, COVERAGE_FINAL_REMOVAL);
    stage_allow_read(c);
}

/* A library may support only direct changes, or only joint ones, so the requests alternate. */
static void request(struct cluster *c) {
    struct goal *g = &c->goal;
    struct removal *r = &g->removal;
    r->step = c->processes[g->leader].is_alive ? REMOVAL_WAIT : REMOVAL_FIRST_READ;
    if (r->step != REMOVAL_WAIT) return;
    struct node_members m = cluster_members(c, g->leader);
    node_id leaving = r->voter != 0 ? r->voter : find_leaving(c, m.voters);
    if (r->voter != 0 && !node_set_has(m.voters, leaving)) return; /* It has just been removed. */
    struct action change = {.type = ACTION_RECONFIGURE, .node = g->leader};
    change.u.wanted.voters = m.voters & ~node_bit(leaving);
    change.u.wanted.learners = m.learners;
    change.u.wanted.is_joint = (r->requests + (r->is_of_leader ? g->term : 0)) % 2 != 0;
    if (can_require(c, &change, leaving)) {
        action_perform(c, &change);
        note_request(c, leaving);
        if (r->is_of_leader && r->is_refused && r->requests == 1 && c->config.liveness_load != 0)
            r->step = REMOVAL_REQUEST;
    } else {
        *r = (struct removal){.step = REMOVAL_WAIT};
        g->removals_left = 0;
        g->no_election_us = 0;
    }
}

/* ---- the load on a removed leader ---- */

static bool has_voter(const struct cluster *c, node_id id) {
    struct node_members m = cluster_members(c, id);
    return node_set_has(members_voting(&m), c->goal.removal.voter);
}

static bool is_in_office(const struct cluster *c) {
    const node_id id = c->goal.removal.voter;
    return c->processes[id].is_alive && cluster_view(c, id)->role == NODE_LEADER;
}

/* A leader that steps down only when no command is pending never does so under load. In a run with a
 * load, the operator therefore waits for longer than a handover may take before it shuts that node down. */
static void begin_load(struct cluster *c) {
    constexpr int LOAD_ELECTIONS = 4;
    constexpr int COMMANDS_PER_ELECTION_MAX = 300;
    struct removal *r = &c->goal.removal;
    if (c->goal.stage != GOAL_REMOVAL || c->config.liveness_load == 0 || r->has_loaded) return;
    if (!r->is_of_leader || !is_in_office(c) || has_voter(c, r->voter)) return;
    if (!cluster_has_clients(c) || !node_facts(c->impl)->has_long_events) return;
    /* The load has a command for each latency, which a very fast network would make too expensive. */
    if (c->config.latency_us_min < c->config.election_us_max / COMMANDS_PER_ELECTION_MAX) return;
    r->has_loaded = true;
    r->load_us = c->clock_us + stage_elections_us(c, LOAD_ELECTIONS);
}

static bool is_load_over(const struct cluster *c) {
    return !is_in_office(c) || c->clock_us > c->goal.removal.load_us;
}

/* The next command must arrive before the reply to the last one. A leader that has not appended the last
 * one gets no more. */
static bool needs_command(const struct cluster *c) {
    const struct removal *r = &c->goal.removal;
    const uint64_t last = cluster_view(c, r->voter)->last;
    if (last == r->loaded_last || !burst_has_room(c, r->voter)) return false;
    FOR_EACH_NODE (id, c->live_quorum & ~node_bit(r->voter))
        if (cluster_view(c, id)->last >= last) return true;
    return false;
}

static void load_tick(struct cluster *c) {
    struct removal *r = &c->goal.removal;
    if (is_load_over(c)) {
        r->load_us = 0;
        if (!node_set_has(c->live_quorum, r->voter) && !removal_keeps_node(c, r->voter))
            fault_stop(c, r->voter);
    } else if (needs_command(c)) {
        r->loaded_last = cluster_view(c, r->voter)->last;
        c->workload->send(c, ACTION_PROPOSE, r->voter);
    }
}

void removal_tick(struct cluster *c) {
    enum removal_step step = c->goal.removal.step;
    if (burst_tick(c)) return;
    if (c->goal.removal.load_us != 0 && c->goal.unread == 0) load_tick(c);
    else if (step == REMOVAL_REQUEST) request(c);
    else if (step == REMOVAL_FIRST_READ && liveness_has_converged(c)) send_first_read(c);
    else settle_tick(c);
}

/* ---- the wait ---- */

bool removal_is_outstanding(const struct cluster *c) {
    node_id leader = cluster_leader(c, c->live_quorum);
    return leader != 0 && has_voter(c, leader) && !c->goal.removal.is_of_leader;
}

bool removal_keeps_node(struct cluster *c, node_id id) {
    struct goal *g = &c->goal;
    if (id != g->removal.voter) return false;
    if (c->clock_us < g->no_election_us) g->no_election_us = UINT64_MAX;
    begin_load(c);
    return (g->removal.keeps_voter || g->removal.load_us != 0) && c->processes[id].is_alive;
}

/* The leader gets one read after the other, so that one is pending when the quorum changes. */
static void read_again(struct cluster *c) {
    struct goal *g = &c->goal;
    const struct node_view *v = cluster_view(c, g->leader);
    if (g->unread != 0 || g->read != 0 || g->removal.reads_left == 0) return;
    if (!c->processes[g->leader].is_alive || (!has_voter(c, g->leader) && v->commit >= v->last))
        return;
    g->removal.reads_left--;
    g->unread = node_bit(g->leader);
    stage_allow_read(c);
    schedule_again(c, 0, EVENT_OPERATOR, c->config.latency_us_min / 2);
}

/* The operator sends a request only to a converged cluster. Its tick follows all events of the
 * nodes that are due at the same instant. */
void removal_observe(struct cluster *c) {
    struct removal *r = &c->goal.removal;
    settle_observe(c);
    begin_load(c);
    if (r->load_us != 0 && (is_load_over(c) || needs_command(c)))
        schedule_again(c, 0, EVENT_OPERATOR, 0);
    if (r->step == REMOVAL_WAIT) read_again(c);
    if (stage_awaits_read(c) || c->clock_us < r->retry_us || !liveness_has_converged(c)) return;
    if (r->step == REMOVAL_WAIT && removal_is_outstanding(c)) r->step = REMOVAL_FIRST_READ;
    if (r->step != REMOVAL_WAIT) schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* A leader that was asked to remove itself need not do so. The stage waits for that only until a
 * second request would be due. */
bool removal_is_done(const struct cluster *c) {
    const struct removal *r = &c->goal.removal;
    if (r->step != REMOVAL_WAIT || r->load_us != 0 || c->goal.burst.targets != 0 ||
        !settle_is_done(c))
        return false;
    bool is_waiting = r->is_of_leader && !r->is_refused && c->clock_us < r->retry_us &&
                      has_voter(c, cluster_leader(c, c->live_quorum));
    return !is_waiting && !removal_is_outstanding(c);
}

void removal_end(struct cluster *c) {
    struct goal *g = &c->goal;
    stage_note_leader(c);
    if (!g->removal.is_of_leader || g->removal.voter == 0 || has_voter(c, g->leader)) return;
    if (stage_has_sticky_leader(c) && stage_slack_us(c, 1) != 0) g->no_election_us = UINT64_MAX;
}
