/* isolation.c - chooses what happens during a long isolation. */
#include "isolation.h"

#include "cluster/workload/client.h"
#include "cluster/world/perform.h"
#include "cluster/world/presumed_leader.h"
#include "fault.h"
#include "operator.h"

/* A leader is isolated before it is asked for the change, which it can therefore never commit. If it
 * compacts first, its log then holds only entries that it will lose. */
static void begin(struct cluster *c, node_id id, node_id leader) {
    constexpr int DOUBLINGS = 5;
    enum { LEADER_COMPACTS, ISOLATED_COMPACTS, NOBODY_COMPACTS, COMPACTION_COUNT };
    uint32_t doublings = choice_take(c->choices, CHOICE_ISOLATION_TIME, id, DOUBLINGS);
    uint32_t compaction = choice_take(c->choices, CHOICE_ISOLATION_LOGS, id, COMPACTION_COUNT);
    struct isolation *i = &c->isolation;
    i->node = id;
    i->until_us = c->clock_us + ((uint64_t)2 * c->config.election_us_max << doublings);
    i->compacts = compaction == LEADER_COMPACTS;
    i->pauses_clients = choice_take(c->choices, CHOICE_ISOLATION_PAUSE, id, 2) != 0;
    i->may_shift = choice_take(c->choices, CHOICE_ISOLATION_SHIFT, id, 2) != 0;
    cluster_cover(c, COVERAGE_LONG_ISOLATION);
    action_perform(c, &(struct action){.type = ACTION_HEAL});
    fault_isolate(c, id);
    if (compaction == ISOLATED_COMPACTS) fault_compact(c, id);
    operator_plan_change(c, leader, id);
}

static void choose_isolated_node(struct cluster *c) {
    node_id id = (node_id)choice_take(c->choices, CHOICE_ISOLATION, 0, cluster_count(c) + 1);
    node_id leader = id != 0 ? leader_presumed(c, cluster_ids(c)) : 0;
    if (leader == 0 || cluster_count(c) == 1) return;
    if (choice_take(c->choices, CHOICE_VICTIM, id, 2) != 0) id = leader;
    if (c->processes[id].is_alive) begin(c, id, leader);
}

/* Most nodes read their files only for a follower that has fallen behind, as the isolated one does. */
static void spoil_file(struct cluster *c, node_id isolated) {
    if (!fault_has_lasting_errors(c)) return;
    node_id leader = leader_presumed(c, cluster_ids(c) & ~node_bit(isolated));
    if (leader != 0 && choice_take(c->choices, CHOICE_UNREADABLE, leader, 2) != 0)
        action_perform(c, &(struct action){.type = ACTION_FAIL_FILE, .node = leader, .nth = 1});
}

/* Without commands, an election timeout takes few of the steps of a run, and a compacted log stays
 * empty. */
void isolation_tick(struct cluster *c) {
    node_id id = c->isolation.node;
    if (id == 0) {
        choose_isolated_node(c);
    } else if (c->clock_us >= c->isolation.until_us) {
        c->isolation.node = 0;
        action_perform(c, &(struct action){.type = ACTION_HEAL});
    } else {
        if ((cluster_ids(c) & ~node_bit(id) & ~c->network.cut[id]) != 0) fault_isolate(c, id);
        if (c->isolation.pauses_clients) client_pause(c, c->config.fault_us);
        spoil_file(c, id);
    }
}

/* If another outgoing voter takes the place of the isolated one, the leader may need the one that
 * returns to leave the joint configuration, and can send it only a snapshot of that configuration. */
static void shift(struct cluster *c, node_id leader) {
    struct isolation *i = &c->isolation;
    struct node_members m = cluster_members(c, leader);
    node_set leaving = m.outgoing & ~m.voters & ~node_bit(leader);
    node_set others = leaving & ~node_bit(i->node);
    if (!node_set_has(leaving, i->node) || others == 0) return;
    cluster_cover(c, COVERAGE_ISOLATION_SHIFTED);
    i->node = node_set_first(others);
    i->may_shift = false;
    action_perform(c, &(struct action){.type = ACTION_HEAL});
    fault_isolate(c, i->node);
    fault_compact(c, leader);
}

void isolation_after_step(struct cluster *c) {
    node_id id = c->record.node;
    if (c->level < LEVEL_LOG || id == c->isolation.node || !c->processes[id].is_alive) return;
    if (cluster_view(c, id)->role != NODE_LEADER) return;
    if (c->isolation.may_shift && c->has_changed) shift(c, id);
    if (c->isolation.compacts && fault_has_committed_all(c)) fault_compact(c, id);
}
