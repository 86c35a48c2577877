/* program_signals.h - the signals of a program. They reach a task only after a trap, and only timers
 * queue one twice. */
#ifndef PROGRAM_SIGNALS_H
#define PROGRAM_SIGNALS_H

#include <signal.h>
#include <time.h>

#include "linux/kernel/system_calls.h"

struct action;

void signals_send_to_process(int number);

/* These are for the current task. The first two enter a handler, or end the process. */
void signals_deliver_pending(void);
void signals_deliver_fault(const siginfo_t *);
/* True if this system call, which a signal has interrupted, starts again after the handler. `descriptor` is its
 * first argument. */
bool signals_restart(long call, int descriptor);
/* Cancels a pending signal of that task, or with 0 of the process. */
void signals_withdraw(int id, int number);

/* These are system calls of the current task. */
long signals_kill(int process, int number);
long signals_send_to_task(int id, int number);
long signals_set_action(int number, const struct action *wanted, struct action *out);
long signals_set_mask(int how, const uint64_t *set, uint64_t *out);
long signals_set_stack(const stack_t *wanted, stack_t *out);
long signals_report_pending(uint64_t *out);
long signals_leave_handler(void);
long signals_open_descriptor(int descriptor, const uint64_t *set, int flags);
long signals_await(const uint64_t *wanted, siginfo_t *out, const struct timespec *timeout);
long signals_pause(void);
long signals_sleep(clockid_t clock, int flags, const struct timespec *duration,
                   struct timespec *remaining);
long signals_select(const union argument a[6]);
/* These precede or follow a call of the kernel. The mask, which may be nullptr, holds until that call ends. */
void signals_mask_call(const uint64_t *mask);
long signals_after_write(int flags, long result);
long signals_after_futex(int command, long result);

#endif
