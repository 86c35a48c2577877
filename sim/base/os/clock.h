/* clock.h - wall-clock and CPU time. They decide time limits and what is displayed, never what
 * happens in a simulated run. */
#ifndef CLOCK_H
#define CLOCK_H

#include <sys/types.h>

/* Returns the seconds since an arbitrary fixed point, from a monotonic clock. */
double clock_seconds(void);
/* Returns the CPU time that a process has used; a `pid` of 0 means the calling process. */
double clock_cpu_seconds(pid_t pid);

#endif
