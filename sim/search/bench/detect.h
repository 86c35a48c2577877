/* detect.h - measures how soon a bug is detected. A row is a node and a method (detect_trial.h). It
 * gets many trials, each with different seeds, which run until a check fires or the budget is spent.
 *
 *     trial 1:  seeds from 2^32           --> the first seed that fails any check
 *               continuing at that seed   --> the first seed that fails a client check
 *     trial 2:  seeds from 2 * 2^32 ...
 *
 * Every row gets its first trial before any row gets its second, so that an interrupted benchmark
 * has results for all rows. */
#ifndef DETECT_H
#define DETECT_H

#include "detect_trial.h"

constexpr int DETECT_TRIALS_MAX = 1000;

struct detection {
    const struct detect_experiment *rows;
    uint32_t row_count;
    uint32_t trials; /* 1..DETECT_TRIALS_MAX */
    uint32_t workers;
    bool has_client;               /* Profiles continue until a client check fires. */
    uint32_t shrunk_trials;        /* The caller shrinks this many runs of each profile. */
    struct detect_sample *samples; /* Zeroed; row_count * trials * ORACLE_COUNT of them. */
    /* Called several times a second with the numbers of completed trials and of all trials. */
    void (*progress)(void *context, uint32_t done, uint32_t trials);
    void *context;
};

static inline struct detect_sample *detect_sample_at(const struct detection *d, uint32_t row,
                                                     uint32_t trial, enum detect_oracle oracle) {
    return &d->samples[(row * d->trials + trial) * ORACLE_COUNT + oracle];
}

/* Returns nullptr, or an error message. Stops early if interrupt_signal is set. */
const char *detect_run(const struct detection *detection);

/* The work that was needed to detect the bug in 50 % and in 90 % of the trials. A value is negative
 * if fewer trials detected it. */
struct detect_range {
    double median, p90;
};

/* The statistics of a row. */
struct detect_summary {
    uint32_t trials, detected;
    struct detect_range steps, seconds;
    double statements; /* The median of the shrunk runs; negative: there are none. */
    uint32_t by_check[CHECK_COUNT + 1]; /* The detections by each check. */
};
void detect_summarize(const struct detection *detection, uint32_t row, enum detect_oracle oracle,
                      struct detect_summary *out);

#endif
