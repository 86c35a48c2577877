/* flag_trial.h - tests a node as if it declared other flags, with the conformance tests and with seeds. */
#ifndef FLAG_TRIAL_H
#define FLAG_TRIAL_H

#include "node/host/host_flags.h"
#include "search/campaign/campaign.h"
#include "search/campaign/finding_table.h"

/* What all trials of a node have in common. */
struct trial_setup {
    /* The node as it is declared, the seeds and the workers. A signature of a known finding is no
     * failure, whatever the conditions of its entry. */
    const struct campaign *campaign;
    uint32_t observe; /* As in struct subject. */
    /* Is called after each test and several times a second, with a line about the present trial. */
    void (*progress)(void *context, const char *text);
    void *context;
};

/* A trial that has yet to begin has only its first five members. */
struct flag_trial {
    const struct trial_setup *setup;
    struct host_flag_set flags; /* host.h allows them for the node. */
    const char *purpose;        /* For the progress line. */
    uint64_t skipped, seeds; /* It runs that many seeds of the campaign, after the skipped ones. */
    struct tally tally;
    uint64_t flawed_runs;          /* Those that were undecided, or had any of the findings. */
    struct finding_table findings; /* A run continues past each finding that it can ignore. */
    /* The failed tests, with descriptions in place of signatures, and numbers in place of seeds. */
    struct finding_table tests;
};

/* These two return false after Ctrl-C, or with os_error set. */

/* Runs the next seeds, of which there are few at first, so that a trial can end early. */
bool flag_trial_run_seeds(struct flag_trial *t);
/* Runs the conformance test with that number, or all whose result can depend on flags. */
bool flag_trial_run_tests(struct flag_trial *t, uint64_t number);
#define FLAG_TRIAL_ALL_TESTS UINT64_MAX

bool flag_trial_has_seeds_left(const struct flag_trial *t);
void flag_trial_free(struct flag_trial *t);

#endif
