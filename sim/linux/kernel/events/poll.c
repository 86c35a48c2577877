/* poll.c - poll() and select(). A node gets no signals, so the masks of their variants have no
 * effect. */
#include "linux/kernel/call_result.h"
#include "linux/kernel/threads/clocks.h"
#include "readiness.h"

#include <fcntl.h>
#include <sys/select.h>

/* Files and devices are always ready. */
static uint32_t events_of(int descriptor) {
    const struct description *d = description_of(descriptor);
    if (d == nullptr || (d->flags & O_PATH)) return POLLNVAL;
    return d->waitable != nullptr ? d->waitable->events(d) : READY_IN | READY_OUT;
}

static int count_result(long result) { return result == -EAGAIN ? 0 : int_result(result); }

/* ---- poll() ---- */

struct poll_request {
    struct pollfd *items;
    nfds_t count;
};

static long try_poll(void *argument) {
    const struct poll_request *request = argument;
    long ready = 0;
    for (nfds_t i = 0; i < request->count; i++) {
        struct pollfd *item = &request->items[i];
        const uint32_t wanted = (uint16_t)item->events | POLLERR | POLLHUP | POLLNVAL;
        item->revents = (short)(item->fd < 0 ? 0 : events_of(item->fd) & wanted);
        ready += item->revents != 0;
    }
    return ready > 0 ? ready : -EAGAIN;
}

static int poll_until(struct pollfd *items, nfds_t count, uint64_t deadline_us) {
    struct poll_request request = {items, count};
    return count_result(readiness_await(try_poll, &request, deadline_us));
}

REPLACES int poll(struct pollfd *items, nfds_t count, int timeout_ms) {
    return poll_until(items, count, readiness_deadline_after_ms(timeout_ms));
}

REPLACES int ppoll(struct pollfd *items, nfds_t count, const struct timespec *timeout,
                   const sigset_t *mask) {
    (void)mask;
    if (!clocks_is_valid_time(timeout)) return int_result(-EINVAL);
    return poll_until(items, count, clocks_deadline_after(timeout));
}

REPLACES_UNDECLARED(int, __poll_chk,
                    (struct pollfd * items, nfds_t count, int timeout_ms, size_t room)) {
    require_room(count, room / sizeof *items, "poll() is given a count beyond its array");
    return poll(items, count, timeout_ms);
}

REPLACES_UNDECLARED(int, __ppoll_chk,
                    (struct pollfd * items, nfds_t count, const struct timespec *timeout,
                     const sigset_t *mask, size_t room)) {
    require_room(count, room / sizeof *items, "ppoll() is given a count beyond its array");
    return ppoll(items, count, timeout, mask);
}

/* ---- select() ---- */

constexpr int SETS = 3;

struct select_request {
    int count;
    fd_set *wanted[SETS]; /* Each may be nullptr, or have room for only `count` bits. */
    fd_set found[SETS];
};

static long try_select(void *argument) {
    static const uint32_t events[SETS] = {POLLIN | POLLHUP | POLLERR, POLLOUT | POLLERR, POLLPRI};
    struct select_request *request = argument;
    long ready = 0;
    for (size_t set = 0; set < SETS; set++) {
        for (int n = 0; n < request->count && request->wanted[set] != nullptr; n++) {
            if (!FD_ISSET(n, request->wanted[set])) continue;
            const uint32_t present = events_of(n);
            if (present & POLLNVAL) return -EBADF;
            if (!(present & events[set])) continue;
            FD_SET(n, &request->found[set]);
            ready++;
        }
    }
    return ready > 0 ? ready : -EAGAIN;
}

REPLACES int pselect(int count, fd_set *reads, fd_set *writes, fd_set *errors,
                     const struct timespec *timeout, const sigset_t *mask) {
    (void)mask;
    if (count < 0 || !clocks_is_valid_time(timeout)) return int_result(-EINVAL);
    struct select_request request = {.count = count < FD_SETSIZE ? count : FD_SETSIZE,
                                     .wanted = {reads, writes, errors}};
    const int ready =
        count_result(readiness_await(try_select, &request, clocks_deadline_after(timeout)));
    if (ready < 0) return ready;
    for (size_t set = 0; set < SETS; set++)
        for (int n = 0; n < request.count && request.wanted[set] != nullptr; n++)
            if (!FD_ISSET(n, &request.found[set])) FD_CLR(n, request.wanted[set]);
    return ready;
}

/* As on Linux, the timeout becomes the time that is left. */
REPLACES int select(int count, fd_set *reads, fd_set *writes, fd_set *errors,
                    struct timeval *timeout) {
    constexpr int MILLION = 1000 * 1000;
    if (timeout == nullptr) return pselect(count, reads, writes, errors, nullptr, nullptr);
    const struct timespec duration = {timeout->tv_sec + timeout->tv_usec / MILLION,
                                      timeout->tv_usec % MILLION * 1000};
    const uint64_t end_us = clocks_deadline_after(&duration);
    const int ready = pselect(count, reads, writes, errors, &duration, nullptr);
    const uint64_t now_us = clocks_deadline_after(&(struct timespec){0});
    const uint64_t left_us = end_us > now_us ? end_us - now_us : 0;
    if (ready >= 0)
        *timeout = (struct timeval){(time_t)(left_us / MILLION), (suseconds_t)(left_us % MILLION)};
    return ready;
}
