/* scenario_session.h - raftsim replay for scenarios. */
#ifndef SCENARIO_SESSION_H
#define SCENARIO_SESSION_H

#include "search/campaign/job.h"
#include "search/triage/common_options.h"

struct scenario_options {
    char **paths; /* Files and directories. */
    size_t path_count;
    enum job_verdict verdict; /* --expect */
    enum check_id check;      /* --expect CHECK */
};

enum exit_code scenario_session_run(const struct common_options *o,
                                    const struct scenario_options *own);

#endif
