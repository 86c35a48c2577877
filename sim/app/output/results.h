/* results.h - the results of this process's command, in every format that its options ask for. */
#ifndef RESULTS_H
#define RESULTS_H

#include "junit.h"

/* Returns the cases for the file of --junit, or nullptr without that option. */
struct junit *results_junit(void);
/* `suite` is as in struct junit. */
void results_begin(const struct common_options *o, const char *suite);

/* These show the findings of seeds, and those of other runs, which JUnit names by their signatures. */
extern const struct finding_printer results_of_seeds, results_of_others;

/* Prints the record of a warning or an error. */
void results_print_notice_json(const struct notice *n);
/* Ends JUnit's file with the notices of a concluded verdict, and prints them. It adds one if that file cannot be written.
 * Only a summary and the last line may follow. */
void results_add_notices(const struct common_options *o, struct verdict *v);
void results_print_last_line(const struct common_options *o, const struct verdict *v);
/* Does both, frees the verdict, and returns its code. */
enum exit_code results_end(const struct common_options *o, struct verdict *v);
/* The same without a last line, for a command that has one of its own. */
enum exit_code results_end_without_counts(const struct common_options *o, struct verdict *v);
/* Is called after every command. One that has failed without a verdict gets an error in JSON and JUnit, so that a CI
 * server does not show the file of an earlier run. */
void results_complete(const struct common_options *o, enum exit_code code);

#endif
