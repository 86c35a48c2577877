/* descriptors.c - the table of descriptors, and the calls that work on any of them. */
#include "descriptors.h"

#include "file_locks.h"
#include "linux/kernel/call_result.h"
#include "linux/kernel/events/epoll.h"
#include "linux/kernel/events/readiness.h"
#include "linux/kernel/sockets/socket_calls.h"

#include <fcntl.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <unistd.h>

/* The table is a sorted list, because an array among the globals would be copied whenever another
 * node runs. */
struct descriptor {
    int number;
    bool is_close_on_exec; /* It is only reported. */
    struct description *description;
    struct descriptor *next;
};
static struct descriptor *descriptors;
struct descriptor_range descriptor_range = {DESCRIPTOR_FIRST, DESCRIPTOR_LIMIT, "256 descriptors"};

/* ---- descriptions ---- */

bool description_is_readable(const struct description *d) {
    return (d->flags & O_ACCMODE) != O_WRONLY && !(d->flags & O_PATH);
}

bool description_is_writable(const struct description *d) {
    return (d->flags & O_ACCMODE) != O_RDONLY;
}

static void close_contents(const struct description *d) {
    if (d->kind == DESCRIPTION_FILE) kernel_host->close(kernel_host, d->file);
    if (d->kind == DESCRIPTION_DIRECTORY) anchor_free(d->anchor);
    if (d->waitable != nullptr && d->waitable->close != nullptr) d->waitable->close(d);
    free(d->listing);
    free(d->state);
}

void description_hold(struct description *d) { d->references++; }

void description_release(struct description *d) {
    assert(d->references > 0);
    if (--d->references > 0) return;
    locks_release_description(d);
    epoll_forget(d);
    close_contents(d);
    free(d);
}

/* ---- the table ---- */

/* The link to the first descriptor that has at least this number. */
static struct descriptor **search(int number) {
    struct descriptor **link = &descriptors;
    while (*link != nullptr && (*link)->number < number) link = &(*link)->next;
    return link;
}

static struct descriptor *find(int number) {
    struct descriptor *found = *search(number);
    return found != nullptr && found->number == number ? found : nullptr;
}

struct description *description_of(int descriptor) {
    const struct descriptor *found = find(descriptor);
    return found != nullptr ? found->description : nullptr;
}

uint32_t descriptors_count(void) {
    uint32_t count = 0;
    for (const struct descriptor *d = descriptors; d != nullptr; d = d->next) count++;
    return count;
}

/* Gives the description the first free number from `number` on. */
static int add(struct description *d, int number, bool is_close_on_exec) {
    const int limit =
        number == descriptor_range.first ? descriptor_range.limit : DESCRIPTOR_CHOSEN_LIMIT;
    assert(number >= 0);
    struct descriptor **link = search(number);
    for (; *link != nullptr && (*link)->number == number; number++) link = &(*link)->next;
    if (number >= limit) return kernel_fail_at_limit(EMFILE, descriptor_range.words);
    struct descriptor *added = malloc(sizeof *added);
    if (added == nullptr) return -ENOMEM;
    *added = (struct descriptor){number, is_close_on_exec, d, *link};
    *link = added;
    description_hold(d);
    return number;
}

static int add_new(struct description contents, int first, bool is_close_on_exec) {
    struct description *d = malloc(sizeof *d);
    if (d == nullptr) {
        close_contents(&contents);
        return -ENOMEM;
    }
    *d = contents;
    d->references = 1;
    const int number = add(d, first, is_close_on_exec);
    description_release(d);
    return number;
}

int descriptor_open(struct description contents, bool is_close_on_exec) {
    return add_new(contents, descriptor_range.first, is_close_on_exec);
}

__attribute__((constructor)) static void open_standard_descriptors(void) {
    const struct description input = {.kind = DESCRIPTION_NULL, .flags = O_RDONLY};
    const struct description output = {.kind = DESCRIPTION_LOG, .flags = O_WRONLY};
    add_new(input, STDIN_FILENO, false);
    add_new(output, STDOUT_FILENO, false);
    add_new(output, STDERR_FILENO, false);
}

