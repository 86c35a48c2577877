/* results.h - the results of this process's command, in every format that its options ask for. */
#ifndef RESULTS_H
#define RESULTS_H

#include "junit.h"

/* Returns the cases for the file of --junit, or NULL without that option. */
struct junit *results_junit(void);
/* `suite` is as in struct junit. */
void results_begin(const struct common_options *o, const char *suite);

/* These show the findings of seeds, and those of the fuzzer. */
extern const struct finding_printer results_of_seeds, results_of_fuzzer;

#endif
