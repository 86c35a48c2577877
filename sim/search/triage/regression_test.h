/* regression_test.h - saves a finding as a regression test.
 *
 * The scenario of a finding expects its failure, so it passes while the bug exists. The kept file ends
 * with `expect no violation` instead. A scenario with other expectations already describes a correct
 * node, and keeps them. A saved run is shrunk first.
 *
 * The line `kept` records the signature, the version, and the seeds that make the test reliable
 * (reliability.h). The file is saved even if it passes, because the bug may be fixed already. */
#ifndef REGRESSION_TEST_H
#define REGRESSION_TEST_H

#include "common_options.h"

/* `source` is the scenario or the saved run of the finding, and `path` the test. */
enum exit_code regression_test_keep(const struct common_options *o, const char *source,
                                    const char *path);

#endif
