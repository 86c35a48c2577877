/* scenario_report.h - prints the results of scenarios on stdout, as text or JSON. */
#ifndef SCENARIO_REPORT_H
#define SCENARIO_REPORT_H

#include "search/triage/scenario_outcome.h"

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
