/* readiness.h - the descriptions for which a thread can wait: pipes, sockets, eventfd, timerfd
 * and epoll. Only the threads of the node, its clocks and its packets change them.
 *
 * All threads that wait for any of them share one queue. Each change wakes them, and they look again;
 * a node has too few such threads to gain from anything finer. */
#ifndef READINESS_H
#define READINESS_H

#include "linux/kernel/files/descriptors.h"

#include <poll.h>
#include <sys/types.h>

constexpr int READY_IN = POLLIN | POLLRDNORM;
constexpr int READY_OUT = POLLOUT | POLLWRNORM;

/* The operations of one type. The caller of `read` and `write`, which may block, holds the
 * description. If they are nullptr, the calls fail with EINVAL. */
struct waitable {
    mode_t mode; /* For fstat(). */
    long (*read)(struct description *, void *bytes, size_t size);
    long (*write)(struct description *, const void *bytes, size_t size);
    uint32_t (*events)(const struct description *); /* As poll() reports them now. */
    void (*close)(const struct description *); /* May be nullptr. The caller frees the state. */
    size_t (*count_readable)(const struct description *); /* For FIONREAD; may be nullptr. */
};

/* Returns the descriptor of a new description, whose state is `size` zeroed bytes. `flags` are those
 * of open(). */
int readiness_open(const struct waitable *, size_t size, int flags);
/* Returns the state, or nullptr if the description is nullptr or of another type. */
void *readiness_state(const struct description *, const struct waitable *);

/* These events have just happened, which is an edge for epoll. */
void readiness_announce(const struct description *, uint32_t events);

/* Repeats `attempt` until its result is not -EAGAIN, or the deadline has come. It starts with a
 * preemption point. A deadline that has already passed counts as a poll, so time passes in a loop. */
long readiness_await(long (*attempt)(void *), void *argument, uint64_t deadline_us);
/* The deadline of a call on this description: at once with O_NONBLOCK, and otherwise never. */
uint64_t readiness_deadline(const struct description *);
/* The deadline of a timeout of poll() or epoll_wait(), where a negative one means never. */
uint64_t readiness_deadline_after_ms(int timeout_ms);

#endif
