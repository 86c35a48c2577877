/* proposal.h - finds the strongest declaration that a node passes, among the flags that need no code.
 *
 * One trial has all such capabilities. If it fails, a bisection finds the one to leave out, and the
 * trial starts again. A library may have bugs whatever it declares. Once a failure needs no capability,
 * the node is therefore measured without any, and a later trial passes if it adds no failure to those.
 *
 * A requirement or a variation takes faults or checks away, and could hide a bug. It is therefore only
 * suggested, and only if a failure disappears with it and more seeds pass. */
#ifndef PROPOSAL_H
#define PROPOSAL_H

#include "flag_trial.h"

enum flag_answer {
    FLAG_PASSES,
    FLAG_FAILS,
    FLAG_UNEXERCISED, /* Too few runs have met the fault or the request that it is about. */
    FLAG_HIDES
};

struct flag_result {
    const struct host_flag *flag;
    enum flag_answer answer;
    /* The failure that the flag adds or hides: a signature that `runs` of `seeds` runs have, or the
     * description of a conformance test if `seeds` is 0. */
    char failure[OUTCOME_SIGNATURE_MAX];
    uint64_t runs, seeds;
};

constexpr int PROPOSAL_RESULTS_MAX = 32;

struct proposal {
    struct flag_trial
        bare; /* Without the capabilities. It is empty if the search did not need it. */
    struct finding_table erratic; /* The failures that a second run did not repeat. */
    bool is_untested; /* Most runs of the bare trial ended early, so no capability is proposed. */
    struct host_flag_set flags; /* All that the node should declare. */
    uint32_t count;
    struct flag_result results[PROPOSAL_RESULTS_MAX]; /* The capabilities come first. */
};

/* Returns all capabilities that need no code. */
uint32_t proposal_capabilities(void);

/* The node must be one of host.h. Returns false after Ctrl-C, or with os_error set. In either case the
 * caller frees the proposal. */
[[nodiscard]] bool proposal_find(const struct trial_setup *setup, struct proposal *out);
void proposal_free(struct proposal *p);

#endif