static int remove_descriptor(int number) {
    struct descriptor **link = search(number), *removed = *link;
    if (removed == nullptr || removed->number != number) return -EBADF;
    *link = removed->next;
    locks_release_process(removed->description);
    description_release(removed->description);
    free(removed);
    return 0;
}

REPLACES int close(int descriptor) { return int_result(remove_descriptor(descriptor)); }

REPLACES int dup(int descriptor) { return fcntl(descriptor, F_DUPFD, 0); }

REPLACES int dup3(int source, int target, int flags) {
    struct description *d = description_of(source);
    if (source == target || (flags & ~O_CLOEXEC) != 0) return int_result(-EINVAL);
    if (d == nullptr || target < 0 || target >= DESCRIPTOR_CHOSEN_LIMIT) return int_result(-EBADF);
    remove_descriptor(target);
    return int_result(add(d, target, flags != 0));
}

REPLACES int dup2(int source, int target) {
    if (source != target) return dup3(source, target, 0);
    return int_result(find(source) != nullptr ? source : -EBADF);
}

/* ---- control ---- */

static int control(struct descriptor *descriptor, int command, void *argument) {
    const int changeable = O_APPEND | O_NONBLOCK | O_DIRECT | O_NOATIME;
    struct description *d = descriptor->description;
    const int value = (int)(intptr_t)argument;
    switch (command) {
    case F_DUPFD:
    case F_DUPFD_CLOEXEC:
        if (value < 0 || value >= DESCRIPTOR_CHOSEN_LIMIT) return -EINVAL;
        return add(d, value > descriptor_range.first ? value : descriptor_range.first,
                   command != F_DUPFD);
    case F_GETFD: return descriptor->is_close_on_exec ? FD_CLOEXEC : 0;
    case F_SETFD: descriptor->is_close_on_exec = (value & FD_CLOEXEC) != 0; return 0;
    case F_GETFL: return d->flags;
    case F_SETFL: d->flags = (d->flags & ~changeable) | (value & changeable); return 0;
    case F_GETPIPE_SZ:
    case F_SETPIPE_SZ: return socket_control_pipe(socket_of(d), command, value);
    case F_GETLK:
    case F_SETLK:
    case F_SETLKW:
    case F_OFD_GETLK:
    case F_OFD_SETLK:
    case F_OFD_SETLKW: return locks_control(d, command, argument);
    default: return -EINVAL; /* As on a kernel that is older than the command. */
    }
}

REPLACES int fcntl(int descriptor, int command, ...) {
    va_list arguments;
    va_start(arguments, command);
    void *argument = va_arg(arguments, void *);
    va_end(arguments);
    struct descriptor *found = find(descriptor);
    return int_result(found != nullptr ? control(found, command, argument) : -EBADF);
}
REPLACES_ALSO(fcntl, fcntl64);

static int count_readable(const struct description *d, int *out) {
    if (d->waitable != nullptr && d->waitable->count_readable != nullptr)
        *out = (int)d->waitable->count_readable(d);
    else if (d->kind != DESCRIPTION_FILE) return -ENOTTY;
    else *out = (int)(kernel_host->size(kernel_host, d->file) - (long)d->offset);
    return 0;
}

/* The file system has no requests of its own, such as FICLONE, and no device is a terminal. */
REPLACES int ioctl(int descriptor, unsigned long request, ...) {
    va_list arguments;
    va_start(arguments, request);
    int *argument = va_arg(arguments, int *);
    va_end(arguments);
    struct description *d = description_of(descriptor);
    if (d == nullptr) return int_result(-EBADF);
    switch (request) {
    case FIOCLEX: return fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    case FIONCLEX: return fcntl(descriptor, F_SETFD, 0);
    case FIONBIO: d->flags = (d->flags & ~O_NONBLOCK) | (*argument != 0 ? O_NONBLOCK : 0); return 0;
    case FIONREAD: return int_result(count_readable(d, argument));
    default: return int_result(-ENOTTY);
    }
}

REPLACES int isatty(int descriptor) {
    errno = find(descriptor) != nullptr ? ENOTTY : EBADF;
    return 0;
}
