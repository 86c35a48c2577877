/* player_settle.h - the order in which a cluster in mode manual does all that waits. */
#ifndef PLAYER_SETTLE_H
#define PLAYER_SETTLE_H

#include "player.h"

/* Packets between these nodes arrive, and the writes of the targets become durable. */
struct settling {
    node_set sources, targets;
    const struct statement *until; /* It ends once this condition holds; may be nullptr. */
    uint64_t order;                /* Packets up to this one (network.h) stay in flight. */
    /* So do those for which this is true; may be nullptr. */
    bool (*withholds)(const void *context, const struct packet *packet);
    const void *context;
};

/* Writes the next action. Returns false if nothing waits, or if the condition holds. */
[[nodiscard]] bool player_next_settling(struct player *p, const struct settling *g,
                                        struct action *out);
/* Performs all those actions for the packets to these nodes. Returns nullptr, or why they never end. */
const char *player_settle(struct player *p, node_set nodes, const struct statement *until);

/* The most timers that one `tick` fires. A call may time out only after dozens of heartbeats. */
constexpr int PLAYER_TICKS_MAX = 200;

#endif
