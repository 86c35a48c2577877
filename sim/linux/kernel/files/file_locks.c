#include "file_locks.h"

#include "linux/kernel/call_result.h"
#include "linux/kernel/threads/scheduler.h"

#include <limits.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <sys/file.h>
#include <unistd.h>

/* The ranges of one owner in one file do not overlap. */
struct lock {
    uint64_t file;                   /* host_stat.id */
    const struct description *owner; /* nullptr: the process. */
    bool is_flock;                   /* These ignore the locks of fcntl(), as on Linux. */
    short type;                      /* F_RDLCK or F_WRLCK; F_UNLCK only in a request. */
    int64_t first, last;
    struct lock *next;
};
static struct lock *locks;

static bool overlap(const struct lock *a, const struct lock *b) {
    return a->file == b->file && a->is_flock == b->is_flock && a->first <= b->last &&
           b->first <= a->last;
}

static const struct lock *find_conflict(const struct lock *request) {
    if (request->type == F_UNLCK) return nullptr;
    for (const struct lock *l = locks; l != nullptr; l = l->next)
        if (l->owner != request->owner && overlap(l, request) &&
            (l->type == F_WRLCK || request->type == F_WRLCK))
            return l;
    return nullptr;
}

static int add(struct lock contents) {
    struct lock *added = malloc(sizeof *added);
    if (added == nullptr) return -ENOLCK;
    *added = contents;
    added->next = locks;
    locks = added;
    return 0;
}

/* Removes the range from the locks of its owner. */
static int unlock(const struct lock *range) {
    for (struct lock **link = &locks; *link != nullptr;) {
        struct lock *l = *link;
        if (l->owner != range->owner || !overlap(l, range)) {
            link = &l->next;
            continue;
        }
        scheduler_wake((const void *)&locks, INT_MAX);
        if (l->first < range->first && l->last > range->last) {
            struct lock rest = *l;
            rest.first = range->last + 1;
            l->last = range->first - 1;
            return add(rest);
        }
        if (l->first < range->first) l->last = range->first - 1;
        else if (l->last > range->last) l->first = range->last + 1;
        else {
            *link = l->next;
            free(l);
        }
    }
    return 0;
}

static int set_lock(struct description *d, const struct lock *request, bool may_wait) {
    if (!may_wait && find_conflict(request) != nullptr) return -EAGAIN;
    description_hold(d);
    while (find_conflict(request) != nullptr)
        scheduler_wait(
            (struct wait){WAIT_FILE_LOCK, (const void *)&locks, DEADLINE_NEVER, nullptr});
    int error = unlock(request);
    if (error == 0 && request->type != F_UNLCK) error = add(*request);
    description_release(d);
    return error;
}

static struct lock whole_file(const struct description *d, bool is_flock) {
    return (struct lock){.file = d->id, .owner = d, .is_flock = is_flock, .last = INT64_MAX};
}

void locks_release_process(const struct description *d) {
    struct lock range = whole_file(d, false);
    range.owner = nullptr;
    unlock(&range);
}

void locks_release_description(const struct description *d) {
    const struct lock of_fcntl = whole_file(d, false), of_flock = whole_file(d, true);
    unlock(&of_fcntl);
    unlock(&of_flock);
}

/* ---- fcntl() and lockf() ---- */

static int parse_range(const struct description *d, const struct flock *given, struct lock *out) {
    int64_t base = 0;
    if (given->l_whence == SEEK_CUR) base = (int64_t)d->offset;
    else if (given->l_whence == SEEK_END && d->kind == DESCRIPTION_FILE)
        base = kernel_host->size(kernel_host, d->file);
    else if (given->l_whence != SEEK_SET) return -EINVAL;
    if (ckd_add(&out->first, base, given->l_start)) return -EOVERFLOW;
    if (out->first < 0) return -EINVAL;
    if (given->l_len > 0 && ckd_add(&out->last, out->first, given->l_len - 1)) return -EOVERFLOW;
    if (given->l_len < 0) {
        out->last = out->first - 1;
        out->first += given->l_len;
    }
    return out->first < 0 ? -EINVAL : 0;
}

static void describe_conflict(const struct lock *conflict, struct flock *out) {
    if (conflict == nullptr) {
        out->l_type = F_UNLCK;
        return;
    }
    *out = (struct flock){
        .l_type = conflict->type,
        .l_whence = SEEK_SET,
        .l_start = conflict->first,
        .l_len = conflict->last == INT64_MAX ? 0 : conflict->last - conflict->first + 1,
        .l_pid = conflict->owner != nullptr ? -1 : getpid()};
}

int locks_control(struct description *d, int command, struct flock *given) {
    struct lock request = whole_file(d, false);
    if (command == F_GETLK || command == F_SETLK || command == F_SETLKW) request.owner = nullptr;
    request.type = given->l_type;
    if (request.type != F_RDLCK && request.type != F_WRLCK && request.type != F_UNLCK)
        return -EINVAL;
    const int error = parse_range(d, given, &request);
    if (error < 0) return error;
    if (command == F_GETLK || command == F_OFD_GETLK) {
        describe_conflict(find_conflict(&request), given);
        return 0;
    }
    if (request.type == F_RDLCK && !description_is_readable(d)) return -EBADF;
    if (request.type == F_WRLCK && !description_is_writable(d)) return -EBADF;
    return set_lock(d, &request, command == F_SETLKW || command == F_OFD_SETLKW);
}

REPLACES int lockf(int descriptor, int command, off_t size) {
    struct flock range = {.l_type = F_WRLCK, .l_whence = SEEK_CUR, .l_len = size};
    switch (command) {
    case F_LOCK: return fcntl(descriptor, F_SETLKW, &range);
    case F_TLOCK: return fcntl(descriptor, F_SETLK, &range);
    case F_ULOCK: range.l_type = F_UNLCK; return fcntl(descriptor, F_SETLK, &range);
    case F_TEST:
        if (fcntl(descriptor, F_GETLK, &range) < 0) return -1;
        return int_result(range.l_type == F_UNLCK ? 0 : -EACCES);
    default: return int_result(-EINVAL);
    }
}
REPLACES_ALSO(lockf, lockf64);

/* ---- flock() ---- */

REPLACES int flock(int descriptor, int operation) {
    struct description *d = description_of(descriptor);
    if (d == nullptr) return int_result(-EBADF);
    struct lock request = whole_file(d, true);
    switch (operation & ~LOCK_NB) {
    case LOCK_SH: request.type = F_RDLCK; break;
    case LOCK_EX: request.type = F_WRLCK; break;
    case LOCK_UN: request.type = F_UNLCK; break;
    default: return int_result(-EINVAL);
    }
    unlock(&request); /* A conversion gives up the old lock first, even if it then fails. */
    return int_result(set_lock(d, &request, !(operation & LOCK_NB)));
}
