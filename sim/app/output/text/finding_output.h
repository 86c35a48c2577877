/* finding_output.h - prints a finding for a terminal. */
#ifndef FINDING_OUTPUT_H
#define FINDING_OUTPUT_H

#include "app/output/finding_advice.h"
#include "search/triage/finding.h"
#include "search/triage/finding_known.h"
#include "search/triage/outcome_text.h"

void finding_print(const struct finding *f);

/* These are the parts that a failed test has too. */
struct advice_context finding_advice_of(const struct finding *f, const char *signature);
void finding_print_details(const struct finding *f, const char *indent);
void finding_print_nondeterminism(const struct finding *f);
/* Returns a copy of the scenario, to be freed, in which a comment replaces the middle of a long one. */
char *finding_abridge(const char *scenario);
/* The same without the blank lines, and those that repeat the finding or are about the original run. */
char *finding_actions(const char *scenario);
/* Prints the abridged scenario on stdout. nullptr prints nothing. */
void finding_print_scenario(const char *scenario);
/* Prints both texts on stdout, after `indent`. */
void finding_print_known(const char *indent, const struct finding_known *known);

/* Prints the lines of a panic's backtrace on stdout, if it has any. A long one is abridged, unless
 * `is_verbose`. */
void finding_print_backtrace(const char *backtrace, bool is_verbose);

#endif
