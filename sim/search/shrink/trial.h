/* trial.h - tries candidates in their order until one is accepted, and counts the work.
 *
 *     prepare --> [ 7 | 8 | 9 ] --> accept          in this process, oldest candidate first
 *                   |       |
 *                  run     run                      in workers (trial_workers.h), or here
 *
 * Most candidates are rejected, so idle workers already run the next ones. Once a candidate is
 * accepted, the later ones are cancelled and leave no trace: neither the result nor the counted work
 * depends on the number of workers or on their speed. */
#ifndef TRIAL_H
#define TRIAL_H

#include "trial_workers.h"

struct trial_series {
    const struct signature *wanted;
    size_t data_size;
    uint64_t events; /* Those of the best candidate so far; 0: there is none. */
    void *context;
    /* Writes a candidate to the trial's data, and may lower its `events_max` or set `skips_liveness`.
     * Returns its hash, or 0 if there is none with that index. It is called ahead of time, so it must have no other effect. */
    uint64_t (*prepare)(void *context, size_t index, struct trial *trial);
    const struct violation *(*run)(struct simulator *s, void *data);
    /* Gets a candidate that has the wanted failure. Returns true if it is the new best one. */
    bool (*accept)(void *context, const struct trial *trial);
};

enum { TRIAL_REJECTED_MAX = 1 << 15 };

/* All zeros but for the simulator means: in this process, and without a limit. */
struct trials {
    struct simulator *simulator;
    uint32_t worker_count;
    uint64_t work_max;         /* 0: none. */
    double until;              /* The deadline, as clock_seconds(); 0: none. */
    const _Atomic bool *stops; /* A flag that cancels the search; may be NULL. */
    bool has_given_up;         /* Ends all searches as those limits do, until it is cleared. */
    bool is_ending;            /* The final trials, which ignore all of that. */
    void (*progress)(void *context); /* Called after each trial; may be NULL. */
    void *context;

    uint64_t replays;
    uint64_t work; /* In estimated microseconds (node_cost.h). */

    /* Private. */
    struct trial_workers *workers;
    size_t rejected_count;
    uint64_t rejected[TRIAL_REJECTED_MAX]; /* A hash set; 0: the place is free. */
};

/* Tries the candidates from `first` to before `end`. Returns the index of the one that was accepted,
 * or `end`. */
size_t trials_search(struct trials *t, const struct trial_series *series, size_t first, size_t end);
/* Counts a replay of that many steps. */
void trials_count(struct trials *t, uint64_t steps);
/* True once the work, the deadline or the flag ends all searches. */
bool trials_are_over(const struct trials *t);
/* A rejected candidate is not run again until this is called. */
void trials_forget(struct trials *t);
/* Ends the workers. */
void trials_close(struct trials *t);

#endif
