#include "named_pipes.h"

#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "link_host.h"
#include "linux/kernel/events/readiness.h"
#include "linux/kernel/system_calls.h"
#include "linux/kernel/threads/scheduler.h"
#include "process_hooks.h"

enum { CAPACITY = 64 << 10 /* The default of Linux. */ };

/* It exists while any end is open. */
static struct fifo {
    /* The pipe keeps its file open, so that no other file gets the file's id. */
    struct description *file;
    struct end *ends;
    uint64_t reader_opens, writer_opens; /* These only grow. */
    size_t size;
    char bytes[CAPACITY];
    struct fifo *next;
} *fifos;

struct end {
    struct fifo *fifo;
    const struct description *description;
    uint64_t
        earlier_peers; /* The opens of the other kind of end that were closed before this one was opened. */
    struct end *next;
};

/* ---- the other ends ---- */

static uint64_t count_ends(const struct fifo *f, bool (*has_kind)(const struct description *)) {
    uint64_t count = 0;
    for (const struct end *e = f->ends; e != nullptr; e = e->next)
        count += has_kind(e->description);
    return count;
}

static uint64_t count_readers(const struct fifo *f) {
    return count_ends(f, description_is_readable);
}
static uint64_t count_writers(const struct fifo *f) {
    return count_ends(f, description_is_writable);
}

static bool has_met_peer(const struct end *e) {
    const bool is_reader = description_is_readable(e->description);
    return (is_reader ? e->fifo->writer_opens : e->fifo->reader_opens) > e->earlier_peers;
}

static void announce(const struct fifo *f, uint32_t events) {
    for (const struct end *e = f->ends; e != nullptr; e = e->next)
        readiness_announce(e->description, events);
}

/* ---- transfers ---- */

struct transfer {
    struct fifo *fifo;
    size_t size;
};

static long try_read(void *argument) {
    const struct transfer *t = argument;
    if (t->size > 0 && t->fifo->size == 0 && count_writers(t->fifo) > 0) return -EAGAIN;
    return (long)MIN(t->size, t->fifo->size);
}

static long read_fifo(struct description *d, void *bytes, size_t size) {
    struct fifo *f = ((struct end *)d->state)->fifo;
    const long count =
        readiness_await(try_read, &(struct transfer){f, size}, readiness_deadline(d));
    if (count <= 0) return count;
    memcpy(bytes, f->bytes, (size_t)count);
    f->size -= (size_t)count;
    memmove(f->bytes, f->bytes + count, f->size);
    announce(f, READY_OUT);
    return count;
}

/* A write of up to PIPE_BUF bytes is atomic. */
static long try_write(void *argument) {
    const struct transfer *t = argument;
    const size_t room = CAPACITY - t->fifo->size;
    if (count_readers(t->fifo) == 0) return -EPIPE;
    return room < MIN(t->size, PIPE_BUF) ? -EAGAIN : (long)MIN(t->size, room);
}

static long write_fifo(struct description *d, const void *bytes, size_t size) {
    struct fifo *f = ((struct end *)d->state)->fifo;
    size_t done = 0;
    while (done < size) {
        const long count =
            readiness_await(try_write, &(struct transfer){f, size - done}, readiness_deadline(d));
        if (count < 0) return done > 0 ? (long)done : count;
        memcpy(f->bytes + f->size, (const char *)bytes + done, (size_t)count);
        f->size += (size_t)count;
        done += (size_t)count;
        announce(f, READY_IN);
    }
    return (long)done;
}

static uint32_t events_of(const struct description *d) {
    const struct end *e = d->state;
    const struct fifo *f = e->fifo;
    uint32_t events = 0;
    if (description_is_readable(d) && f->size > 0) events |= READY_IN;
    if (description_is_writable(d) && f->size + PIPE_BUF <= CAPACITY) events |= READY_OUT;
    if (count_writers(f) == 0 && has_met_peer(e)) events |= POLLHUP;
    return count_readers(f) == 0 ? events | POLLERR : events;
}

