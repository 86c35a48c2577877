/* program_stalls.h - delays a thread at a lock, or at a system call with an effect, as the schedule says. */
#ifndef PROGRAM_STALLS_H
#define PROGRAM_STALLS_H

#include <stdint.h>

void stalls_begin_event(void);
/* Breakpoints are slow, so they are armed only while this is true. */
bool stalls_are_due(void);
/* These may let the current thread sleep. */
void stalls_reach_call(long number);
void stalls_reach_lock(uint64_t return_address);

#endif
