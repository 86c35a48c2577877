/* exit_code.c - ranks the exit codes. */
#include "exit_code.h"

#include <stdlib.h>

#include "os_error.h"

enum exit_code exit_code_worse(enum exit_code a, enum exit_code b) {
    static const int rank[] = {[EXIT_PASSED] = 0,     [EXIT_UNREACHED] = 1,
                               [EXIT_VIOLATED] = 2,   [EXIT_NONDETERMINISTIC] = 3,
                               [EXIT_INTERNAL] = 4,   [EXIT_USAGE] = 4,
                               [EXIT_INTERRUPTED] = 5};
    return rank[a] >= rank[b] ? a : b;
}

void *exit_if_null(void *memory) {
    if (memory != nullptr) return memory;
    os_fail("malloc");
    os_error_print("allocate memory");
    exit(EXIT_INTERNAL);
}
