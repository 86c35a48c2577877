/* trial_workers.h - runs trials in worker processes, or without workers in this process.
 *
 * A worker runs many trials, because starting a runtime or a program takes much longer than one. It
 * does not trap crashes: the death or hang of a worker is the outcome of its trial, and a new worker
 * takes its place. worker_pool.h does not fit here, because its tasks cannot be cancelled and its
 * workers end with each series. */
#ifndef TRIAL_WORKERS_H
#define TRIAL_WORKERS_H

#include "signature.h"

/* One run of a candidate, in memory that the workers share. */
struct trial {
    /* Runs the candidate, and returns its violation, which may be empty. It may be repeated. */
    const struct violation *(*run)(struct simulator *s, void *data);
    void *data;
    bool screens_stalls, skips_liveness; /* These are as in struct simulator. */
    _Atomic uint64_t events_max;         /* The run is abandoned there; 0 cancels it. */

    _Atomic bool has_begun, has_ended;
    struct signature failure;
    uint64_t events, steps;     /* If a node has died, both are the steps up to then. */
    struct cluster_place place; /* The last call of a node. */
};

struct trial_workers;

enum {
    TRIAL_WORKERS_MAX = 16, /* A search rarely rejects more candidates in a row. */
    TRIAL_SLOTS_PER_WORKER = 3,
    TRIAL_SLOTS_MAX = TRIAL_WORKERS_MAX * TRIAL_SLOTS_PER_WORKER
};

/* Creates or replaces `*w`, which may be NULL, unless its trials have room for that much data. The
 * workers run the implementation and the checks of `s`. */
void trial_workers_reserve(struct trial_workers **w, struct simulator *s, uint32_t count,
                           size_t data_size);
/* Also accepts NULL. */
void trial_workers_free(struct trial_workers *w);

/* Returns a trial that could start now, or NULL. */
struct trial *trial_workers_vacancy(struct trial_workers *w);
/* Starts that trial. `wanted` is borrowed until the trial is released. */
void trial_workers_start(struct trial_workers *w, struct trial *t, const struct signature *wanted);
/* Blocks until a worker has finished, or for a fraction of a second. */
void trial_workers_wait(struct trial_workers *w);
bool trial_workers_is_done(const struct trial_workers *w, const struct trial *t);
/* Gives the trial back, and cancels it if it still runs. */
void trial_workers_release(struct trial_workers *w, struct trial *t);

#endif
