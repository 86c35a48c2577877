/* partition.h - the usual shapes of a partition, as actions that cut links. */
#ifndef PARTITION_H
#define PARTITION_H

#include "cluster/world/action.h"

/* All but the last two cut both ways. */
enum partition_shape {
    PARTITION_HALVES,   /* Two sides, each node on one that is chosen. */
    PARTITION_MINORITY, /* The largest minority that starts at a chosen node. */
    PARTITION_ISOLATE,  /* One node alone. */
    PARTITION_BRIDGE,   /* Two sides that meet only in one node. */
    PARTITION_RING,     /* Each node reaches only its two neighbours. */
    PARTITION_LINK,     /* One link between two nodes. */
    PARTITION_MUTE,     /* One node hears the others, but no node hears it. */
    PARTITION_ONE_WAY,  /* One link, in one direction. */
    PARTITION_SHAPE_COUNT
};

struct partition {
    enum partition_shape shape;
    node_id first, second; /* The nodes that the shape is about. */
    node_set side;         /* Halves, bridge: one of the sides. */
};

constexpr int PARTITION_ACTIONS_MAX = NODE_MAX;

/* Writes the actions that cut the links of the shape among the nodes 1 to `node_count`, and returns
 * their number. REQUIRES: `first` and `second` are nodes. */
uint32_t partition_actions(const struct partition *p, uint32_t node_count,
                           struct action out[PARTITION_ACTIONS_MAX]);

#endif
