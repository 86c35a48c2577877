/* scenario_report.h - prints the results of scenarios on stdout, as text or JSON. */
#ifndef SCENARIO_REPORT_H
#define SCENARIO_REPORT_H

#include "search/triage/scenario_outcome.h"

/* Writes the JSON members "signature" and "fields" for the violation, crash or hang that ended the
 * run. They are null if there was none, or if `result` is nullptr. */
void scenario_put_signature(struct json_writer *w, const struct job_result *result);

void scenario_report_print(enum output_format format, const struct scenario_report *report);

/* Reports a scenario that was skipped because the node lacks `missing` (requirement.h). */
void scenario_skip_print(enum output_format format, const char *path, const char *node,
                         const char *missing);

/* Prints the last record of JSON. */
void scenario_totals_print_json(const struct verdict *v, uint64_t runs);

#endif
