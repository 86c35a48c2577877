/* program_signals.h - the signals of a program. They reach a task only after a trap, and none is queued twice. */
#ifndef PROGRAM_SIGNALS_H
#define PROGRAM_SIGNALS_H

#include <signal.h>
#include <stdbool.h>

void signals_send_to_process(int number);

/* These are for the current task. The first two enter a handler, or end the process. */
void signals_deliver_pending(void);
void signals_deliver_fault(const siginfo_t *);
/* True if this system call, which a signal has interrupted, starts again after the handler. */
bool signals_restart(long call);

#endif
