/* epoll.h - epoll.
 *
 * A watch joins the queue of its instance when it is added or changed, and at each edge of its target.
 * epoll_wait() takes watches from the queue, and reports those whose target is still ready. A
 * level-triggered watch then joins the queue again. */
#ifndef EPOLL_H
#define EPOLL_H

#include "linux/kernel/files/descriptors.h"

#include <sys/epoll.h>

#if !__GLIBC_PREREQ(2, 35)
REPLACES int epoll_pwait2(int, struct epoll_event *, int, const struct timespec *,
                          const sigset_t *);
#endif

/* Queues the watches that ask for one of these events of the target. */
void epoll_note_edge(const struct description *target, uint32_t events);
/* Removes the watches of a description whose last descriptor has been closed, and those on it. */
void epoll_forget(const struct description *);

#endif
