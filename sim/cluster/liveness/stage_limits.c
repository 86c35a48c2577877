/* stage_limits.c - how far the operator can disturb a converged cluster of any correct Raft without
 * causing an election. */
#include "stage.h"

#include "cluster/world/perform.h"
#include "liveness.h"

/* Clock drift may lengthen a heartbeat interval by an eighth. The rest of `needed_us` allows for
 * eight packets and syncs in a row, which is more than a transfer, a membership change or a burst
 * takes. */
uint64_t stage_slack_us(const struct cluster *c, uint32_t heartbeats) {
    const struct cluster_config *config = &c->config;
    uint64_t needed_us = (uint64_t)heartbeats * config->heartbeat_us * 9 / 8 +
                         8 * ((uint64_t)config->latency_us_min + config->sync_us_min);
    return config->election_us_min > needed_us ? config->election_us_min - needed_us : 0;
}

bool stage_has_sticky_leader(const struct cluster *c) {
    return liveness_all_have_option(c, HOST_PRE_VOTE, c->config.pre_vote) &&
           liveness_all_have_option(c, HOST_CHECK_QUORUM, c->config.check_quorum);
}

bool stage_hears_outside(const struct cluster *c, node_set nodes) {
    FOR_EACH_NODE (id, nodes)
        FOR_EACH_NODE (other, cluster_ids(c) & ~c->live_quorum & ~c->gone)
            if (!network_is_cut(&c->network, other, id)) return true;
    return false;
}

/* A follower is needed if the others are no quorum without it. It is also needed if it has a link
 * to a node outside the live quorum, because it refuses that node's pre-votes only while it hears
 * from its leader. */
node_id stage_find_dispensable(const struct cluster *c, node_id wanted) {
    struct node_members m = cluster_members(c, c->goal.leader);
    node_set dispensable = 0, electors = c->live_quorum & cluster_electors(c);
    FOR_EACH_NODE (id, c->live_quorum & node_members_all(&m) & ~node_bit(c->goal.leader))
        if (cluster_is_working_quorum(c, &m, electors & ~node_bit(id)) &&
            !stage_hears_outside(c, node_bit(id)))
            dispensable |= node_bit(id);
    if (dispensable == 0) return 0;
    return node_set_has(dispensable, wanted) ? wanted : node_set_first(dispensable);
}

void stage_slow_disk(struct cluster *c, node_id id, uint64_t delay_us) {
    struct action hang = {.type = ACTION_HANG, .node = id, .u.until_us = c->clock_us + delay_us};
    action_perform(c, &hang);
}
