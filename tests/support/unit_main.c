/* unit_main.c - runs the Criterion tests of one source file of a unit program.
 *
 * Criterion selects tests only by their suites and names, and several files may share a suite. */
#include <criterion/criterion.h>
#include <criterion/internal/ordered-set.h>
#include <stdio.h>
#include <string.h>

/* Disables the tests of all other files, and returns the number of those that remain. */
static size_t select_file(struct criterion_test_set *tests, const char *file) {
    size_t count = 0;
    FOREACH_SET(struct criterion_suite_set * suite, tests->suites) {
        if (suite->tests == NULL) continue;
        FOREACH_SET(struct criterion_test * test, suite->tests) {
            if (strcmp(basename(test->data->file_), file) == 0) count++;
            else test->data->disabled = true;
        }
    }
    return count;
}

int main(int argc, char **argv) {
    struct criterion_test_set *tests = criterion_initialize();
    int status = 0;
    if (argc < 2 || select_file(tests, argv[1]) == 0) {
        fprintf(stderr, "usage: %s test_NAME.c [OPTION]..., for a file of this module\n", argv[0]);
        status = 2;
    } else if (criterion_handle_args(argc - 1, argv + 1, true)) {
        status = !criterion_run_all_tests(tests);
    }
    criterion_finalize(tests);
    return status;
}
