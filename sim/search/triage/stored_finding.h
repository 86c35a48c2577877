/* stored_finding.h - replays the scenario of an earlier finding, for --known, --recheck and `fuzz`.
 *
 * Expectations are ignored and impossible actions are skipped, so only a check or a crash fails it. The
 * node that the scenario names is ignored too, because a data file must not load a library. */
#ifndef STORED_FINDING_H
#define STORED_FINDING_H

#include "finding.h"
#include "search/campaign/known.h"
#include "search/campaign/verdict.h"
#include "tracing.h"

struct stored_finding {
    struct scenario *scenario; /* Gets a line `ignore` for each harmless finding that is passed. */
    const struct node_impl *impl;
    const struct known_list *known;
    bool trusts_entry; /* A stall that `entry` accepts is only screened (run.h). */
    /* These may be nullptr. */
    const struct known_entry *entry; /* Its findings end the replay, even if they are harmless. */
    struct ignored *ignored;         /* Also gets the harmless findings. */
    struct tracing *tracing;         /* Keeps the last actions of the last run. */

    /* The results. */
    bool has_failed;
    bool is_ruled_out; /* The node now rules out one of its faults, so the outcome means nothing. */
    struct outcome outcome;
    const struct job_result *result; /* Borrowed until the next replay. */
};

/* Obeys --check and --hang-after. Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool stored_finding_replay(struct stored_finding *f, const struct common_options *o);
/* Saves the scenario, which has just failed, as DIRECTORY/STEM.scn, shrinks it there, adds its finding to the verdict, and
 * shows that. */
void stored_finding_report(const struct stored_finding *f, const struct common_options *o,
                           const char *stem, const char *origin,
                           const struct finding_printer *printer, struct verdict *v);
/* Adds the command that replays the file in the same way: on that node or, if it is nullptr, on the one
 * that the file names. */
void stored_finding_add_command(const struct common_options *o, const char *path,
                                const struct node_impl *impl, struct text *out);

#endif
