/* profile_request.h - what a campaign asks of the draw of a seed. */
#ifndef PROFILE_REQUEST_H
#define PROFILE_REQUEST_H

#include "base/common/violation.h"
#include "plan.h"

/* Inputs of the fuzzer store these numbers, so a new kind comes last. */
enum profile {
    PROFILE_CALM,
    PROFILE_LOSSY,
    PROFILE_SPLIT,
    PROFILE_CRASHY,
    PROFILE_SWARM,
    PROFILE_READS,
    PROFILE_CHANGES,
    PROFILE_LOAD,
    PROFILE_INDEPENDENT,
    PROFILE_ADVERSARY,
    PROFILE_MIXED,
    PROFILE_MOVES,
    PROFILE_ROUNDS,
    PROFILE_PAIRS,
    PROFILE_WARM_UP,
    PROFILE_LATE_WARM_UP,
    PROFILE_ABSENCE,
    PROFILE_FILL,
    PROFILE_HOT_KEY,
    PROFILE_SILENCE,
    PROFILE_LONG_OUTAGE,
    PROFILE_LARGE_SNAPSHOT,
    PROFILE_REPLACEMENT,
    PROFILE_DISK_ERRORS,
    PROFILE_SLOW_LINKS,
    PROFILE_COUNT,
    PROFILE_DEFAULT = PROFILE_MIXED /* It finds all mutants: docs/evidence/benchmarks.md. */
};

/* The default range of the steps of a run. With it, a kind may choose its own length, of at most
 * PROFILE_LOAD_LENGTH times the maximum. Any other request is followed exactly. */
constexpr int PROFILE_STEPS_MIN = 250;
constexpr int PROFILE_STEPS_MAX = 2000;
constexpr int PROFILE_LOAD_LENGTH = 4;

struct profile_request {
    enum profile profile;
    uint32_t nodes_min, nodes_max; /* 1..63 */
    uint32_t steps, steps_min;     /* steps_min: a range, as for nodes; 0: it is always `steps`. */
    uint32_t log_max;              /* The limit of the implementation's log; at least 8. */
    const struct node_impl *impl;  /* nullptr: the run gets nothing that a node must declare. */
    /* The node draws random numbers itself, or has a state machine of the user. Without it one of
     * three seeds has a node seed, and with it the machine kv: it costs 9 % of a step. */
    bool has_node_seed;
    bool has_fixed_members; /* The node declares no membership changes, so it needs few spares. */

    /* The settings of the campaign decide the remaining fields. */
    bool has_tcp_faults;    /* The node has TCP, and `tcp-model` is not `simple`. */
    bool hides_logs;        /* The run is below level 2. */
    bool hides_roles;       /* It is at level 0. */
    bool lacks_warm_ups;    /* `warm-up` is set to 0. */
    bool lacks_file_errors; /* `file-errors` is set to off. */
    bool bounds_warm_ups;   /* Larger clusters get shorter warm-ups. */
};

/* The request of a campaign without options. */
#define PROFILE_REQUEST_DEFAULT                                                                    \
    {.profile = PROFILE_DEFAULT,                                                                   \
     .nodes_min = 1,                                                                               \
     .nodes_max = 5,                                                                               \
     .steps = PROFILE_STEPS_MAX,                                                                   \
     .steps_min = PROFILE_STEPS_MIN}

/* True if the request has a node, and that question of node_facts.h is true of it. */
static inline bool profile_node(const struct profile_request *request,
                                bool (*question)(const struct node_impl *)) {
    return request->impl != nullptr && question(request->impl);
}

/* The smallest of the usual cluster sizes of the request, for searches that cannot vary it by seed. */
static inline uint32_t profile_usual_nodes(const struct profile_request *request) {
    uint32_t usual = request->nodes_max < PLAN_USUAL_NODES ? request->nodes_max : PLAN_USUAL_NODES;
    return request->nodes_min > usual ? request->nodes_min : usual;
}

static inline bool has_default_steps(const struct profile_request *request) {
    return request->steps_min == PROFILE_STEPS_MIN && request->steps == PROFILE_STEPS_MAX;
}

#endif
