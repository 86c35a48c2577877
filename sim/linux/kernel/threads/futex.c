#include "futex.h"

#include <errno.h>
#include <linux/futex.h>

#include "clocks.h"

static long futex_wait(const uint32_t *word, uint32_t expected, uint64_t deadline_us) {
    if (*word == expected && !clocks_has_passed(deadline_us) && scheduler_wakes_spuriously())
        return 0;
    scheduler_preemption_point();
    if (*word != expected) return -EAGAIN;
    if (scheduler_current->is_interrupted) return 0;
    return clocks_wait((struct wait){WAIT_FUTEX, word, deadline_us, nullptr}) ? 0 : -ETIMEDOUT;
}

/* Linux wakes one thread before it looks at the count. */
static long futex_wake(const uint32_t *word, int count) {
    const int woken = scheduler_wake(word, count > 0 ? count : 1);
    scheduler_preemption_point();
    return woken;
}

/* A futex may wake spuriously, so it is correct to wake all waiters where the caller wants to select
 * some by a bit set, or to move some to another futex. */
long futex_call(const uint32_t *word, int operation, uint32_t value, const struct timespec *time,
                uint32_t last) {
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
    default: kernel_unsupported("futex", "only waiting, waking and requeueing are simulated");
    }
}
