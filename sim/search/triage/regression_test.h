/* regression_test.h - saves a finding as a regression test.
 *
 * The scenario of a finding is a kept test already (kept_test.h), and one that expects its failure becomes one. A scenario
 * with other expectations describes a correct node, and keeps them. A saved run is shrunk first.
 *
 * The test gets the seeds that make it reliable (reliability.h), and loses the path of its node. The file is saved even
 * if it passes, because the bug may be fixed already. */
#ifndef REGRESSION_TEST_H
#define REGRESSION_TEST_H

#include "common_options.h"

/* `source` is the scenario or the saved run of the finding, and `path` the test. */
enum exit_code regression_test_keep(const struct common_options *o, const char *source,
                                    const char *path);

#endif
