/* workload.h - what the clients ask of a cluster. client.c decides when they do.
 *
 * A workload has no method for its check, because the cluster never calls the checks. Its replies are facts
 * of their own types, which sim/check/rules/dispatch.c gives to its checker in sim/check/clients. */
#ifndef WORKLOAD_H
#define WORKLOAD_H

#include "base/common/text.h"
#include "cluster/world/cluster.h"

struct workload {
    /* Lets the client send a request, unless it has none. Returns true if its next one follows at once. */
    bool (*next_request)(struct cluster *c, uint32_t client, bool may_ask);
    /* Sends a write (ACTION_PROPOSE) or a read of client 0 to the node. If that is 0, it only uses up a number. */
    void (*send)(struct cluster *c, enum action_type type, node_id id);
    /* Gives the replies of the last step to the clients. */
    void (*hear)(struct cluster *c);
    void (*begin_final_requests)(struct cluster *c);
    /* True if the client has had the successes that the liveness phase asks for. */
    bool (*is_done)(const struct cluster *c, uint32_t client);
    /* Adds a line for each client that is not done. */
    void (*describe_wait)(const struct cluster *c, struct text *t);
    bool shows_progress; /* The nodes apply its writes visibly, which tells how far each one is. */
};

extern const struct workload command_workload, key_value_workload;

/* Only the first client exists unless the nodes have sessions. */
static inline uint32_t client_last(const struct cluster *c) {
    return node_has(c->impl, HOST_SESSIONS) ? c->config.clients : 0;
}

#endif
