/* long_outage.c - cuts a node off for longer than the timeouts of a server, which are often minutes.
 *
 * Heartbeats would make that time cost as much as a hundred runs. So the cluster runs only at both ends of the
 * outage, and is suspended in between: requests get stuck, their timeouts expire, and their replies come late. */
#include "fault.h"

#include "cluster/world/perform.h"

static void await_next_part(struct cluster *c) {
    constexpr int AFTERMATH_ELECTIONS = 4;
    c->long_outage.due_us = c->clock_us + c->config.election_us_max;
    c->aftermath_us =
        c->long_outage.due_us + (uint64_t)AFTERMATH_ELECTIONS * c->config.election_us_max;
}

void fault_begin_outage(struct cluster *c, node_id id) {
    c->long_outage = (struct long_outage){.node = id};
    c->isolation.node = 0;
    action_perform(c, &(struct action){.type = ACTION_HEAL});
    fault_isolate(c, id);
    await_next_part(c);
}

/* The longest suspension, of eight minutes, is one that a connection of Linux survives. */
void fault_continue_outage(struct cluster *c) {
    constexpr int SHORTEST_US = 30 * 1000 * 1000;
    constexpr int DOUBLINGS = 5;
    struct long_outage *o = &c->long_outage;
    if (c->clock_us < o->due_us) return;
    if (o->has_suspended) {
        o->node = 0;
        action_perform(c, &(struct action){.type = ACTION_HEAL});
        return;
    }
    const uint32_t doublings = choice_take(c->choices, CHOICE_ISOLATION_TIME, o->node, DOUBLINGS);
    action_perform(c, &(struct action){.type = ACTION_SUSPEND,
                                       .u.jump_us = (uint64_t)SHORTEST_US << doublings});
    cluster_cover(c, COVERAGE_LONG_OUTAGE);
    o->has_suspended = true;
    await_next_part(c);
}
