/* results.h - the results of this process's command, in every format that its options ask for. */
#ifndef RESULTS_H
#define RESULTS_H

#include "format.h"

/* Returns the printer for those options. */
const struct printer *results_begin(struct printing choices);

/* These end a command that has no summary. The first one ends JUnit's file with the notices of a concluded verdict, and prints
 * them. It adds one if that file cannot be written. */
void results_add_notices(struct verdict *v);
/* Does that, prints the last line, frees the verdict, and returns its code. */
enum exit_code results_end(struct verdict *v);
/* The same without a last line, for a command that has one of its own. */
enum exit_code results_end_without_counts(struct verdict *v);

/* Is called after every command. One that has failed without a verdict gets an error in JSON and JUnit, so that a CI
 * server does not show the file of an earlier run. */
void results_complete(enum exit_code code);

#endif
