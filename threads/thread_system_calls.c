/* thread_system_calls.c - the system calls that libraries make through syscall(). Futexes carry the
 * locks of Rust, std::future, std::atomic::wait and the guards of C++'s static variables. */
#include <errno.h>
#include <linux/futex.h>
#include <sched.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "process_clocks.h"

static long futex_wait(const uint32_t *word, uint32_t expected, uint64_t deadline_us) {
    if (*word == expected && !clocks_has_passed(deadline_us) && scheduler_wakes_spuriously())
        return 0;
    scheduler_preemption_point();
    if (*word != expected) return -EAGAIN;
    if (scheduler_current->is_interrupted) return 0;
    return clocks_wait((struct wait){WAIT_FUTEX, word, deadline_us, NULL}) ? 0 : -ETIMEDOUT;
}

static long futex_wake(const uint32_t *word, int count) {
    const int woken = scheduler_wake(word, count);
    scheduler_preemption_point();
    return woken;
}

/* A futex may wake spuriously, so it is correct to wake all waiters where the caller wants to select
 * some by a bit set, or to move some to another futex. */
static long futex(const long arguments[6]) {
    const uint32_t *word = (const uint32_t *)arguments[0];
    const int operation = (int)arguments[1];
    const uint32_t value = (uint32_t)arguments[2], last = (uint32_t)arguments[5];
    const struct timespec *time = (const struct timespec *)arguments[3];
    const clockid_t clock = operation & FUTEX_CLOCK_REALTIME ? CLOCK_REALTIME : CLOCK_MONOTONIC;
    switch (operation & FUTEX_CMD_MASK) {
    case FUTEX_WAIT:
        if (!clocks_is_valid_time(time)) return -EINVAL;
        return futex_wait(word, value, clocks_deadline_after(time));
    case FUTEX_WAIT_BITSET:
        if (!clocks_is_valid_time(time) || last == 0) return -EINVAL;
        return futex_wait(word, value, clocks_deadline_at(clock, time));
    case FUTEX_WAKE: return futex_wake(word, (int)value);
    case FUTEX_WAKE_BITSET:
        return futex_wake(word, last == FUTEX_BITSET_MATCH_ANY ? (int)value : INT32_MAX);
    case FUTEX_REQUEUE: return futex_wake(word, INT32_MAX);
    case FUTEX_CMP_REQUEUE: return *word == last ? futex_wake(word, INT32_MAX) : -EAGAIN;
    default: runtime_unsupported("futex", "only waiting, waking and requeueing are simulated");
    }
}

bool runtime_system_call(long number, const long arguments[6], long *result) {
    const long *a = arguments;
    switch (number) {
    case SYS_futex: *result = futex(a); return true;
    case SYS_gettid: *result = gettid(); return true;
    case SYS_sched_yield: *result = sched_yield(); return true;
    case SYS_clock_gettime:
        *result = clock_gettime((clockid_t)a[0], (void *)a[1]) == 0 ? 0 : -EINVAL;
        return true;
    case SYS_nanosleep:
        *result = -clock_nanosleep(CLOCK_MONOTONIC, 0, (void *)a[0], NULL);
        return true;
    case SYS_clock_nanosleep:
        *result = -clock_nanosleep((clockid_t)a[0], (int)a[1], (void *)a[2], NULL);
        return true;
    case SYS_getrandom:
        runtime_random_bytes((void *)a[0], (size_t)a[1]);
        *result = a[1];
        return true;
    default: return false;
    }
}
