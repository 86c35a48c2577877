/* idle_test.h - warns if an idle cluster keeps growing, with all members and without one. */
#ifndef IDLE_TEST_H
#define IDLE_TEST_H

#include "search/campaign/verdict.h"
#include "search/triage/common_options.h"

/* Adds the result to the verdict. Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool idle_test_run(const struct common_options *, struct verdict *);

#endif
