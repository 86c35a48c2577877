/* exit_code.h - the exit codes of raftsim. The man page explains them. */
#ifndef EXIT_CODE_H
#define EXIT_CODE_H

enum exit_code {
    EXIT_PASSED = 0,
    EXIT_VIOLATED = 1,
    EXIT_USAGE = 2,
    EXIT_UNREACHED = 3,
    EXIT_NONDETERMINISTIC = 4,
    EXIT_INTERNAL = 5,
    EXIT_INTERRUPTED = 130
};

/* Returns the more serious code. The order is 130, then 2 and 5, then 4, 1, 3 and 0. */
enum exit_code exit_code_worse(enum exit_code a, enum exit_code b);

/* Returns the result of a small allocation, or exits with EXIT_INTERNAL if that failed. */
void *exit_if_null(void *memory);

#endif
