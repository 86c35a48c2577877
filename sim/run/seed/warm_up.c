/* warm_up.c - decides when a warm-up ends. */
#include "warm_up.h"

#include "cluster/liveness/goal.h"
#include "cluster/world/perform.h"

/* Only a choice heals a partition, while the other faults end by themselves. */
struct warm_up warm_up_begin(struct cluster *c, bool is_late) {
    uint64_t applied = 0;
    FOR_EACH_NODE (id, cluster_ids(c))
        if (c->processes[id].applied > applied) applied = c->processes[id].applied;
    if (is_late) action_perform(c, &(struct action){.type = ACTION_HEAL});
    return (struct warm_up){applied + c->config.warm_up, applied, c->clock_us, c->events};
}

/* A node that never compacts, or applies late, must keep room in its log for the fault phase. Others are
 * offered a snapshot at half of their log, or earlier. */
static bool lacks_room(const struct cluster *c, node_id id) {
    const struct node_view *v = cluster_view(c, id);
    return v->last - v->snapshot.index >= c->log_max[id] / 8 * 5;
}

/* The limits allow for the first election and the clients' search for its winner. Missing them only
 * costs the run its faults. */
static bool has_stalled(const struct warm_up *w, const struct cluster *c) {
    enum { ELECTIONS_MAX = 16, NODE_EVENTS_MAX = 4096 };
    return c->clock_us - w->clock_us > ELECTIONS_MAX * goal_election_us(c) + goal_clients_us(c) ||
           c->events - w->events > (uint64_t)NODE_EVENTS_MAX * cluster_count(c);
}

enum warm_up_state warm_up_observe(struct warm_up *w, const struct cluster *c) {
    node_id id = c->record.node;
    if (id != 0 && lacks_room(c, id)) return WARM_UP_DONE;
    if (id == 0 || c->processes[id].applied <= w->applied)
        return has_stalled(w, c) ? WARM_UP_STALLED : WARM_UP_CONTINUES;
    *w = (struct warm_up){w->end, c->processes[id].applied, c->clock_us, c->events};
    return w->applied >= w->end ? WARM_UP_DONE : WARM_UP_CONTINUES;
}
