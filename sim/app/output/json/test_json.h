/* test_json.h - the JSON records of tests. */
#ifndef TEST_JSON_H
#define TEST_JSON_H

#include "search/triage/test.h"

/* REQUIRES: its file was readable. */
void test_print_json(const struct test *test);

#endif
