/* program_timers.h - the timers that send signals: alarm(), setitimer() and timer_create().
 *
 * As on Linux, a timer has at most one signal in flight, and counts its further expiries as overruns. Computing
 * takes no time, so a timer of a CPU clock never expires. */
#ifndef PROGRAM_TIMERS_H
#define PROGRAM_TIMERS_H

#include <signal.h>
#include <stdint.h>
#include <sys/time.h>
#include <time.h>

uint64_t program_timers_next_deadline(void); /* On the monotonic clock. */
void program_timers_expire(void);
/* If a timer has sent the signal of `info` to this task, or with 0 to the process, this completes `info`. Returns
 * true if the same signal of another timer is still in flight. */
bool program_timers_take_signal(int task, siginfo_t *info);

/* These are system calls. */
long program_timers_alarm(unsigned seconds);
long program_timers_exchange_interval(int which, const struct itimerval *wanted,
                                      struct itimerval *old);
long program_timers_create(clockid_t, const struct sigevent *, int *id);
long program_timers_set(int id, int flags, const struct itimerspec *wanted, struct itimerspec *old);
long program_timers_get(int id, struct itimerspec *out);
long program_timers_count_overruns(int id);
long program_timers_delete(int id);

#endif
