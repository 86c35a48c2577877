/* timerfd.h - timerfd. No timer runs by itself: a thread that waits for any descriptor limits its
 * wait to the first expiry, and each look at the descriptors begins by noting what has expired. */
#ifndef TIMERFD_H
#define TIMERFD_H

#include <stdint.h>

/* Announces the timers that have expired since the last call, the earliest first. */
void timers_expire(void);
/* Returns this monotonic deadline, or that of a timer which expires before it. */
uint64_t timers_first_deadline(uint64_t deadline_us);

#endif
