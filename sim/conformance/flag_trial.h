/* flag_trial.h - tests a node as if it declared other flags, with the conformance tests and with seeds. */
#ifndef FLAG_TRIAL_H
#define FLAG_TRIAL_H

#include "campaign.h"
#include "finding_table.h"
#include "host_flags.h"

/* What all trials of a node have in common. */
struct trial_setup {
    /* The node as it is declared, the seeds and the workers. A signature of a known finding is no
     * failure, whatever the conditions of its entry. */
    const struct campaign *campaign;
    uint32_t observe; /* As in struct subject. */
    /* Is called several times a second, with the seeds that the present trial has run. */
    void (*progress)(void *context, uint64_t runs);
    void *context;
};

/* A trial that has yet to begin has only its first two members. */
struct flag_trial {
    const struct trial_setup *setup;
    struct host_flag_set flags; /* host.h allows them for the node. */
    struct tally tally;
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
