/* single_run.h - one run in a child process, so that a node that crashes or hangs yields a finding.
 * A record of the choices survives the child if it is in shared memory. */
#ifndef SINGLE_RUN_H
#define SINGLE_RUN_H

#include "campaign_parameters.h"
#include "finding.h"
#include "run/seed/trace.h"

struct single_run {
    const struct node_impl *impl;
    struct cluster_config config;
    struct choices choices;
    check_set enabled; /* Checks. */
    uint32_t hang_seconds;
    bool is_quiet; /* Discards the output of nodes, because an earlier run has printed it. */
    const struct campaign *campaign; /* The child first runs its seeds `after`; may be NULL. */
    struct description *description; /* As in struct simulator; may be NULL. */
    const struct trace *trace;       /* Observes the run; may be NULL. */
    /* Observes the run too; may be NULL. It is called in the child, so its results must reach the
     * caller through shared memory or a file. */
    struct observer *observer;
    /* Called there when the run has ended without a crash; may be NULL. */
    void (*conclude)(struct observer *observer, const struct cluster *c,
                     const struct run_result *result);
    struct replica_states *machines; /* Receives their final states; in shared memory, or NULL. */
};

/* Returns a quiet run of the campaign's seed, with its hang limit and its seeds `after`. `record`
 * may be NULL. */
struct single_run single_run_of_seed(const struct campaign *c, uint64_t seed,
                                     struct choice_list *record);

/* Returns false if the run could not be started (see os_error), or after Ctrl-C. */
bool single_run_execute(const struct single_run *run, struct finding *out, bool *has_finding);
/* The same in this process, for a debugger: a node that crashes takes the caller with it. */
bool single_run_execute_unforked(const struct single_run *run, struct finding *out,
                                 bool *has_finding);

#endif
