/* spin_loops.h - suspends a thread that spins without calling the runtime, as code of a binary library
 * may. This needs the trap flag of x86-64; elsewhere such a thread remains a busy loop. */
#ifndef SPIN_LOOPS_H
#define SPIN_LOOPS_H

void spin_loops_prepare(void);
/* Returns true if it has consumed the signal: a tick that must not count towards a busy loop. */
bool spin_loops_on_signal(int number, void *context);

#endif
