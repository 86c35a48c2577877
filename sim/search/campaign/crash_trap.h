/* crash_trap.h - calls a function in this process and survives its crash: a failed assertion, a wild
 * pointer or an endless loop in a node becomes a return value. This is much faster than a child
 * process per replay. The next reset fully restores a node without a heap; other nodes may leak.
 *
 * A node or state machine from a library may leave worse behind, such as a held lock or a runtime
 * that has shut down, and it may exit, as it does after a sanitizer error. Its work is therefore
 * preceded by a *dry run* in a child. If the child dies in or after the Nth call of a node, the work
 * in this process stops just before its Nth call, as if the node had died there. */
#ifndef CRASH_TRAP_H
#define CRASH_TRAP_H

#include "base/os/crash.h"
#include "run/seed/run.h"

constexpr int CRASH_TRAP_EXITED = 1000; /* Returned instead of a signal if a node called exit(). */
constexpr int CRASH_TRAP_TICKS_PER_SECOND = 10;

/* Calls work(context). Returns 0, or the signal that stopped it: SIGVTALRM after `seconds` of CPU
 * time, where 0 means no limit. Calls must not be nested. */
int crash_trap_call(void (*work)(void *context), void *context, unsigned seconds);
/* Like crash_trap_call(), but stops the work when is_hung(context) returns true. A signal handler
 * calls that function at each tick in which the process runs. The work is confined (confine.h). */
int crash_trap_watch(void (*work)(void *context), bool (*is_hung)(void *context), void *context);
/* Like crash_trap_call(), for work that uses the simulator, which remains usable afterwards. For a
 * library, the work is done twice. `crash` receives the crash, or is cleared. */
int crash_trap_play(struct simulator *s, void (*work)(void *context), void *context,
                    unsigned seconds, struct crash *crash);
/* The same without a dry run, so that a debugger sees the crash. A node that calls exit() ends this
 * process. */
int crash_trap_play_unforked(struct simulator *s, void (*work)(void *context), void *context,
                             unsigned seconds, struct crash *crash);

#endif
