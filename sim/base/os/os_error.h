/* os_error.h - the most recent failure to obtain a process, memory or another system resource.
 *
 * The function that detects the failure records the operation and its errno, and returns false or
 * nullptr. The record survives the cleanup on the way up, which errno does not, and the caller that
 * knows the purpose prints all three:
 *
 *     raftsim: cannot start worker: fork: Resource temporarily unavailable */
#ifndef OS_ERROR_H
#define OS_ERROR_H

/* Contains no pointer, so that a child process can pass it to its parent. */
struct os_error {
    char operation[400]; /* A system call, possibly with a path. A long one is truncated. */
    int number;          /* An errno value, or one of those below. */
};

/* An SDK has reported a fault of its own, which the operation describes. */
constexpr int OS_ERROR_INTERNAL = -1;
/* A program of a server's description does not work, as the operation describes. */
constexpr int OS_ERROR_DESCRIPTION = -2;

/* Returns the text of the number. */
const char *os_error_cause(const struct os_error *error);

extern struct os_error os_error;

/* Records errno and the operation, which is formatted as by printf(). Returns false. */
__attribute__((format(printf, 1, 2))) bool os_fail(const char *format, ...);

/* Records that the heap is exhausted. Returns false. */
bool os_fail_allocation(void);

/* Prints "raftsim: cannot PURPOSE: OPERATION: CAUSE" on stderr. Prints nothing after Ctrl-C, because
 * functions that wait for a child also return false when they are interrupted. */
__attribute__((format(printf, 1, 2))) void os_error_print(const char *purpose_format, ...);

#endif
