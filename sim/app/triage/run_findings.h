/* run_findings.h - what `raftsim run` does with a finding. The first one of each signature is repeated,
 * saved (repetition.h), shrunk, and shown in the terminal and on GitHub. JSON and JUnit get them all. */
#ifndef RUN_FINDINGS_H
#define RUN_FINDINGS_H

#include "app/output/failure_files.h"
#include "app/output/finding_groups.h"
#include "app/output/junit.h"
#include "app/output/progress_line.h"
#include "recheck.h"
#include "repetition.h"
#include "search/campaign/known.h"

struct run_session {
    const struct common_options *options;
    struct common_options
        of_seed; /* The same with all that one seed ignores. `repetition` uses these. */
    struct verdict verdict;
    uint32_t findings;
    struct finding_groups groups;
    struct finding_table saved; /* The signatures of which a finding was saved. */
    struct time_use time_use;
    struct progress_line line;
    struct tracing tracing;
    struct repetition repetition;
    struct junit junit;
    struct recheck recheck;
};

/* The last finding of the repetition, with all that is printed of it. */
struct shown_finding {
    char origin[96], command[OUTPUT_COMMAND_MAX], with_paper[OUTPUT_COMMAND_MAX];
    struct option_values node_options;
    struct finding_context about;
    struct unsaved_run unsaved;
    char path[PATH_MAX]; /* Of the saved run; empty: there is none. */
    struct failure_files files;
};

/* Fills in the members of a watcher that handle findings, and makes the session its context. */
void run_findings_watch(struct run_session *s, struct campaign_watcher *watcher);
/* The `finding` of a campaign_watcher whose context is the session. */
void run_findings_take(void *context, const struct campaign *c, const struct finding *finding,
                       const struct finding_origin *of_worker);

/* As in struct shrink_input. */
struct shrink_effort {
    uint64_t budget;
    bool keeps_options;
};
/* Runs the seed to its verdict, and records and shrinks its finding, which becomes that of the
 * repetition. The scenario comes from this very run. Shows and saves nothing, because users would take the files of
 * an old finding for those of a new one. Returns false if the run passes, or is interrupted. Otherwise the
 * caller ends with shown_finding_free(). */
bool run_findings_examine(struct run_session *s, uint64_t seed, const struct ignored *ignored,
                          struct shrink_effort effort, struct shown_finding *out);
/* Saves the run and the scenario of an examined finding, unless they are saved already. */
void run_findings_save(struct run_session *s, struct shown_finding *shown);
/* Adds the HTML report of the saved finding of the repetition, unless it could not be shrunk. */
void run_findings_write_report(struct run_session *s, struct shown_finding *shown);
void shown_finding_free(struct shown_finding *shown);
/* Shows the finding of the repetition, and adds it to the verdict. */
void run_findings_show(struct run_session *s, const struct finding_context *about);

/* Shrinks the runs of an entry (known_policy.h). If it exceeds its rate or known_needs_shrinking(), one with another cause is
 * shown as a finding. */
void run_findings_investigate(void *context, const struct known_entry *entry, struct text *advice);
/* Does the same for the entries that need it although their rates have not objected. */
void run_findings_test_conditions(struct run_session *s);

void run_findings_print_groups(struct run_session *s);
void run_findings_free(struct run_session *s);

#endif
