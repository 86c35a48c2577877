/* outage.c - waits for the first reply to a client, and for the last member to catch up. */
#include "outage.h"

#include "liveness.h"

struct outage outage_begin(const struct cluster *c) {
    struct outage o = {.from_us = c->clock_us,
                       .has_served = !cluster_has_clients(c) || c->goal.is_idle};
    FOR_EACH_NODE (id, cluster_ids(c))
        if (liveness_progress(c, id) > o.index) o.index = liveness_progress(c, id);
    return o;
}

/* A node that hides its commit index may never appear to reach `index`. The outage therefore also
 * ends when the live quorum has converged. */
bool outage_observe(struct outage *o, const struct cluster *c) {
    if (!goal_is_recovering(&c->goal)) return true;
    for (uint32_t i = 0; i < c->record.fact_count && c->record.has_answers; i++)
        o->has_served |= c->record.facts[i].type == FACT_ANSWER;
    const node_set members = o->has_served ? liveness_members(c) : 0;
    FOR_EACH_NODE (id, members)
        if (liveness_progress(c, id) < o->index) return false;
    return members != 0;
}
