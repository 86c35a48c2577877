/* interrupt.h - turns Ctrl-C and SIGTERM into a flag that long-running loops poll, so that they can
 * stop their child processes and report partial results. */
#ifndef INTERRUPT_H
#define INTERRUPT_H

#include <signal.h>

/* The signal that has arrived, or 0. A caller may also set it to stop the work in progress. */
extern volatile sig_atomic_t interrupt_signal;

/* Clears the flag. From now on SIGINT and SIGTERM set it instead of terminating the process. */
void interrupt_catch(void);

/* Sets the flag to SIGALRM after this time, unless it is set by then. A time limit thereby stops the
 * same loops as Ctrl-C. */
void interrupt_after(unsigned seconds);
/* Returns true if the flag is set for another reason than that time limit. */
bool interrupt_is_external(void);

#endif
