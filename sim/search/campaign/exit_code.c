/* exit_code.c - maps findings to exit codes, and ranks the codes. */
#include "exit_code.h"

#include <stdlib.h>

#include "base/os/os_error.h"

enum exit_code exit_code_of(enum finding_kind kind) {
    switch (kind) {
    case FINDING_VIOLATED:
    case FINDING_ABORTED:
    case FINDING_HUNG: return EXIT_VIOLATED;
    case FINDING_STALLED:
    case FINDING_UNDECIDED: return EXIT_UNREACHED;
    case FINDING_NONDETERMINISTIC: return EXIT_NONDETERMINISTIC;
    }
    return EXIT_INTERNAL;
}

enum exit_code exit_code_worse(enum exit_code a, enum exit_code b) {
    static const int rank[] = {
        [EXIT_PASSED] = 0,           [EXIT_UNREACHED] = 1, [EXIT_VIOLATED] = 2,
        [EXIT_NONDETERMINISTIC] = 3, [EXIT_INTERNAL] = 4,  [EXIT_USAGE] = 4,
        [EXIT_INTERRUPTED] = 5};
    return rank[a] >= rank[b] ? a : b;
}

void *exit_if_null(void *memory) {
    if (memory != NULL) return memory;
    os_fail("malloc");
    os_error_print("allocate memory");
    exit(EXIT_INTERNAL);
}
