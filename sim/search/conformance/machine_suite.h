/* machine_suite.h - conformance tests for a state machine, without a cluster. Each test runs in a
 * child process, because the machine may crash or hang. */
#ifndef MACHINE_SUITE_H
#define MACHINE_SUITE_H

#include "node/machine/machines.h"

enum machine_test_need {
    MACHINE_TEST_ANY,
    MACHINE_TEST_RETRIES,
    MACHINE_TEST_FILES,
    MACHINE_TEST_MODEL
};

struct machine_test {
    const char *description; /* Printed after the word "ok". */
    enum machine_test_need needs;
    void (*play)(void *context);
};
extern const struct machine_test machine_suite[];
extern const size_t machine_suite_count;

struct machine_test_result {
    bool has_failed;
    char text[700]; /* What is wrong, as one sentence. */
    char cause[80]; /* The signature of a violation, or "crash", "hang", "leak" or "one-command". */
};

/* Returns what the test needs and the machine lacks, or nullptr. `model` may be nullptr. */
const char *machine_test_missing(const struct machine_test *test, const struct machine_impl *impl,
                                 const struct machine_impl *model);
/* Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool machine_test_run(const struct machine_test *test,
                                    const struct machine_impl *impl,
                                    const struct machine_impl *model,
                                    struct machine_test_result *out);

#endif
