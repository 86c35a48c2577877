/* profile.h - a profile draws the configuration of a run and the probabilities of its faults from a
 * seed. It computes with integers only, so that a seed is the same run on every machine. */
#ifndef PROFILE_H
#define PROFILE_H

#include "base/common/choice.h"
#include "base/common/config.h"
#include "plan.h"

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
    PROFILE_MIXED, /* The last one: its runs are those of the others. */
    PROFILE_COUNT,
    PROFILE_DEFAULT = PROFILE_MIXED /* It finds all mutants: docs/evidence/benchmarks.md. */
};

struct profile_info {
    const char *name, *help;
};
extern const struct profile_info profile_table[PROFILE_COUNT];

bool profile_find(const char *name, enum profile *out);

/* The default range of the steps of a run. Within that range, the seeds of the profile `load` that
 * fill the log run PROFILE_LOAD_LENGTH times as long, and one seed in PROFILE_WARM_UP_EVERY has a
 * warm-up, in turn before and after its faults. Any other request is followed exactly. */
enum { PROFILE_STEPS_MIN = 250, PROFILE_STEPS_MAX = 2000, PROFILE_LOAD_LENGTH = 4 };
/* The period is prime, so that long runs are spread evenly over profiles and shards. */
enum { PROFILE_WARM_UP_EVERY = 199, PROFILE_WARM_UP_FIRST = 150 };
/* With the same period, these seeds end with a shorter warm-up that one follower misses. */
enum { PROFILE_ABSENCE_FIRST = 50 };
/* Within that range, one seed in so many has a snapshot of megabytes. This period is prime, too. */
enum { PROFILE_LARGE_SNAPSHOT_EVERY = 1999, PROFILE_LARGE_SNAPSHOT_FIRST = 900 };

/* One in so many runs has a state machine that nobody has asked for: see `has_node_seed`. */
enum { PROFILE_MACHINE_EVERY = 3 };

struct profile_request {
    enum profile profile;
    uint32_t nodes_min, nodes_max; /* 1..63 */
    uint32_t steps, steps_min;     /* steps_min: a range, as for nodes; 0: it is always `steps`. */
    uint32_t log_max;              /* The limit of the implementation's log; at least 8. */
    /* The node draws random numbers itself, or has a state machine of the user. Without it one of
     * three seeds has a node seed, and with it the machine kv: it costs 9 % of a step. */
    bool has_node_seed;
    bool has_fixed_members; /* The node declares no membership changes, so it needs few spares. */
    bool may_lack_clients;  /* The node is one of host.h that reports its role. */
    bool has_slow_installs; /* It is one of host.h with snapshots, so `install-time` blocks it. */
    bool lacks_warm_ups;    /* The seeds that would have one are like all others. */
    bool hides_logs; /* It is below level 2, so other profiles get the seeds of the adversary. */
    bool has_slow_reads; /* It declares HOST_SLOW_READS. */
};

/* The smallest of the usual cluster sizes of the request, for searches that cannot vary it by seed. */
static inline uint32_t profile_usual_nodes(const struct profile_request *request) {
    uint32_t usual = request->nodes_max < PLAN_USUAL_NODES ? request->nodes_max : PLAN_USUAL_NODES;
    return request->nodes_min > usual ? request->nodes_min : usual;
}

/* The profile that a seed has, which differs from the one asked for only in PROFILE_MIXED. */
enum profile profile_of(enum profile asked, uint64_t seed);
/* Draws the plan that a seed stands for. REQUIRES: nodes_min <= nodes_max. */
void profile_plan(const struct profile_request *request, uint64_t seed, struct plan *plan);
/* Computes the configuration, which is valid (config.h), and the probabilities of a plan. The plan's
 * profile and length take the place of those in the request. */
void profile_expand(const struct profile_request *request, const struct plan *plan,
                    struct cluster_config *config, struct choice_probabilities *probabilities);
/* profile_plan(), then profile_expand(). */
void profile_draw(const struct profile_request *request, uint64_t seed,
                  struct cluster_config *config, struct choice_probabilities *probabilities);

/* The probabilities that the rows of choice_table give to a profile, without their ranges. */
void profile_fixed(enum profile profile, struct choice_probabilities *probabilities);
/* Probabilities without faults: latencies, timeouts and the like vary. */
void profile_uniform(struct choice_probabilities *probabilities);

/* The request of a campaign without options. */
#define PROFILE_REQUEST_DEFAULT                                                                    \
    {.profile = PROFILE_DEFAULT,                                                                   \
     .nodes_min = 1,                                                                               \
     .nodes_max = 5,                                                                               \
     .steps = PROFILE_STEPS_MAX,                                                                   \
     .steps_min = PROFILE_STEPS_MIN}

#endif
