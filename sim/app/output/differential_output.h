/* differential_output.h - the result of a campaign with --base, for people. `run` and `merge` share it. */
#ifndef DIFFERENTIAL_OUTPUT_H
#define DIFFERENTIAL_OUTPUT_H

#include <stdio.h>

#include "search/campaign/verdict.h"
#include "search/compare/differential.h"

/* Prints tables of the signatures that fail the job or have a warning and a scenario, or of all, with their seeds and
 * the rule that has decided. The counts follow. */
void differential_print(FILE *out, const struct differential *d, bool lists_all);

/* Returns the heading of the table that lists the row, such as "new" or "not examined". */
const char *differential_status_text(const struct compared *row);

#endif
