/* stage_stay.c - the leader stays, while each member gets a read, and perhaps a follower restarts. */
#include "stage.h"

#include "fault.h"
#include "schedule.h"

/* Only the follower's contact with its leader keeps such a node from disturbing the cluster, and a
 * restart ends that contact. */
static bool hears_outside_node(const struct cluster *c, node_id id) {
    FOR_EACH_NODE (other, cluster_ids(c) & ~c->live_quorum & ~c->gone)
        if (!network_is_cut(&c->network, other, id)) return true;
    return false;
}

/* Returns the planned follower, or another one if the leader needs it; 0: none can be spared. */
static node_id find_follower(const struct cluster *c, const struct node_members *m) {
    const struct goal *g = &c->goal;
    node_set spare = 0, electors = c->live_quorum & cluster_electors(c);
    FOR_EACH_NODE (id, c->live_quorum & node_members_all(m) & ~node_bit(g->leader))
        if (cluster_is_working_quorum(c, m, electors & ~node_bit(id)) && !hears_outside_node(c, id))
            spare |= node_bit(id);
    if (spare == 0) return 0;
    return node_set_has(spare, g->plan.follower) ? g->plan.follower : node_set_first(spare);
}

/* Clients read where they have written, at the leader. Each member therefore gets one read here. */
void stay_begin(struct cluster *c) {
    struct goal *g = &c->goal;
    struct node_members m = cluster_members(c, g->leader);
    g->has_stay = false;
    g->stay.restarted = g->plan.follower != 0 ? find_follower(c, &m) : 0;
    if (stage_has_reads(c))
        g->unread = c->live_quorum & node_members_all(&m) & ~node_bit(g->stay.restarted);
    schedule_again(c, 0, EVENT_FAULT, 0);
    if (g->stay.restarted != 0 || g->unread != 0) schedule_again(c, 0, EVENT_OPERATOR, 0);
}

/* True if the leader must reach a restarted follower before that follower's election timeout. A task of
 * a leader may instead wait for a reply that was lost while the follower was down. A real network would
 * reset that connection, and this one does not. From outside, such a wait looks like a backoff. */
static bool must_reconnect(const struct cluster *c) { return !node_has_tasks(c->impl); }

/* The follower is down for half of the stage, so that a leader's backoff has grown. If the leader need
 * not reconnect, it returns only after the stage, when it may start an election. */
static void restart_follower(struct cluster *c) {
    struct goal *g = &c->goal;
    uint32_t down = must_reconnect(c) ? STAY_ELECTIONS / 2 : STAY_ELECTIONS + 1;
    g->stay.has_crashed = true;
    if (g->unread != 0) schedule_event(c, 0, EVENT_OPERATOR, 0);
    cluster_cover(c, COVERAGE_FINAL_RESTART);
    fault_crash(c, g->stay.restarted);
    schedule_again(c, g->stay.restarted, EVENT_RESTART, stage_elections_us(c, down));
}

void stay_tick(struct cluster *c) {
    if (c->goal.stay.restarted != 0 && !c->goal.stay.has_crashed) restart_follower(c);
    else if (c->goal.unread != 0) stage_send_read(c);
}

bool stay_is_done(const struct cluster *c) { return c->clock_us > c->goal.due_us; }
