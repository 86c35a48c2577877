/* scenario_replay.h - raftsim replay for scenarios, from the files to the verdict. */
#ifndef SCENARIO_REPLAY_H
#define SCENARIO_REPLAY_H

#include "search/triage/finding.h"
#include "search/triage/scenario_outcome.h"

struct scenario_options {
    char **paths; /* Files and directories. */
    size_t path_count;
    enum job_verdict verdict; /* --expect */
    enum check_id check;      /* --expect CHECK */
};

/* Each file gets one of these calls, after the verdict has counted it. */
struct scenario_printer {
    void (*unreadable)(const struct common_options *, const char *path, const char *errors);
    void (*skipped)(const struct common_options *, const char *path, const struct node_impl *,
                    const char *missing);
    void (*finished)(const struct common_options *, const struct scenario_report *,
                     const struct verdict *);
    const struct finding_printer *findings; /* For the campaign of the kept tests. */
};

/* Concludes the verdict, and counts the runs. Returns false if the command line is wrong, which the verdict then says. */
[[nodiscard]] bool scenario_replay_run(const struct common_options *o,
                                       const struct scenario_options *own,
                                       const struct scenario_printer *printer, struct verdict *v,
                                       uint64_t *runs);

#endif
