/* scenario_replay.h - raftsim replay for scenarios, from the files to the verdict. */
#ifndef SCENARIO_REPLAY_H
#define SCENARIO_REPLAY_H

#include "search/campaign/verdict.h"
#include "search/triage/finding.h"

struct scenario_options {
    char **paths; /* Files and directories. */
    size_t path_count;
    enum job_verdict verdict; /* --expect */
    enum check_id check;      /* --expect CHECK */
    /* Reads the options that a kept test records, as in struct merge_input. */
    bool (*read_options)(char *options, struct campaign *campaign);
};

/* Each file reaches the printer as a test, and the concluded verdict as a summary. */
void scenario_replay_run(const struct common_options *o, const struct scenario_options *own,
                         struct verdict *v);

#endif
