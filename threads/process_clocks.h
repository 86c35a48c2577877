/* process_clocks.h - converts the timeouts of the C library into deadlines of the scheduler. */
#ifndef PROCESS_CLOCKS_H
#define PROCESS_CLOCKS_H

#include <time.h>

#include "thread_scheduler.h"

/* The deadline at which `clock` shows `time`, and that after `duration`. NULL means never. A later
 * jump of the wall clock does not move a deadline. */
uint64_t clocks_deadline_at(clockid_t clock, const struct timespec *time);
uint64_t clocks_deadline_after(const struct timespec *duration);

/* Like scheduler_wait(), but a deadline that has already passed only counts as a poll. */
bool clocks_wait(struct wait);

#endif
