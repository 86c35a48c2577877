/* eventfd.c - the counter with which one thread wakes the event loop of another. */
#include "linux/kernel/call_result.h"
#include "linux/kernel/threads/scheduler.h"
#include "readiness.h"

#include <fcntl.h>
#include <string.h>
#include <sys/eventfd.h>
#include <unistd.h>

#define COUNT_MAX (UINT64_MAX - 1)

struct counter {
    uint64_t count;
    bool is_semaphore;
};

struct transfer {
    const struct description *description;
    uint64_t value;
};

static long try_take(void *argument) {
    struct transfer *transfer = argument;
    struct counter *counter = transfer->description->state;
    if (counter->count == 0) return -EAGAIN;
    transfer->value = counter->is_semaphore ? 1 : counter->count;
    counter->count -= transfer->value;
    readiness_announce(transfer->description, POLLOUT);
    return sizeof transfer->value;
}

static long counter_read(struct description *d, void *bytes, size_t size) {
    struct transfer transfer = {.description = d};
    if (size < sizeof transfer.value) return -EINVAL;
    const long result = readiness_await(try_take, &transfer, readiness_deadline(d));
    if (result > 0) memcpy(bytes, &transfer.value, sizeof transfer.value);
    return result;
}

static long try_add(void *argument) {
    const struct transfer *transfer = argument;
    struct counter *counter = transfer->description->state;
    if (transfer->value > COUNT_MAX - counter->count) return -EAGAIN;
    counter->count += transfer->value;
    readiness_announce(transfer->description, POLLIN);
    return sizeof transfer->value;
}

/* The thread that it wakes may run before this one continues. */
static long counter_write(struct description *d, const void *bytes, size_t size) {
    struct transfer transfer = {.description = d};
    if (size < sizeof transfer.value) return -EINVAL;
    memcpy(&transfer.value, bytes, sizeof transfer.value);
    if (transfer.value > COUNT_MAX) return -EINVAL;
    const long result = readiness_await(try_add, &transfer, readiness_deadline(d));
    scheduler_preemption_point();
    return result;
}

static uint32_t counter_events(const struct description *d) {
    const struct counter *counter = d->state;
    return (counter->count > 0 ? POLLIN : 0U) | (counter->count < COUNT_MAX ? POLLOUT : 0U);
}

static const struct waitable counter_type = {
    .mode = 0600, .read = counter_read, .write = counter_write, .events = counter_events};

REPLACES int eventfd(unsigned count, int flags) {
    if (flags & ~(EFD_CLOEXEC | EFD_NONBLOCK | EFD_SEMAPHORE)) return int_result(-EINVAL);
    const int descriptor =
        readiness_open(&counter_type, sizeof(struct counter), O_RDWR | (flags & ~EFD_SEMAPHORE));
    if (descriptor < 0) return int_result(descriptor);
    struct counter *counter = description_of(descriptor)->state;
    *counter = (struct counter){count, (flags & EFD_SEMAPHORE) != 0};
    return descriptor;
}

REPLACES int eventfd_read(int descriptor, eventfd_t *out) {
    return read(descriptor, out, sizeof *out) == sizeof *out ? 0 : -1;
}

REPLACES int eventfd_write(int descriptor, eventfd_t value) {
    return write(descriptor, &value, sizeof value) == sizeof value ? 0 : -1;
}