/* ---- the life of an end ---- */

static void free_if_unused(struct fifo *f) {
    if (f->ends != nullptr) return;
    struct fifo **link = &fifos;
    while (*link != f) link = &(*link)->next;
    *link = f->next;
    description_release(f->file);
    free(f);
}

static void close_end(const struct description *d) {
    const struct end *e = d->state;
    assert(e->fifo != nullptr); /* The descriptor of the file was free for it. */
    struct end **link = &e->fifo->ends;
    while (*link != e) link = &(*link)->next;
    *link = e->next;
    announce(e->fifo, POLLHUP | POLLERR);
    free_if_unused(e->fifo);
}

static size_t count_readable(const struct description *d) {
    return ((const struct end *)d->state)->fifo->size;
}

static const struct waitable end_type = {S_IFIFO | 0600, read_fifo, write_fifo,
                                         events_of,      close_end, count_readable};

static struct fifo *fifo_of(struct description *file) {
    struct fifo *f = fifos;
    while (f != nullptr && f->file->id != file->id) f = f->next;
    if (f != nullptr) return f;
    f = process_allocate(sizeof *f);
    f->file = file;
    f->next = fifos;
    description_hold(file);
    return fifos = f;
}

static long try_meet(void *end) { return has_met_peer(end) ? 0 : -EAGAIN; }

static long open_end(struct fifo *f, int flags) {
    const bool is_lone_writer = (flags & O_ACCMODE) == O_WRONLY && count_readers(f) == 0;
    const int descriptor = is_lone_writer && (flags & O_NONBLOCK)
                               ? -ENXIO
                               : readiness_open(&end_type, sizeof(struct end), flags);
    if (descriptor < 0) {
        free_if_unused(f);
        return descriptor;
    }
    struct description *d = description_of(descriptor);
    struct end *e = d->state;
    *e = (struct end){f, d,
                      description_is_readable(d) ? f->writer_opens - count_writers(f)
                                                 : f->reader_opens - count_readers(f),
                      f->ends};
    f->ends = e;
    f->reader_opens += description_is_readable(d);
    f->writer_opens += description_is_writable(d);
    announce(f, 0);
    description_hold(d);
    const long error = flags & O_NONBLOCK ? 0 : readiness_await(try_meet, e, DEADLINE_NEVER);
    description_release(d);
    if (error < 0) close(descriptor);
    return error < 0 ? error : descriptor;
}

long named_pipes_finish_open(long descriptor, int flags) {
    struct description *file = descriptor >= 0 ? description_of((int)descriptor) : nullptr;
    if (file == nullptr || file->kind != DESCRIPTION_FILE || (flags & O_PATH) ||
        !S_ISFIFO(link_change_attributes(file->id, (struct file_attributes){0}).mode))
        return descriptor;
    if (node_link->role == LINK_CLIENT)
        kernel_unsupported("open", "a FIFO cannot connect a client with its server");
    struct fifo *f = fifo_of(file);
    close((int)descriptor);
    return open_end(f, flags & (O_ACCMODE | O_NONBLOCK | O_CLOEXEC));
}

/* Only root may create a device. */
long named_pipes_create(int directory, const char *name, mode_t mode) {
    if (!S_ISFIFO(mode) && !S_ISREG(mode) && (mode & S_IFMT) != 0) return -EPERM;
    const int descriptor = openat(directory, name, O_WRONLY | O_CREAT | O_EXCL, mode & ALLPERMS);
    if (descriptor < 0) return -errno;
    struct stat status;
    if (S_ISFIFO(mode) && fstat(descriptor, &status) == 0)
        link_change_attributes(
            status.st_ino, (struct file_attributes){.mode = S_IFIFO | (status.st_mode & ALLPERMS)});
    return from_libc(close(descriptor));
}
