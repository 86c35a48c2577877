/* clocks.h - converts the timeouts of the C library into deadlines of the scheduler. */
#ifndef CLOCKS_H
#define CLOCKS_H

#include <time.h>

#include "scheduler.h"

/* False if the functions of pthreads reject this timeout with EINVAL. nullptr is valid. */
bool clocks_is_valid_timeout(clockid_t clock, const struct timespec *time);
/* The same for a time or a duration of a system call, which also must not be negative. */
bool clocks_is_valid_time(const struct timespec *time);

/* The deadline at which `clock` shows `time`, and that after `duration`. nullptr means never. A later
 * jump of the wall clock moves only the first kind, so compare deadlines by scheduler_due_us(). */
uint64_t clocks_deadline_at(clockid_t clock, const struct timespec *time);
uint64_t clocks_deadline_after(const struct timespec *duration);
bool clocks_has_passed(uint64_t deadline_us);

/* Like scheduler_wait(), but a deadline that has already passed only counts as a poll. */
bool clocks_wait(struct wait);

#endif
