/* scenario_outcome.h - the result of a scenario, and the words for its failure that all output formats share. */
#ifndef SCENARIO_OUTCOME_H
#define SCENARIO_OUTCOME_H

#include "outcome_text.h"
#include "search/campaign/scenario_batch.h"
#include "search/campaign/verdict.h"

/* The result of one scenario. All pointers are borrowed. */
struct scenario_report {
    const char *path;
    const struct job *job;
    const struct batch_result *result;
    const struct verdict *verdict; /* It has the claims of a pass; may be nullptr. */
    const char *again;             /* The command that reproduces a failure; nullptr: none does. */
    const struct nondeterminism *nondeterminism; /* The repetition differed; nullptr: it did not. */
    const struct trace_ring *trace; /* The last actions before the failure; nullptr: none. */
    const char *program;            /* The name of the program, as it was typed. */
    const char *report_command; /* The command that writes its HTML report; nullptr: none does. */
    /* The violation of a traced run, whose evidence has its packets; nullptr: that of the result. */
    const struct violation *traced;
    const char *log_lines;   /* As in struct description; may be nullptr. */
    const char *logs;        /* The logs that explain its violation; nullptr: none. */
    uint64_t campaign_seeds; /* These two are those of a kept test (kept_search.h). */
    const char *missed_case;
    bool is_verbose; /* The text includes the last actions and the node states, or what has held. */
    bool names_unchecked; /* The text of a pass says what was not checked. */
};

/* Returns "held", "unmet", "impossible", "undecided", "aborted", "hung", or violation_verdict(). */
const char *scenario_outcome(const struct job_result *failure);
/* Adds one sentence that explains the failure. */
void scenario_explain(const struct scenario_report *report, struct text *out);
/* Adds the location of the failure, as "FILE:LINE:COLUMN: STATEMENT". */
void scenario_place(const struct scenario_report *report, struct text *out);
/* Returns the statement at which the run has failed. */
const struct statement *scenario_failed_statement(const struct scenario_report *report);

#endif
