#include "readiness.h"

#include "epoll.h"
#include "linux/kernel/threads/clocks.h"
#include "timerfd.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>

static const char any_change; /* The threads wait for its address. */

int readiness_open(const struct waitable *type, size_t size, int flags) {
    const struct description contents = {.kind = DESCRIPTION_WAITABLE,
                                         .flags = flags & ~O_CLOEXEC,
                                         .waitable = type,
                                         .state = calloc(1, size)};
    return contents.state != nullptr ? descriptor_open(contents, (flags & O_CLOEXEC) != 0)
                                     : -ENOMEM;
}

void *readiness_state(const struct description *d, const struct waitable *type) {
    return d != nullptr && d->waitable == type ? d->state : nullptr;
}

void readiness_announce(const struct description *d, uint32_t events) {
    epoll_note_edge(d, events);
    scheduler_wake(&any_change, INT32_MAX);
}

long readiness_await(long (*attempt)(void *), void *argument, uint64_t deadline_us) {
    scheduler_preemption_point();
    for (bool has_waited = false;; has_waited = true) {
        timers_expire();
        const long result = attempt(argument);
        if (result != -EAGAIN) return result;
        if (deadline_us <= clocks_deadline_after(&(struct timespec){0})) {
            if (!has_waited) scheduler_poll();
            return -EAGAIN;
        }
        if (scheduler_current->is_interrupted) return -EINTR;
        scheduler_wait((struct wait){.reason = WAIT_DESCRIPTOR,
                                     .object = &any_change,
                                     .deadline_us = timers_first_deadline(deadline_us)});
    }
}

uint64_t readiness_deadline(const struct description *d) {
    return d->flags & O_NONBLOCK ? 0 : DEADLINE_NEVER;
}

uint64_t readiness_deadline_after_ms(int timeout_ms) {
    const struct timespec timeout = {timeout_ms / 1000, timeout_ms % 1000 * 1000000L};
    return clocks_deadline_after(timeout_ms >= 0 ? &timeout : nullptr);
}
