/* partition.c - computes the links that each shape of a partition cuts. */
#include "partition.h"

#include <assert.h>

#include "base/common/node_set.h"

static node_id after(node_id id, uint32_t node_count, uint32_t steps) {
    return (node_id)((id - 1u + steps) % node_count + 1);
}

static node_set minority_from(node_id first, uint32_t node_count) {
    node_set side = 0;
    for (uint32_t i = 0; i < (node_count - 1) / 2; i++)
        side |= node_bit(after(first, node_count, i));
    return side;
}

/* Writes an action that cuts links, and returns 1; or 0 if it would cut none. */
static uint32_t cut(enum action_type type, node_set side, node_set other, struct action *out) {
    *out = (struct action){.type = type, .u.links = {.side = side, .other = other}};
    return side != 0 && other != 0;
}

/* Each node is cut off from all but its two neighbours. */
static uint32_t cut_ring(node_set all, uint32_t node_count, struct action *out) {
    uint32_t count = 0;
    for (node_id id = 1; id <= node_count; id++) {
        node_set near = node_bit(id) | node_bit(after(id, node_count, 1)) |
                        node_bit(after(id, node_count, node_count - 1));
        count += cut(ACTION_CUT, node_bit(id), all & ~near, &out[count]);
    }
    return count;
}

uint32_t partition_actions(const struct partition *p, uint32_t node_count,
                           struct action out[PARTITION_ACTIONS_MAX]) {
    assert(p->first >= 1 && p->first <= node_count && p->second >= 1 && p->second <= node_count);
    node_set all = node_set_up_to(node_count);
    node_set one = node_bit(p->first), two = node_bit(p->second) & ~one, side = p->side & all;
    switch (p->shape) {
    case PARTITION_HALVES: return cut(ACTION_PARTITION, side, all & ~side, out);
    case PARTITION_MINORITY:
        side = minority_from(p->first, node_count);
        return cut(ACTION_PARTITION, side, all & ~side, out);
    case PARTITION_ISOLATE: return cut(ACTION_PARTITION, one, all & ~one, out);
    case PARTITION_BRIDGE: return cut(ACTION_PARTITION, side & ~one, all & ~side & ~one, out);
    case PARTITION_RING: return cut_ring(all, node_count, out);
    case PARTITION_LINK: return cut(ACTION_PARTITION, one, two, out);
    case PARTITION_MUTE: return cut(ACTION_CUT, one, all & ~one, out);
    case PARTITION_ONE_WAY: return cut(ACTION_CUT, one, two, out);
    case PARTITION_SHAPE_COUNT: break;
    }
    assert(false);
    return 0;
}
