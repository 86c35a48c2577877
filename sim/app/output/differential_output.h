/* differential_output.h - the result of a campaign with --base, for people. `run` and `merge` share it. */
#ifndef DIFFERENTIAL_OUTPUT_H
#define DIFFERENTIAL_OUTPUT_H

#include <stdio.h>

#include "search/campaign/verdict.h"
#include "search/compare/differential.h"

/* Prints a table of the new signatures, or one for each status, with the number of seeds in each build.
 * The counts follow. */
void differential_print(FILE *out, const struct differential *d, bool lists_all);

/* Adds an error for each new signature that no finding has shown, and a notice for each suspicious one
 * and each worse benchmark. */
void differential_add_notices(const struct differential *d, bool warnings_are_errors,
                              struct verdict *v);

/* Returns the heading of the table that lists the row, such as "new" or "not examined". */
const char *differential_status_text(const struct differential *d, const struct compared *row);

#endif
