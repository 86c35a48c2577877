/* maintenance.c - restarts a follower, and removes voters. */
#include "maintenance.h"

#include "fault.h"
#include "guarantee.h"
#include "perform.h"
#include "schedule.h"

void maintenance_choose(struct cluster *c) {
    struct goal *g = &c->goal;
    /* A follower that relays heartbeats is needed by other followers. */
    bool may_restart = node_may_crash(c->impl) && !(c->impl->supports & NODE_RELAYS_HEARTBEATS);
    if (g->has_stay && may_restart)
        g->to_restart =
            (node_id)choice_take(c->choices, CHOICE_FINAL_RESTART, 0, cluster_count(c) + 1);
    if ((c->impl->supports & NODE_HAS_CHANGES) == 0 || c->level < LEVEL_LOG) return;
    g->removals_left = g->removals =
        choice_take(c->choices, CHOICE_FINAL_REMOVALS, 0, cluster_count(c) + 1);
}

static bool is_quorum(const struct cluster *c, const struct node_members *m, node_set nodes) {
    return cluster_is_working_quorum(c, m, nodes & cluster_electors(c));
}

/* ---- a restart ---- */

/* Only the follower's contact with its leader keeps such a node from disturbing the cluster, and a
 * restart ends that contact. */
static bool hears_outside_node(const struct cluster *c, node_id id) {
    FOR_EACH_NODE (other, cluster_ids(c) & ~c->live_quorum & ~c->gone)
        if (!network_is_cut(&c->network, other, id)) return true;
    return false;
}

node_id maintenance_find_follower(const struct cluster *c) {
    const struct goal *g = &c->goal;
    struct node_members m = cluster_members(c, g->leader);
    node_set spare = 0;
    FOR_EACH_NODE (id, c->live_quorum & node_members_all(&m) & ~node_bit(g->leader))
        if (is_quorum(c, &m, c->live_quorum & ~node_bit(id)) && !hears_outside_node(c, id))
            spare |= node_bit(id);
    if (spare == 0) return 0;
    return node_set_has(spare, g->to_restart) ? g->to_restart : node_set_first(spare);
}

void maintenance_restart(struct cluster *c, uint64_t down_us) {
    cluster_cover(c, COVERAGE_FINAL_RESTART);
    fault_crash(c, c->goal.restarted);
    schedule_again(c, c->goal.restarted, EVENT_RESTART, down_us);
}

/* ---- removals ---- */

/* Voters outside the live quorum leave first, so that it stays a quorum. Returns 0 if none may leave. A
 * leader with a full log could not append the change. */
static node_id find_leaving(const struct cluster *c, const struct node_members *m) {
    const struct goal *g = &c->goal;
    const struct node_view *v = cluster_view(c, g->leader);
    if (node_set_count(m->voters) == 1) return 0;
    if (v->last - v->snapshot.index >= c->log_max[g->leader] / 2) return 0;
    node_set outside = m->voters & ~c->live_quorum;
    node_id id = node_set_first(outside != 0 ? outside : m->voters & ~node_bit(g->leader));
    struct node_members wanted = {.voters = m->voters & ~node_bit(id)};
    return is_quorum(c, &wanted, c->live_quorum) ? id : 0;
}

bool maintenance_is_removing(const struct cluster *c) {
    const struct goal *g = &c->goal;
    if (g->removed == 0 || !c->processes[g->leader].is_alive) return false;
    struct node_members m = cluster_members(c, g->leader);
    return node_set_has(members_voting(&m), g->removed) ||
           cluster_view(c, g->leader)->commit < cluster_view(c, g->leader)->last;
}

/* A leader may refuse or ignore a change, and is then asked for no more. */
bool maintenance_remove(struct cluster *c) {
    struct goal *g = &c->goal;
    struct node_members m = cluster_members(c, g->leader);
    node_id leaving = node_set_has(m.voters, g->removed) ? 0 : find_leaving(c, &m);
    struct action change = {.type = ACTION_RECONFIGURE, .node = g->leader};
    change.u.wanted.voters = m.voters & ~node_bit(leaving);
    change.u.wanted.learners = m.learners;
    if (leaving == 0 || guarantees_broken_by(c, &change) != 0) return false;
    if (action_perform(c, &change) != ACTION_OK || c->effects.refused) return false;
    cluster_cover(c, COVERAGE_FINAL_REMOVAL);
    g->removed = leaving;
    return true;
}
