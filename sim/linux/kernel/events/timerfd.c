#include "timerfd.h"

#include "linux/kernel/call_result.h"
#include "linux/kernel/threads/clocks.h"
#include "readiness.h"

#include <fcntl.h>
#include <string.h>
#include <sys/timerfd.h>

constexpr int MILLION = 1000 * 1000;

struct timer {
    const struct description *description;
    clockid_t clock;
    uint64_t deadline_us; /* Of the first expiry that is not in `count`; DEADLINE_NEVER: none. */
    uint64_t interval_us;
    uint64_t count; /* The expiries that have not been read. */
    struct timer *next;
};
static struct timer *timers;

/* ---- expiry ---- */

/* The present, on the clock of this deadline. Only an absolute timer follows the wall clock. */
static uint64_t now_like(uint64_t deadline_us) {
    if (deadline_us < DEADLINE_ON_WALL) return kernel_host != nullptr ? kernel_host->now_us : 0;
    return DEADLINE_ON_WALL + (kernel_host != nullptr ? kernel_host->wall_us : 0);
}

static bool is_due(const struct timer *t) { return t->deadline_us <= now_like(t->deadline_us); }

static void count_expiries(struct timer *t) {
    if (!is_due(t)) return;
    const uint64_t late_us = now_like(t->deadline_us) - t->deadline_us;
    const uint64_t count = t->interval_us > 0 ? 1 + late_us / t->interval_us : 1;
    t->count += count;
    t->deadline_us = t->interval_us > 0 ? t->deadline_us + count * t->interval_us : DEADLINE_NEVER;
}

/* As on Linux, a timer wakes nobody again until it has been read. */
static bool is_awaited(const struct timer *t) {
    return t->deadline_us != DEADLINE_NEVER && t->count == 0;
}

void timers_expire(void) {
    for (;;) {
        struct timer *first = nullptr;
        for (struct timer *t = timers; t != nullptr; t = t->next)
            if (is_awaited(t) && is_due(t) && (!first || t->deadline_us < first->deadline_us))
                first = t;
        if (first == nullptr) return;
        count_expiries(first);
        readiness_announce(first->description, POLLIN);
    }
}

/* A wait has one deadline. If both clocks matter it is monotonic, so that a jump of the wall clock
 * backwards delays no monotonic timer. A jump forwards is then noticed only when the wait ends. */
uint64_t timers_first_deadline(uint64_t deadline_us) {
    uint64_t wall_deadline_us = DEADLINE_NEVER;
    for (const struct timer *t = timers; t != nullptr; t = t->next) {
        uint64_t *first_us = t->deadline_us < DEADLINE_ON_WALL ? &deadline_us : &wall_deadline_us;
        if (is_awaited(t) && t->deadline_us < *first_us) *first_us = t->deadline_us;
    }
    if (deadline_us == DEADLINE_NEVER) return wall_deadline_us;
    const uint64_t due_us = scheduler_due_us(wall_deadline_us);
    return due_us < deadline_us ? due_us : deadline_us;
}

/* ---- the description ---- */

static long try_read(void *timer) { return ((struct timer *)timer)->count > 0 ? 0 : -EAGAIN; }

static long timer_read(struct description *d, void *bytes, size_t size) {
    struct timer *t = d->state;
    if (size < sizeof t->count) return -EINVAL;
    const long error = readiness_await(try_read, t, readiness_deadline(d));
    if (error < 0) return error;
    count_expiries(t);
    memcpy(bytes, &t->count, sizeof t->count);
    t->count = 0;
    readiness_announce(d, 0); /* The threads that wait have a new deadline. */
    return sizeof t->count;
}

static uint32_t timer_events(const struct description *d) {
    return ((const struct timer *)d->state)->count > 0 ? POLLIN : 0;
}

static void timer_close(const struct description *d) {
    struct timer **link = &timers;
    while (*link != nullptr && *link != d->state) link = &(*link)->next;
    if (*link != nullptr) *link = (*link)->next; /* A timer that got no descriptor is not listed. */
}

static const struct waitable timer_type = {
    .mode = 0600, .read = timer_read, .events = timer_events, .close = timer_close};

/* ---- the calls ---- */

REPLACES int timerfd_create(clockid_t clock, int flags) {
    if ((flags & ~(TFD_CLOEXEC | TFD_NONBLOCK)) ||
        (clock != CLOCK_MONOTONIC && clock != CLOCK_REALTIME && clock != CLOCK_BOOTTIME))
        return int_result(-EINVAL);
    const int descriptor = readiness_open(&timer_type, sizeof(struct timer), O_RDWR | flags);
    if (descriptor < 0) return int_result(descriptor);
    const struct description *d = description_of(descriptor);
    struct timer *t = d->state;
    *t = (struct timer){
        .description = d, .clock = clock, .deadline_us = DEADLINE_NEVER, .next = timers};
    timers = t;
    return descriptor;
}

static struct timespec to_timespec(uint64_t us) {
    return (struct timespec){(time_t)(us / MILLION), (long)(us % MILLION * 1000)};
}

REPLACES int timerfd_gettime(int descriptor, struct itimerspec *out) {
    scheduler_poll_clock();
    const struct description *d = description_of(descriptor);
    struct timer *t = readiness_state(d, &timer_type);
    if (t == nullptr) return int_result(d == nullptr ? -EBADF : -EINVAL);
    timers_expire();
    count_expiries(t);
    const bool is_armed = t->deadline_us != DEADLINE_NEVER;
    out->it_interval = to_timespec(t->interval_us);
    out->it_value = to_timespec(is_armed ? t->deadline_us - now_like(t->deadline_us) : 0);
    return 0;
}

REPLACES int timerfd_settime(int descriptor, int flags, const struct itimerspec *setting,
                             struct itimerspec *previous) {
    if (setting == nullptr) return int_result(-EFAULT);
    const struct itimerspec wanted = *setting;
    if (flags & TFD_TIMER_CANCEL_ON_SET)
        kernel_unsupported("timerfd_settime", "TFD_TIMER_CANCEL_ON_SET is not simulated");
    if ((flags & ~TFD_TIMER_ABSTIME) || !clocks_is_valid_time(&wanted.it_value) ||
        !clocks_is_valid_time(&wanted.it_interval))
        return int_result(-EINVAL);
    struct itimerspec unused;
    if (timerfd_gettime(descriptor, previous != nullptr ? previous : &unused) < 0) return -1;
    struct timer *t = description_of(descriptor)->state;
    t->count = 0;
    t->interval_us = clocks_deadline_at(CLOCK_MONOTONIC, &wanted.it_interval);
    if (wanted.it_value.tv_sec == 0 && wanted.it_value.tv_nsec == 0)
        t->deadline_us = DEADLINE_NEVER;
    else if (flags != 0) t->deadline_us = clocks_deadline_at(t->clock, &wanted.it_value);
    else t->deadline_us = clocks_deadline_after(&wanted.it_value);
    readiness_announce(t->description, 0); /* The threads that wait have a new deadline. */
    return 0;
}
