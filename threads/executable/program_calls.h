/* program_calls.h - the system calls of a program. Each group serves what only a whole process needs, and
 * the simulated kernel of threads/libc serves the rest. An error is a negated errno. */
#ifndef PROGRAM_CALLS_H
#define PROGRAM_CALLS_H

#include <errno.h>
#include <limits.h>

#include "real_call.h"
#include "threads/libc/libc_system_calls.h"

/* A group returns this for a call that it leaves to the next ones. */
#define CALL_DECLINED LONG_MIN

long thread_call(long number, const union argument a[6]);
long signal_call(long number, const union argument a[6]);
long memory_call(long number, const union argument a[6]);
long mounted_file_call(long number, const union argument a[6]);
long asynchronous_io_call(long number, const union argument a[6]);

long program_call(long number, const union argument a[6]);
/* Passes a call to the simulated kernel. */
long simulated_call(long number, const union argument a[6]);
/* Makes the call of that name fail with ENOSYS. "fork" stands for all ways to start a process. */
void program_calls_remove(const char *name);

#endif
