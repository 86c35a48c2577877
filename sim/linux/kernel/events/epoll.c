#include "epoll.h"

#include "linux/kernel/call_result.h"
#include "linux/kernel/threads/clocks.h"
#include "readiness.h"

#include <fcntl.h>
#include <stdlib.h>

/* As on Linux, a watch is named by its descriptor and its target together, and outlives the descriptor
 * while a duplicate is open. */
struct watch {
    const struct description *instance, *target;
    int descriptor;
    struct epoll_event wanted; /* It has no events after a one-shot watch has fired. */
    bool is_queued;
    struct watch *next, *next_queued;
};
static struct watch *watches; /* Those of all instances. */

/* The state of an instance. */
struct queue {
    struct watch *first, **end;
};

/* ---- queues ---- */

static void enqueue(struct watch *watch) {
    struct queue *queue = watch->instance->state;
    if (watch->is_queued) return;
    watch->is_queued = true;
    watch->next_queued = nullptr;
    *queue->end = watch;
    queue->end = &watch->next_queued;
}

static void dequeue(struct watch *watch) {
    struct queue *queue = watch->instance->state;
    if (!watch->is_queued) return;
    watch->is_queued = false;
    struct watch **link = &queue->first;
    while (*link != watch) link = &(*link)->next_queued;
    *link = watch->next_queued;
    if (*link == nullptr) queue->end = link;
}

/* The flags of `wanted`, such as EPOLLET, are not among the events of any target. */
static uint32_t events_of(const struct watch *watch) {
    return watch->target->waitable->events(watch->target) & watch->wanted.events;
}

/* Another instance may watch this one. */
static void trigger(struct watch *watch) {
    enqueue(watch);
    readiness_announce(watch->instance, READY_IN);
}

void epoll_note_edge(const struct description *target, uint32_t events) {
    for (struct watch *w = watches; w != nullptr; w = w->next)
        if (w->target == target && (w->wanted.events & events)) trigger(w);
}

/* ---- instances ---- */

static uint32_t instance_events(const struct description *d) {
    const struct queue *queue = d->state;
    for (const struct watch *w = queue->first; w != nullptr; w = w->next_queued)
        if (events_of(w) != 0) return READY_IN;
    return 0;
}

static const struct waitable instance_type = {.mode = 0600, .events = instance_events};

REPLACES int epoll_create1(int flags) {
    if (flags & ~EPOLL_CLOEXEC) return int_result(-EINVAL);
    const int descriptor = readiness_open(&instance_type, sizeof(struct queue), O_RDWR | flags);
    if (descriptor < 0) return int_result(descriptor);
    struct queue *queue = description_of(descriptor)->state;
    queue->end = &queue->first;
    return descriptor;
}

REPLACES int epoll_create(int size) { return size > 0 ? epoll_create1(0) : int_result(-EINVAL); }

/* ---- watches ---- */

static void remove_watch(struct watch **link) {
    struct watch *watch = *link;
    *link = watch->next;
    dequeue(watch);
    free(watch);
}

void epoll_forget(const struct description *d) {
    for (struct watch **link = &watches; *link != nullptr;)
        if ((*link)->instance == d || (*link)->target == d) remove_watch(link);
        else link = &(*link)->next;
}

static bool leads_to(const struct description *source, const struct description *target) {
    for (const struct watch *w = watches; w != nullptr; w = w->next)
        if (w->instance == source && (w->target == target || leads_to(w->target, target)))
            return true;
    return false;
}

static int set_events(struct watch *watch, const struct epoll_event *event) {
    watch->wanted = *event;
    watch->wanted.events |= EPOLLERR | EPOLLHUP;
    if (events_of(watch) != 0) trigger(watch);
    return 0;
}

/* EPOLLEXCLUSIVE allows a wake-up of several instances, so it needs no code. */
static int control(struct watch key, int operation, const struct epoll_event *event) {
    struct watch **link = &watches;
    while (*link != nullptr &&
           ((*link)->instance != key.instance || (*link)->target != key.target ||
            (*link)->descriptor != key.descriptor))
        link = &(*link)->next;
    switch (operation) {
    case EPOLL_CTL_ADD:
        if (*link != nullptr) return -EEXIST;
        if (leads_to(key.target, key.instance)) return -ELOOP;
        *link = malloc(sizeof **link);
        if (*link == nullptr) return -ENOMEM;
        **link = key;
        return set_events(*link, event);
    case EPOLL_CTL_MOD: return *link != nullptr ? set_events(*link, event) : -ENOENT;
    case EPOLL_CTL_DEL:
        if (*link == nullptr) return -ENOENT;
        remove_watch(link);
        return 0;
    default: return -EINVAL;
    }
}

REPLACES int epoll_ctl(int instance, int operation, int descriptor, struct epoll_event *event) {
    const struct watch key = {.instance = description_of(instance),
                              .target = description_of(descriptor),
                              .descriptor = descriptor};
    if (event == nullptr && operation != EPOLL_CTL_DEL) return int_result(-EFAULT);
    if (key.instance == nullptr || key.target == nullptr) return int_result(-EBADF);
    if (key.target->waitable == nullptr) return int_result(-EPERM);
    if (key.instance->waitable != &instance_type || key.instance == key.target)
        return int_result(-EINVAL);
    return int_result(control(key, operation, event));
}

/* ---- waiting ---- */

struct harvest {
    struct queue *queue;
    struct epoll_event *out;
    int count_max;
};

static long try_harvest(void *argument) {
    const struct harvest *harvest = argument;
    const struct watch *first_requeued = nullptr;
    int count = 0;
    while (count < harvest->count_max && harvest->queue->first != first_requeued) {
        struct watch *watch = harvest->queue->first;
        const uint32_t events = events_of(watch);
        dequeue(watch);
        if (events == 0) continue;
        harvest->out[count++] = (struct epoll_event){.events = events, .data = watch->wanted.data};
        if (watch->wanted.events & EPOLLONESHOT) {
            watch->wanted.events = 0;
        } else if (!(watch->wanted.events & EPOLLET)) {
            enqueue(watch);
            if (first_requeued == nullptr) first_requeued = watch;
        }
    }
    return count > 0 ? count : -EAGAIN;
}

static int wait_until(int instance, struct epoll_event *out, int count_max, uint64_t deadline_us) {
    struct description *d = description_of(instance);
    struct harvest harvest = {readiness_state(d, &instance_type), out, count_max};
    if (d == nullptr) return int_result(-EBADF);
    if (harvest.queue == nullptr || count_max <= 0) return int_result(-EINVAL);
    description_hold(d);
    const long count = readiness_await(try_harvest, &harvest, deadline_us);
    description_release(d);
    return count == -EAGAIN ? 0 : int_result(count);
}

REPLACES int epoll_wait(int instance, struct epoll_event *out, int count_max, int timeout_ms) {
    return wait_until(instance, out, count_max, readiness_deadline_after_ms(timeout_ms));
}
REPLACES_ALSO(epoll_wait, epoll_pwait); /* A node gets no signals, so it ignores the mask. */

REPLACES int epoll_pwait2(int instance, struct epoll_event *out, int count_max,
                          const struct timespec *timeout, const sigset_t *mask) {
    (void)mask;
    if (!clocks_is_valid_time(timeout)) return int_result(-EINVAL);
    return wait_until(instance, out, count_max, clocks_deadline_after(timeout));
}
