/* stored_scenario.h - replays the scenario of an earlier finding, for --known, --recheck and `fuzz`.
 *
 * Expectations are ignored and impossible actions are skipped, so only a check or a crash fails it. The
 * node that the scenario names is ignored too, because a data file must not load a library. */
#ifndef STORED_SCENARIO_H
#define STORED_SCENARIO_H

#include "finding.h"
#include "search/campaign/known.h"
#include "search/campaign/verdict.h"
#include "tracing.h"

/* Returns the job, which obeys --check, --ignore, --hang-after and --known. */
struct job stored_scenario_job(const struct common_options *o, const struct scenario *s,
                               const struct node_impl *impl);

/* Adds the command that replays the file in the same way: on that node or, if it is nullptr, on the one
 * that the file names. */
void stored_scenario_add_command(const struct common_options *o, const char *path,
                                 const struct node_impl *impl, struct text *out);

#endif
