/* request_state.h - the requests that a hosted node has got and has not ended. Its driver writes them
 * (replies.h), the liveness phase waits for them, and the check `request-completion` reports them. */
#ifndef REQUEST_STATE_H
#define REQUEST_STATE_H

#include "raftsim/node.h"

struct open_request {
    uint64_t id;               /* As in host.h. */
    enum node_event_type type; /* NODE_PROPOSE, NODE_READ, NODE_TRANSFER or NODE_CHANGE. */
    bool is_declared;          /* The node declares that it ends every request of this type. */
    /* It is a command that the node has applied soon, as the leader of `term`. */
    bool is_applied;
    /* When the request arrived, and the node's state then. */
    uint64_t step, at_us, term;
    enum node_role role;
};

/* While the list is full, further requests are not followed, so one that is never ended stays. */
constexpr int OPEN_REQUESTS_MAX = 64;

struct open_requests {
    uint32_t start_count; /* The incarnation to which they belong. */
    uint32_t count;
    struct open_request items[OPEN_REQUESTS_MAX]; /* The oldest comes first. */
};

#endif
