/* idle_time.h - measures the time for which a node could have acted.
 *
 * A deadline cannot be measured by the clock alone, because a correct node may be paused, wait for
 * its disk, or get its timers late. Only the time after a step counts in which the node has finished
 * all of its work, and only until its next timer is due. */
#ifndef IDLE_TIME_H
#define IDLE_TIME_H

#include "cluster/world/cluster.h"

struct idle_time {
    uint64_t total_us;          /* At the rate of the node's own clock. */
    uint64_t from_us, until_us; /* The interval that began with the node's last step. */
};

/* To be called after each step of the node, starting with a struct that is all 0. */
static inline void idle_time_step(struct idle_time *t, const struct cluster *c, node_id id) {
    constexpr int PER_MILLE = 1000;
    const struct process *p = &c->processes[id];
    uint64_t end_us = c->clock_us < t->until_us ? c->clock_us : t->until_us;
    uint64_t idle_us = end_us > t->from_us ? end_us - t->from_us : 0;
    if (c->clocks[id].slowness != 0)
        idle_us = idle_us * PER_MILLE / (uint64_t)(PER_MILLE + c->clocks[id].slowness);
    t->total_us += idle_us;
    bool is_busy = c->disks[id].pending > 0 || p->has_more || cluster_backlog(c, id) > 0 ||
                   cluster_may_have_delayed_task(c, id);
    t->from_us = c->clock_us;
    t->until_us = is_busy ? 0 : p->timer == NODE_TIMER_KEEP ? UINT64_MAX : p->timer_at_us;
}

#endif
