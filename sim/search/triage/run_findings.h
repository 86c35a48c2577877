/* run_findings.h - what a campaign does with a failed run. The first one of each signature is repeated,
 * saved (repetition.h), shrunk, and shown. All of them reach the verdict. */
#ifndef RUN_FINDINGS_H
#define RUN_FINDINGS_H

#include "base/os/terminal/progress_line.h"
#include "recheck.h"
#include "repetition.h"
#include "search/campaign/known.h"

struct run_findings {
    const struct common_options *options;
    const struct finding_printer *printer;
    struct verdict *verdict;
    /* The options with all that one seed ignores. `repetition` uses these. */
    struct common_options of_seed;
    uint32_t count;
    struct finding_table groups;
    struct finding_table saved; /* The signatures of which a finding was saved. */
    struct time_use time_use;
    struct progress_line line;
    struct tracing tracing;
    struct repetition repetition;
    struct recheck recheck;
};

/* Borrows all arguments. The caller ends with run_findings_free(). */
void run_findings_begin(struct run_findings *s, const struct common_options *o,
                        const struct finding_printer *printer, struct verdict *verdict);
void run_findings_free(struct run_findings *s);

/* The `failed` of a campaign_watcher whose context is a struct run_findings. */
void run_findings_take(void *context, const struct campaign *c, const struct outcome *outcome,
                       const struct outcome_origin *of_worker);

/* As in struct shrink_input. */
struct shrink_effort {
    uint64_t budget;
    bool keeps_options;
};
/* Runs the seed to its end, and records and shrinks its finding. The scenario comes from this very run. Shows and saves
 * nothing, because users would take the files of an old finding for those of a new one. Returns false if the run passes,
 * or is interrupted. Otherwise the caller frees the finding. */
[[nodiscard]] bool run_findings_examine(struct run_findings *s, uint64_t seed,
                                        const struct ignored *ignored, struct shrink_effort effort,
                                        struct finding *out);
/* If an examined finding is an early warning, this looks for its harm, and shrinks it again. */
void run_findings_seek_harm(struct run_findings *s, struct finding *f, bool keeps_options);
/* Saves the run and the scenario of an examined finding, unless they are saved already. */
void run_findings_save(struct run_findings *s, struct finding *f);
/* Adds the HTML report of a saved finding, unless it was not shrunk. */
void run_findings_write_report(struct run_findings *s, struct finding *f);
/* Adds the finding to the verdict, and shows it. */
void run_findings_show(struct run_findings *s, const struct finding *f);

/* Shrinks the runs of an entry (known_policy.h). If it exceeds its rate or known_needs_shrinking(), one with another cause is
 * shown as a finding. */
void run_findings_investigate(void *context, const struct known_entry *entry, struct text *advice);
/* Does the same for the entries that need it although their rates have not objected. */
void run_findings_test_conditions(struct run_findings *s);

#endif
