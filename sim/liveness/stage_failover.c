/* stage_failover.c - the leader restarts, so that a node without leadership transfers also has a new
 * leader in a cluster without faults. */
#include "stage.h"

#include "fault.h"
#include "schedule.h"

/* The leader may have to act on an older configuration after its restart, and the operator has shut
 * down the nodes that were removed since. A node with a full log cannot append the no-op of its term. */
bool failover_is_possible(const struct cluster *c) {
    return !c->has_changed && stage_has_log_space(c);
}

void failover_begin(struct cluster *c) { schedule_again(c, 0, EVENT_OPERATOR, 0); }

void failover_tick(struct cluster *c) {
    struct goal *g = &c->goal;
    if (!g->has_failover) {
        settle_tick(c);
        return;
    }
    g->has_failover = false;
    fault_crash(c, g->leader);
    schedule_again(c, g->leader, EVENT_RESTART, 0);
}

bool failover_is_done(const struct cluster *c) {
    return !c->goal.has_failover && cluster_leader(c, c->live_quorum) != 0;
}
