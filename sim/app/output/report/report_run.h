/* report_run.h - the run that a report is about. No run is stored: each format replays it with its
 * own observer. */
#ifndef REPORT_RUN_H
#define REPORT_RUN_H

#include "reports/about.h"
#include "search/campaign/finding_table.h"
#include "search/campaign/job.h"
#include "search/triage/common_options.h"
#include "search/triage/shrink_progress.h"

struct report_run {
    struct shrink_input run;    /* The choices or the scenario. */
    const char *program, *file; /* For the replay command: both as they were typed. */
    const struct common_options
        *options;            /* Those of `raftsim report`; nullptr: a campaign writes it. */
    bool has_node, has_seed; /* The node or the seed replaces that of a scenario. */
    bool is_lenient;         /* Statements that are impossible in the current state are skipped. */
    bool may_shrink;         /* An HTML report also shows the shrunk failure. */
    bool
        has_kept_page; /* Set if nothing was written, because the HTML report at the path shows more. */
    struct harm_search search; /* That of a suspect, if there was one. */
    bool
        knows_end; /* `run.passes_warnings` is decided. Otherwise the first replay decides it, as `raftsim replay` would. */
    /* Shared with the child that replays the run. An observer finds a scenario's current
     * statement in `play.statement`. It is valid only within report_run_replay(). */
    struct job_result *result;
};

/* Replays the run in a child process, and sets the outcome in `about`. The observer is called in the
 * child, so it must write to a file or to shared memory. Returns false, after printing why, if the
 * child cannot be started.  */
[[nodiscard]] bool report_run_replay(struct report_run *r, struct observer *observer,
                                     struct report_about *about);

#endif
