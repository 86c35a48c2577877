/* check_output.h - prints the tests and the totals of raftsim check-node for a terminal. */
#ifndef CHECK_OUTPUT_H
#define CHECK_OUTPUT_H

#include "search/judge/summary.h"
#include "search/triage/test.h"

void conformance_print_test(const struct test *test);
void conformance_print_totals(const struct summary *s, const struct verdict *v);
/* It follows the last line. */
void conformance_print_next(const struct summary *s, const struct verdict *v);

void known_bug_print_test(const struct test *test);
void known_bug_print_totals(const struct summary *s);

#endif
