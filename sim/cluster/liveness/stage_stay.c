/* stage_stay.c - the stage in which the leader must stay in office. Meanwhile each member gets a
 * read, and in some seeds a follower restarts or one disk is slow. */
#include "stage.h"

#include "cluster/faults/fault.h"
#include "cluster/world/schedule.h"

/* ---- a slow disk ---- */

/* True if the node's disk may be slower than an election timeout. Any node may then time out, but
 * with leader stickiness it deposes nobody. The cluster must not need that node, and it needs a
 * follower that relays heartbeats to others. */
static bool may_be_silent(const struct cluster *c, node_id id) {
    return stage_has_sticky_leader(c) && !node_varies(c->impl, HOST_RELAYS) &&
           stage_find_dispensable(c, id) == id;
}

/* A disk that the leader needs must not cause an election. It uses only a third of the delay that
 * followers tolerate, because some leaders expect replies within half of the shortest election
 * timeout. It also takes at most HEARTBEATS_MAX heartbeat intervals, because others count those to
 * detect that their own disk hangs. */
static uint64_t slowness_us(const struct cluster *c) {
    constexpr int HEARTBEATS_MAX = 16;
    if (c->goal.stay.is_silent) return stage_elections_us(c, STAY_ELECTIONS / 2);
    uint64_t us = stage_slack_us(c, 1) / 3,
             most_us = (uint64_t)HEARTBEATS_MAX * c->config.heartbeat_us;
    return us < most_us ? us : most_us;
}

/* The commands of the burst make the nodes write. */
static void slow_disk(struct cluster *c) {
    cluster_cover(c, COVERAGE_FINAL_SLOW_DISK);
    stage_slow_disk(c, c->goal.stay.slowed, slowness_us(c));
    burst_begin(c, node_bit(c->goal.leader));
}

/* ---- a restart ---- */

/* The follower is down for half of the stage, so that a leader's backoff has grown. If the leader
 * need not reconnect to it in time, the follower restarts only after the stage, when it is allowed
 * to start an election. */
static void restart_follower(struct cluster *c) {
    struct goal *g = &c->goal;
    uint32_t down = node_reconnects(c->impl) ? STAY_ELECTIONS / 2 : STAY_ELECTIONS + 1;
    if (g->unread != 0) schedule_event(c, 0, EVENT_OPERATOR, 0);
    cluster_cover(c, COVERAGE_FINAL_RESTART);
    fault_crash(c, g->stay.restarted);
    schedule_again(c, g->stay.restarted, EVENT_RESTART, stage_elections_us(c, down));
}

/* ---- the stage ---- */

bool stay_has_disturbance(const struct cluster *c) {
    return c->goal.stay.restarted != 0 || c->goal.stay.slowed != 0;
}

static void choose_disturbance(struct cluster *c, node_set members) {
    struct goal *g = &c->goal;
    if (g->agenda.slow == 0) {
        g->stay.restarted =
            g->agenda.follower != 0 ? stage_find_dispensable(c, g->agenda.follower) : 0;
    } else if (stage_slack_us(c, 1) != 0) {
        g->stay.slowed = node_set_has(members, g->agenda.slow) ? g->agenda.slow : g->leader;
        g->stay.is_silent = may_be_silent(c, g->stay.slowed);
    }
    g->stay.must_disturb = stay_has_disturbance(c);
}

/* Clients send their reads to the leader, so this stage sends one to each member. With a slow disk,
 * only the leader gets reads, as part of its burst: after that burst a follower may need a whole
 * snapshot before it can serve one. */
void stay_begin(struct cluster *c) {
    struct goal *g = &c->goal;
    struct node_members m = cluster_members(c, g->leader);
    node_set members = c->live_quorum & node_members_all(&m);
    g->has_stay = false;
    choose_disturbance(c, members);
    if (stage_has_reads(c) && g->stay.slowed == 0)
        g->unread = members & ~node_bit(g->stay.restarted);
    schedule_again(c, 0, EVENT_FAULT, 0);
    if (g->stay.must_disturb || g->unread != 0) schedule_again(c, 0, EVENT_OPERATOR, 0);
}

void stay_tick(struct cluster *c) {
    struct goal *g = &c->goal;
    if (!g->stay.must_disturb) {
        if (!burst_tick(c) && g->unread != 0) stage_send_read(c);
        return;
    }
    g->stay.must_disturb = false;
    if (g->stay.restarted != 0) restart_follower(c);
    else slow_disk(c);
}

bool stay_is_done(const struct cluster *c) { return c->clock_us > c->goal.due_us; }

void stay_end(struct cluster *c) { cluster_cover(c, COVERAGE_STAY); }
