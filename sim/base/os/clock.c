/* clock.c - reads the POSIX clocks. */
#include "clock.h"

#include "intercept.h"

static double seconds_of(clockid_t clock) {
    struct timespec now;
    if (intercept_real_clock(clock, &now) != 0) return 0;
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

double clock_seconds(void) { return seconds_of(CLOCK_MONOTONIC); }

double clock_cpu_seconds(pid_t pid) {
    clockid_t clock;
    return clock_getcpuclockid(pid, &clock) == 0 ? seconds_of(clock) : 0;
}
