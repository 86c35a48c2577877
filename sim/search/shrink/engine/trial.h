/* trial.h - tries candidates in their order until one is accepted, and counts the work.
 *
 *     prepare --> [ 7 | 8 | 9 ] --> accept          in this process, oldest candidate first
 *                   |       |
 *                  run     run                      in workers (worker_pool.h), or here
 *
 * Most candidates are rejected, so idle workers already run the next ones. Once a candidate is
 * accepted, the later ones are cancelled and leave no trace: neither the result nor the counted work
 * depends on the number of workers or on their speed. */
#ifndef TRIAL_H
#define TRIAL_H

#include "search/campaign/worker_pool.h"
#include "signature.h"

/* Work, in estimated microseconds (node_cost.h). */
struct budget {
    uint64_t spent;
    uint64_t limit; /* 0: none. */
};

/* One run of a candidate. It is copied to a worker and back, which invalidates pointers into it. */
struct trial {
    size_t index;
    uint64_t hash;
    /* Runs the candidate, and returns its violation, which may be empty. It may be repeated. */
    const struct violation *(*run)(struct simulator *s, void *data);
    bool screens_stalls, skips_liveness; /* These are as in struct simulator. */
    bool passes_warnings;                /* The run continues past early warnings. */
    _Atomic uint64_t events_max;         /* The run is abandoned there; 0 cancels it. */

    bool has_new_worker; /* No other trial has run in its process. */
    _Atomic bool has_begun, has_ended;
    struct signature failure;
    uint64_t events, steps;     /* If a node has died, both are the steps up to then. */
    struct cluster_place place; /* The last call of a node. */
    struct passed_warnings warnings;
    max_align_t data[];
};

struct trial_series {
    const struct signature *wanted;
    struct budget *budget; /* The search adds its work, and ends at the limit. */
    size_t data_size;
    uint64_t events; /* Those of the best candidate so far; 0: there is none. */
    void *context;
    /* Writes a candidate to the trial's data, and may lower its `events_max` or set `skips_liveness`.
     * Returns its hash, or 0 if there is none with that index. It is called ahead of time, so it must have no other effect. */
    uint64_t (*prepare)(void *context, size_t index, struct trial *trial);
    const struct violation *(*run)(struct simulator *s, void *data);
    /* Gets a candidate that has the wanted failure. Returns true if it is the new best one. nullptr accepts it. */
    bool (*accept)(void *context, const struct trial *trial);
};

constexpr int TRIAL_REJECTED_MAX = 1 << 15;

/* All zeros but for the simulator means: in this process, and without a limit. */
struct trials {
    struct simulator *simulator;
    uint32_t worker_count;
    double until;              /* The deadline, as clock_seconds(); 0: none. */
    const _Atomic bool *stops; /* A flag that cancels the search; may be nullptr. */
    bool has_given_up;         /* Ends all searches as those limits do, until it is cleared. */
    bool is_ending;            /* The final trials, which ignore all limits. */
    /* Called after each trial; may be nullptr. */
    void (*progress)(void *context, struct budget budget);
    void *context;

    uint64_t replays, steps;
    /* The shortest candidate of the last search that had another violation than the wanted one. A stall does not count. */
    struct near_miss {
        struct signature failure; /* It is not found if there was none. */
        size_t index;
        uint64_t steps;
    } near_miss;

    /* Private. */
    struct worker_set workers;
    size_t rejected_count;
    uint64_t rejected[TRIAL_REJECTED_MAX]; /* A hash set; 0: the place is free. */
};

/* Tries the candidates from `first` to before `end`. Returns the index of the one that was accepted,
 * or `end`. */
size_t trials_search(struct trials *t, const struct trial_series *series, size_t first, size_t end);
/* Counts a replay of that many steps. */
void trials_count(struct trials *t, struct budget *budget, uint64_t steps);
/* True once the budget, the deadline or the flag ends a search. */
bool trials_are_over(const struct trials *t, struct budget budget);
/* A rejected candidate is not run again until this is called. */
void trials_forget(struct trials *t);
/* Ends the workers. */
void trials_close(struct trials *t);

#endif
