/* hosted_state.h - the state of the driver of host.h.
 *
 *     hosted.c         gives an event to the instance (sim/node/host), which records the node's calls
 *     hosted_calls.c   carries them out, in one step for each blocking sync
 *     hosted_view.c    shows the node's status with the last of these steps
 *     hosted_stalls.c  stalls its tasks at rare places
 *     hosted_disk.c    crashes, errors and corruption of its files */
#ifndef HOSTED_STATE_H
#define HOSTED_STATE_H

#include "base/common/stall_place.h"
#include "cluster/world/cluster.h"
#include "node/host/instance.h"

/* Each incarnation begins with all fields at 0. */
struct hosted_node {
    bool wants_exit;          /* It stops at the end of its event. */
    bool may_exit;            /* The node had a permitted reason when it asked to exit. */
    bool is_new;              /* It has started on an empty disk. */
    uint32_t crash_call;      /* It crashes before this file call from now on, from 1; 0: no. */
    bool crashes_in_recovery; /* That crash is cancelled when its recovery ends. */
    bool has_had_timer, has_had_file_error;
    uint64_t timer_due_us;  /* The timer in the queue, on its own clock; UINT64_MAX: none. */
    uint64_t install_index; /* The snapshot of its last slow restore. */
    uint32_t install_count; /* The different ones in the liveness phase. */
    uint64_t install_order; /* network_newest() at the start of its last slow restore; 0: none. */
};

/* A request of a client, and the nodes that have received it (replies.h). */
struct request_record {
    uint64_t operation;
    node_set nodes;
};
constexpr int HOSTED_REQUESTS_MAX = 1024;

/* An entry of a hash table. A whole server reaches a few thousand places. */
struct place_count {
    uint32_t place, visits;
};
constexpr int HOSTED_PLACES_MAX = 16384;

struct hosted {
    struct hosted_node nodes[NODE_MAX + 1];
    uint64_t writes_max[NODE_MAX + 1]; /* The most writes of each node in one event of this run. */
    node_set corrupted;                /* A node may notice that in any later incarnation. */
    struct request_record requests[HOSTED_REQUESTS_MAX];
    struct place_count places[HOSTED_PLACES_MAX];
    char stall_place[STALL_PLACE_SIZE]; /* That of action.stall in the cluster. */
};

extern const struct disk_driver hosted_disk_driver;

static inline struct hosted *hosted_state(const struct cluster *c) { return c->driver_state; }

static inline struct hosted_node *hosted_node(const struct cluster *c, node_id id) {
    return &hosted_state(c)->nodes[id];
}

/* The instance with the id 0 runs the probes. */
static inline struct instance *hosted_instance(const struct cluster *c, node_id id) {
    return *(struct instance *const *)cluster_node(c, id);
}

#endif
