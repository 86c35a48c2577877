/* inline_calls.h - serves syscall(), and the calls that no import reveals: those in the code of the node,
 * such as rustix makes, and those inside the C library (sim/base/os/system_call_trap.h). */
#ifndef INLINE_CALLS_H
#define INLINE_CALLS_H

#include "runtime_services.h"

/* The trap is on while a thread, a constructor or a destructor runs, except in calls of the host and
 * of real_call(). Returns the previous state. */
static inline bool inline_calls_trap(bool is_on) {
    if (runtime_services == nullptr) return false;
    const bool was_on = *runtime_services->traps_system_calls != 0;
    *runtime_services->traps_system_calls = (char)is_on;
    return was_on;
}

/* Handles a SIGSYS like syscall(), if the code of this runtime's libraries has caused it. It may let
 * other threads run. */
void inline_calls_serve(const siginfo_t *, void *context);

#endif
