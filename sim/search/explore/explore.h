/* explore.h - an explicit-state model checker. It enumerates every order of transitions within
 * bounds, breadth first, so the first violation has a shortest counterexample.
 *
 *     transition         the transitions that a node has enabled, and their bounds
 *     state_codec        a state as a vector of interned parts; symmetry reduction on node ids
 *     transition_cache   the memoised outcomes of transitions
 *     sleep_set          partial-order reduction
 *     successor          the successors of many states at a time
 *     state_set          the visited states, which are also the queue
 *
 * States are compared in full, so a hash collision cannot hide one. */
#ifndef EXPLORE_H
#define EXPLORE_H

#include "base/os/thread_pool.h"
#include "successor.h"

constexpr int EXPLORE_NODES_MAX = 9;

struct explore_limits {
    uint32_t depth;        /* Transitions; 0: no limit. */
    double seconds;        /* 0: no limit. */
    size_t memory;         /* Bytes; 0: no limit. */
    uint32_t hang_seconds; /* The limit for one call of a node; 0: the default. */
};

enum explore_end {
    EXPLORE_COMPLETE, /* No state within the bounds is left. */
    EXPLORE_DEPTH,    /* All states of the limited depth were reached. */
    EXPLORE_TIME,
    EXPLORE_MEMORY,
    EXPLORE_INTERRUPTED,
    EXPLORE_UNDECIDED, /* The checks cannot continue. */
    EXPLORE_VIOLATED,
    EXPLORE_DIED /* A node crashed the process, or hung. */
};

/* A batch is a range of states of one depth that are expanded together. Each of its slices is
 * expanded by one thread. */
constexpr int SLICE_STATES = 256;
constexpr int BATCH_SLICES = 32;
constexpr int BATCH_STATES = BATCH_SLICES * SLICE_STATES;
struct explore_slice { /* Aligned to prevent false sharing. */
    alignas(128) struct u32_list successors;
};
struct explore_batch {
    uint32_t first, count;                     /* States. */
    struct successor_list lists[BATCH_STATES]; /* For each state, its range in the slice. */
    struct explore_slice slices[BATCH_SLICES];
    struct u32_list candidates; /* A pointer to each successor, in the order of the states. */
    bool has_failed; /* Expanding the state after the last one has failed or was stopped. */
};

struct explorer {
    struct transition_cache cache;
    struct explore_limits limits;
    struct state_set states;
    uint32_t threads; /* To be set by the caller; 0 is 1. */
    struct thread_pool pool;
    struct explore_batch batches[3];
    /* The three stages of the pipeline: see explore.c. */
    struct explore_batch *inserting, *performing, *expanding;
    uint32_t shard_groups,
        shard_groups_done; /* The threads that deduplicate a batch, and those that have finished. */
    uint32_t depth;        /* The depth of the states that are being expanded. */
    uint32_t depth_end;    /* The states of that depth end before this one. */
    uint64_t transitions;  /* Transitions explored, including those that lead to visited states. */
    uint32_t next;         /* The first state that is not fully expanded. */
    uint32_t batched;      /* The states before this one have entered a batch. */
    struct explore_step step; /* The transition that was performed last. */
    int signal;               /* EXPLORE_DIED: the node's signal; SIGVTALRM: it hung. */
    double until;             /* The end of the time limit, as clock_seconds(). */
    bool is_stopped;          /* A batch was ended early by the time limit or an interrupt. */
    uint64_t node_calls;      /* The codec's counter at the last tick (crash_trap.h) ... */
    uint64_t stuck_ticks;     /* ... and the ticks since it changed. */
    double seconds;           /* For the caller: the time that a saved search has taken. */
    void (*progress)(void *context, const struct explorer *); /* Called often; may be nullptr. */
    void *context;
};

/* The simulator's cluster is the initial state: see state_codec_begin(). Returns false if memory
 * runs out. */
[[nodiscard]] bool explore_begin(struct explorer *x, struct simulator *simulator,
                                 const struct bounds *bounds, bool is_symmetric);
void explore_free(struct explorer *x);

/* Reserves room for that many more states, whose parts and inboxes are interned already. */
void explore_reserve(const struct state_codec *s, struct state_set *set, size_t states);
enum explore_end explore_run(struct explorer *x, const struct explore_limits *limits);
size_t explore_memory(const struct explorer *x); /* Bytes. */

/* Counts the states that differ in more than their packets in flight. This visits every state.
 * Returns 0 if memory runs out. */
uint32_t explore_count_without_packets(const struct explorer *x);

/* Writes the path from the initial state to `state`, and returns its length, which is at most
 * x->depth. Overwrites the simulator. */
uint32_t explore_path(struct explorer *x, uint32_t state, struct explore_step *steps);
/* Converts a step into a transition of the simulator's cluster. REQUIRES: that cluster has
 * performed the earlier steps, and has their packets in flight. */
struct transition explore_transition(const struct explorer *x, const struct explore_step *step);

#endif
