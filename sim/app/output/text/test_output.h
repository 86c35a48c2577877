/* test_output.h - prints the result of a scenario or of a saved run for a terminal. */
#ifndef TEST_OUTPUT_H
#define TEST_OUTPUT_H

#include "search/triage/test.h"

void scenario_print_result(const struct test *test);
void saved_run_print_result(const struct test *test);

#endif
