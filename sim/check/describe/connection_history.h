/* connection_history.h - the TCP connections between executables that keep closing in the liveness phase. It follows the
 * segments that arrive, so it sees only links that work. */
#ifndef CONNECTION_HISTORY_H
#define CONNECTION_HISTORY_H

#include "cluster/world/cluster.h"

constexpr int CONNECTIONS_KEPT = 64;
constexpr int CLOSING_ROUTES_MAX = 32;

/* All zeros is the state before the first action. */
struct connection_history {
    uint64_t opened_count;
    struct past_connection {
        uint64_t token; /* That of the end that has dialled; 0: the connection is closed. */
        node_id dialler, listener;
        uint32_t port;
        bool is_accepted, has_reply; /* This has reached the dialler. */
    } connections[CONNECTIONS_KEPT]; /* A ring. */
    uint64_t liveness_us;            /* When that phase has begun. */
    uint32_t route_count;
    struct closing_route {
        node_id dialler, listener, closer;
        uint32_t port;
        uint64_t count, unanswered;
        uint64_t first_step, last_us;
    } routes[CLOSING_ROUTES_MAX];
};

void connection_history_add(struct connection_history *h, const struct cluster *c,
                            const struct performed *p);
/* Adds those within the live quorum to the evidence of a stall. */
void connection_history_cite(const struct connection_history *h, const struct cluster *c,
                             struct violation *v);

#endif
