/* clocks.c - clocks and sleeps. All clocks but the wall clock are the monotonic one. */
#include "clocks.h"

#include <errno.h>
#include <sched.h>
#include <sys/select.h>
#include <unistd.h>

constexpr int MILLION = 1000 * 1000;

/* ---- clocks ---- */

static bool is_wall(clockid_t clock) {
    return clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE ||
           clock == CLOCK_REALTIME_ALARM || clock == CLOCK_TAI;
}

/* Linux has no clock 10. Negative numbers are the CPU clocks of other processes and threads. */
static bool exists(clockid_t clock) { return clock <= CLOCK_BOOTTIME_ALARM || clock == CLOCK_TAI; }

static int fail(int error) {
    errno = error;
    return -1;
}

static uint64_t now_us(clockid_t clock) {
    if (kernel_host == nullptr) return 0;
    return is_wall(clock) ? kernel_host->wall_us : kernel_host->now_us;
}

static uint64_t read_us(clockid_t clock) {
    if (kernel_host == nullptr) CALL_HOOK(note_early_clock, ());
    scheduler_poll_clock();
    return now_us(clock);
}

REPLACES int clock_gettime(clockid_t clock, struct timespec *out) {
    if (!exists(clock)) return fail(EINVAL);
    const uint64_t us = read_us(clock);
    *out = (struct timespec){(time_t)(us / MILLION), (long)(us % MILLION * 1000)};
    return 0;
}

REPLACES int clock_getres(clockid_t clock, struct timespec *out) {
    if (!exists(clock)) return fail(EINVAL);
    if (out != nullptr) *out = (struct timespec){.tv_nsec = 1000};
    return 0;
}

/* <sys/time.h> is not included, because it promises that `out` is not nullptr. */
REPLACES int gettimeofday(struct timeval *out, int zone[2]);
REPLACES int gettimeofday(struct timeval *out, int zone[2]) {
    const uint64_t us = read_us(CLOCK_REALTIME);
    if (out != nullptr)
        *out = (struct timeval){(time_t)(us / MILLION), (suseconds_t)(us % MILLION)};
    if (zone != nullptr) zone[0] = zone[1] = 0;
    return 0;
}

REPLACES time_t time(time_t *out) {
    const time_t seconds = (time_t)(read_us(CLOCK_REALTIME) / MILLION);
    if (out != nullptr) *out = seconds;
    return seconds;
}

REPLACES int timespec_get(struct timespec *out, int base) {
    if (base != TIME_UTC) return 0;
    clock_gettime(CLOCK_REALTIME, out);
    return base;
}

REPLACES clock_t clock(void) { return (clock_t)read_us(CLOCK_MONOTONIC); }

/* ---- deadlines ---- */

/* It rounds up, or a loop that waits until a deadline would never reach it. */
static uint64_t microseconds(const struct timespec *time) {
    const time_t seconds_max = (time_t)1 << 42; /* Over 100,000 years, and no overflow. */
    if (time->tv_sec < 0) return 0;
    return (uint64_t)(time->tv_sec < seconds_max ? time->tv_sec : seconds_max) * MILLION +
           (uint64_t)(time->tv_nsec + 999) / 1000;
}

bool clocks_is_valid_timeout(clockid_t clock, const struct timespec *time) {
    return (clock == CLOCK_REALTIME || clock == CLOCK_MONOTONIC) &&
           (time == nullptr || (time->tv_nsec >= 0 && time->tv_nsec < 1000L * MILLION));
}

bool clocks_is_valid_time(const struct timespec *time) {
    return time == nullptr || (time->tv_sec >= 0 && clocks_is_valid_timeout(CLOCK_MONOTONIC, time));
}

uint64_t clocks_deadline_at(clockid_t clock, const struct timespec *time) {
    if (time == nullptr) return DEADLINE_NEVER;
    return microseconds(time) + (is_wall(clock) ? DEADLINE_ON_WALL : 0);
}

uint64_t clocks_deadline_after(const struct timespec *duration) {
    return duration != nullptr ? now_us(CLOCK_MONOTONIC) + microseconds(duration) : DEADLINE_NEVER;
}

bool clocks_has_passed(uint64_t deadline_us) {
    return scheduler_due_us(deadline_us) <= now_us(CLOCK_MONOTONIC);
}

bool clocks_wait(struct wait wait) {
    if (!clocks_has_passed(wait.deadline_us)) return scheduler_wait(wait);
    scheduler_poll();
    return false;
}

/* ---- sleeps ---- */

static void sleep_until(uint64_t deadline_us) {
    clocks_wait((struct wait){.reason = WAIT_SLEEP, .deadline_us = deadline_us});
}

REPLACES int clock_nanosleep(clockid_t clock, int flags, const struct timespec *time,
                             struct timespec *remaining) {
    (void)remaining; /* No signal interrupts a sleep. */
    if (!exists(clock) || clock == CLOCK_THREAD_CPUTIME_ID) return EINVAL;
    if (clock == CLOCK_MONOTONIC_RAW || clock == CLOCK_REALTIME_COARSE ||
        clock == CLOCK_MONOTONIC_COARSE)
        return ENOTSUP;
    if (time == nullptr) return EFAULT;
    if (!clocks_is_valid_time(time)) return EINVAL;
    sleep_until(flags & TIMER_ABSTIME ? clocks_deadline_at(clock, time)
                                      : clocks_deadline_after(time));
    return 0;
}

REPLACES int nanosleep(const struct timespec *duration, struct timespec *remaining) {
    const int error = clock_nanosleep(CLOCK_MONOTONIC, 0, duration, remaining);
    return error != 0 ? fail(error) : 0;
}
REPLACES_ALSO(nanosleep, thrd_sleep);

REPLACES int usleep(useconds_t us) {
    sleep_until(now_us(CLOCK_MONOTONIC) + us);
    return 0;
}

REPLACES unsigned sleep(unsigned seconds) {
    sleep_until(now_us(CLOCK_MONOTONIC) + (uint64_t)seconds * MILLION);
    return 0;
}

REPLACES int pause(void) {
    for (;;) sleep_until(DEADLINE_NEVER);
}

REPLACES int sched_yield(void) {
    scheduler_poll();
    return 0;
}
REPLACES_ALSO(sched_yield, pthread_yield);
REPLACES_ALSO(sched_yield, thrd_yield);
