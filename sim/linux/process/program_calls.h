/* program_calls.h - serves the system calls of an executable, with the last column of linux/system_call_table.h. */
#ifndef PROGRAM_CALLS_H
#define PROGRAM_CALLS_H

#include "linux/kernel/system_calls.h"

long program_call(long number, const union argument a[6]); /* An error is a negated errno. */
bool program_call_may_stall(long number, bool counts_all);
/* Makes the call of that name fail with ENOSYS. "fork" stands for all ways to start a process. */
void program_calls_remove(const char *name);
/* Python lists the directory of its script, so any file there changes when the heap grows. Returns true for a call that
 * continues such a listing, or that afterwards gets or releases memory. None of these waits. */
bool program_call_depends_on_listing(long number, const union argument a[6]);

#endif
