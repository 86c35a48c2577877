/* scenario_report.h - prints the results of scenarios on stdout, as text or JSON. */
#ifndef SCENARIO_REPORT_H
#define SCENARIO_REPORT_H

#include "base/common/text.h"
#include "nondeterminism.h"
#include "output.h"
#include "search/campaign/scenario_batch.h"
#include "search/campaign/verdict.h"

/* The result of one scenario. All pointers are borrowed. */
struct scenario_report {
    const char *path;
    const struct job *job;
    const struct batch_result *result;
    const struct verdict *verdict; /* It has the claims of a pass; may be NULL. */
    const char *again;             /* The command that reproduces a failure; NULL: none does. */
    const struct nondeterminism *nondeterminism; /* The repetition differed; NULL: it did not. */
    const struct trace_ring *trace; /* The last actions before the failure; NULL: none. */
    const char *program;            /* The name of the program, as it was typed. */
    const char *report_command;     /* The command that writes its HTML report; NULL: none does. */
    /* The violation of a traced run, whose evidence has its packets; NULL: that of the result. */
    const struct violation *traced;
    const char *log_lines; /* As in struct description; may be NULL. */
    const char *logs;      /* The logs that explain its violation; NULL: none. */
    bool is_verbose; /* The text includes the last actions and the node states, or what has held. */
    bool names_unchecked; /* The text of a pass says what was not checked. */
};

/* Returns "held", "unmet", "impossible", "violation", "undecided", "aborted" or "hung". */
const char *scenario_outcome(const struct job_result *failure);
/* Adds one sentence that explains the failure. */
void scenario_explain(const struct scenario_report *report, struct text *out);
/* Adds the location of the failure, as "FILE:LINE:COLUMN: STATEMENT". */
void scenario_place(const struct scenario_report *report, struct text *out);
/* Writes the JSON members "signature" and "fields" for the violation, crash or hang that ended the
 * run. They are null if there was none, or if `result` is NULL. */
void scenario_put_signature(struct json_writer *w, const struct job_result *result);

void scenario_report_print(enum output_format format, const struct scenario_report *report);

/* Reports a scenario that was skipped because the node lacks `missing` (requirement.h). */
void scenario_skip_print(enum output_format format, const char *path, const char *node,
                         const char *missing);

struct scenario_totals {
    uint64_t files, failures, runs, steps;
    uint64_t unreadable, skipped; /* Files that were not run. */
    double seconds;               /* Wall-clock time. */
    bool is_interrupted;
};
void scenario_totals_print(enum output_format format, const struct scenario_totals *totals);

#endif
