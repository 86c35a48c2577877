/* short_actions.h - short forms of actions and partitions for tests. */
#ifndef SHORT_ACTIONS_H
#define SHORT_ACTIONS_H

#include "cluster/faults/fault.h"
#include "cluster/world/perform.h"

static inline void cut_shape(struct network *n, enum partition_shape shape, node_id node_count,
                             node_id first, node_id second, node_set side) {
    struct action actions[PARTITION_ACTIONS_MAX];
    struct partition p = {.shape = shape, .first = first, .second = second, .side = side};
    uint32_t count = partition_actions(&p, node_count, actions);
    for (uint32_t i = 0; i < count; i++) {
        node_set one = actions[i].u.links.side, other = actions[i].u.links.other;
        network_cut(n, one, other);
        if (actions[i].type == ACTION_PARTITION) network_cut(n, other, one);
    }
}

static inline bool do_action(struct cluster *c, enum action_type type, node_id id) {
    return action_perform(c, &(struct action){.type = type, .node = id}) == ACTION_OK;
}
static inline void do_hang(struct cluster *c, node_id id, uint64_t until_us) {
    action_perform(c, &(struct action){.type = ACTION_HANG, .node = id, .u.until_us = until_us});
}

#endif
