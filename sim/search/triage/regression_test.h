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
#include "reliability.h"

struct test_trial {
    bool is_kept;
    struct node_name name; /* The node that the finding has named. */
    char paths
        [NODE_NAME_SIZE]; /* The line `node`, if the test keeps one with paths; otherwise empty. */
    const struct node_impl *impl; /* nullptr: the test was not tried. */
    struct job_result result;
    const char *need; /* Why a replay will skip the test; nullptr: it will not. */
    char signature[OUTCOME_SIGNATURE_MAX]; /* Empty unless a check has failed, or a node crashed. */
    struct reliability reliability;        /* It has no trials if it was not measured. */
};

/* `source` is the scenario or the saved run of the finding, and `path` the test. */
enum exit_code regression_test_keep(const struct common_options *o, const char *source,
                                    const char *path, struct test_trial *out);

#endif
