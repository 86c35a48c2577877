/* proposal.h - finds the strongest declaration that a node passes, among the flags that need no code.
 *
 * The first trial is that of the node without any such capability. A library may have bugs whatever it
 * declares, so a later trial passes if it adds no failure to those. A capability only adds faults or
 * checks, and is proposed if it passes. A requirement or a variation takes some away, and could hide a
 * bug. It is therefore only suggested, together with a failure that disappears with it. */
#ifndef PROPOSAL_H
#define PROPOSAL_H

#include "flag_trial.h"

enum flag_answer {
    FLAG_PASSES,
    FLAG_FAILS,
    FLAG_FAILS_WITH_OTHERS, /* It passes alone. */
    FLAG_UNEXERCISED,       /* No run has met the fault or the request that it is about. */
    FLAG_HIDES
};

struct flag_result {
    const struct host_flag *flag;
    enum flag_answer answer;
    /* The failure that the flag adds or hides: a signature that `runs` of `seeds` runs have, or the
     * description of a conformance test if `seeds` is 0. */
    char failure[FINDING_SIGNATURE_MAX];
    uint64_t runs, seeds;
};

enum { PROPOSAL_RESULTS_MAX = 32 };

struct proposal {
    struct flag_trial first;
    bool is_untested; /* Most runs of the first trial ended early, so no capability was tried. */
    struct host_flag_set flags; /* All that the node should declare. */
    uint32_t count;
    struct flag_result results[PROPOSAL_RESULTS_MAX]; /* The capabilities come first. */
};

/* Returns all capabilities that need no code. */
uint32_t proposal_capabilities(void);

/* The node must be one of host.h. Returns false after Ctrl-C, or with os_error set. In either case the
 * caller frees `out->first`. */
bool proposal_find(const struct trial_setup *setup, struct proposal *out);

#endif
