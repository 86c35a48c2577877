/* detect_trial.h - one trial: an attempt to detect the bug of a node with one method.
 *
 *     a profile   consecutive seeds in one child process, until a check fires
 *     explore     model checking with growing bounds (bound_schedule.h), the same in every trial
 *     fuzz        both fuzz targets (fuzz_trial.h)
 *
 * A trial ends when the bug is detected or its budget of CPU time is spent. */
#ifndef DETECT_TRIAL_H
#define DETECT_TRIAL_H

#include "fuzz_trial.h"
#include "node/catalog/nodes.h"
#include "search/campaign/campaign.h"
#include "search/campaign/supervisor.h"

/* The first methods are the profiles of campaigns. */
enum { METHOD_EXPLORE = PROFILE_COUNT, METHOD_FUZZ, METHOD_COUNT };
const char *method_name(uint32_t method);
bool method_find(const char *name, uint32_t *out);

struct detect_experiment {
    const struct mutant *mutant; /* The row of mutant_table that the campaign's node comes from. */
    bool is_hosted;              /* The node is that of its hosted_name. */
    uint32_t method;
    /* Supplies the node and, in `seconds`, the budget of a trial. Only profiles use seeds; `explore`
     * uses the smallest allowed number of nodes. */
    struct campaign campaign;
};

/* What counts as a detection. */
enum detect_oracle {
    ORACLE_ANY,    /* Any check, or the crash or hang of a node. */
    ORACLE_CLIENT, /* CHECK_OF_CLIENTS */
    ORACLE_COUNT
};

/* The work of a trial until the detection, or until its budget was spent. */
struct detect_sample {
    bool is_done, is_detected;
    uint64_t seed;
    uint64_t runs;       /* Runs or searches; 0 for fuzzers, which report no exact number. */
    uint64_t steps;      /* Steps of nodes; 0 for fuzzers. */
    uint64_t last_steps; /* The steps of the last run. */
    double seconds;      /* CPU time. */
    enum check_id check; /* CHECK_COUNT: the node crashed or hung. */
    uint32_t statements; /* The length of the run after the caller shrank it; 0: not shrunk. */
};

/* The memory that a trial shares with its child. */
struct detect_shared {
    struct subprocess_progress progress;
    struct cluster_place place;
    struct detect_sample sample;
};

/* A slot that runs one trial at a time. */
struct detect_trial {
    const struct detect_experiment *experiment; /* nullptr: the slot is free. */
    /* The rest is private. */
    struct detect_sample *samples; /* One for each oracle. */
    bool has_client;
    enum detect_oracle oracle;
    double seconds_before; /* The CPU time of the trial's earlier children. */
    struct detect_shared *shared;
    struct subprocess child;
    struct fuzz_trial fuzz;
};

enum detect_trial_state {
    TRIAL_RUNNING,
    TRIAL_RESTARTED, /* It continues in a new child. */
    TRIAL_DONE,
    TRIAL_FAILED /* A fuzz target exited unexpectedly; for the other methods, see os_error. */
};

/* Creates a free slot. Returns false, with os_error set, on failure. */
[[nodiscard]] bool detect_trial_new(struct detect_trial *t);
/* Also stops a running trial. */
void detect_trial_free(struct detect_trial *t);

/* Starts a trial. Its number determines its seeds, and must be unique within the experiment. With
 * has_client, a profile continues until a client check fires. Returns false, with os_error set, on
 * failure. */
[[nodiscard]] bool detect_trial_start(struct detect_trial *t,
                                      const struct detect_experiment *experiment, uint32_t number,
                                      struct detect_sample samples[ORACLE_COUNT], bool has_client);
/* Does not block. REQUIRES: the slot is not free. */
enum detect_trial_state detect_trial_poll(struct detect_trial *t);

#endif
