#include "libc_channels.h"

#include "libc_result.h"
#include "threads/process_clocks.h"

#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

/* These are the defaults of Linux, which also counts its own overhead against that of a socket. */
enum { PIPE_CAPACITY = 64 << 10, PIPE_CAPACITY_MAX = 1 << 20, SOCKET_CAPACITY = 208 << 10 };

struct message {
    struct message *next;
    size_t start, end; /* The bytes that are still unread. */
    char bytes[];
};

struct transfer {
    struct channel_end *end;
    const char *source;
    char *target;
    size_t size, done;
    int flags;
};

static size_t min(size_t a, size_t b) { return a < b ? a : b; }

static bool is_stream(const struct channel_end *end) {
    return end->type == CHANNEL_PIPE || end->type == SOCK_STREAM;
}

/* Linux calls a socket writable only while most of its buffer is free. */
static bool has_room(const struct channel_end *reader) {
    if (reader->type == CHANNEL_PIPE) return reader->size + PIPE_BUF <= reader->capacity;
    return reader->size <= reader->capacity / 4;
}

static long run(struct description *d, long (*attempt)(void *), struct transfer *transfer,
                struct timeval timeout) {
    uint64_t deadline_us = transfer->flags & MSG_DONTWAIT ? 0 : readiness_deadline(d);
    if (deadline_us != 0 && timerisset(&timeout))
        deadline_us =
            clocks_deadline_after(&(struct timespec){timeout.tv_sec, timeout.tv_usec * 1000});
    const long result = readiness_await(attempt, transfer, deadline_us);
    return result < 0 && transfer->done > 0 ? (long)transfer->done : result;
}

/* ---- sending ---- */

static int append(struct channel_end *reader, const char *bytes, size_t size) {
    struct message *message = malloc(sizeof *message + size);
    if (message == NULL) return -ENOMEM;
    *message = (struct message){.end = size};
    memcpy(message->bytes, bytes, size);
    *reader->last = message;
    reader->last = &message->next;
    reader->size += size;
    readiness_announce(reader->description, READY_IN);
    return 0;
}

static long try_send(void *argument) {
    struct transfer *t = argument;
    struct channel_end *reader = t->end->peer;
    if (t->end->is_output_shut) return -EPIPE;
    if (reader == NULL) return -ECONNREFUSED; /* Only a datagram socket is not shut by then. */
    if (reader->is_input_shut) return -EPIPE;
    if (!is_stream(reader) && t->size > reader->capacity) return -EMSGSIZE;
    if (is_stream(reader) && t->size == 0) return 0;
    const size_t size = min(t->size - t->done, reader->capacity - reader->size);
    const bool is_atomic =
        !is_stream(reader) || (reader->type == CHANNEL_PIPE && t->size <= PIPE_BUF);
    if (is_atomic ? size < t->size : size == 0) return -EAGAIN;
    const int error = append(reader, t->source + t->done, size);
    if (error < 0) return error;
    t->done += size;
    return t->done == t->size ? (long)t->done : -EAGAIN;
}

/* The thread that it wakes may run before this one continues. */
long channel_send(struct description *d, const void *bytes, size_t size, int flags) {
    struct transfer transfer = {.end = d->state, .source = bytes, .size = size, .flags = flags};
    const long result = run(d, try_send, &transfer, transfer.end->send_timeout);
    scheduler_preemption_point();
    return result;
}

/* ---- receiving ---- */

/* Removes bytes from the first message, and the message itself once it has none. */
static void consume(struct channel_end *end, size_t size) {
    struct message *message = end->first;
    const bool had_room = has_room(end);
    message->start += size;
    end->size -= size;
    const bool is_finished = message->start == message->end;
    if (is_finished) {
        end->first = message->next;
        if (end->first == NULL) end->last = &end->first;
        free(message);
    }
    const bool is_edge = has_room(end) && (!had_room || (end->type != CHANNEL_PIPE && is_finished));
    if (end->peer != NULL) readiness_announce(end->peer->description, is_edge ? READY_OUT : 0);
}

static long take_message(const struct transfer *t) {
    const size_t size = t->end->first->end;
    memcpy(t->target, t->end->first->bytes, min(size, t->size));
    if (!(t->flags & MSG_PEEK)) consume(t->end, size);
    return (long)size;
}

static void take_bytes(struct transfer *t) {
    for (struct message *m = t->end->first, *next; m != NULL && t->done < t->size; m = next) {
        const size_t size = min(m->end - m->start, t->size - t->done);
        memcpy(t->target + t->done, m->bytes + m->start, size);
        t->done += size;
        next = m->next;
        if (!(t->flags & MSG_PEEK)) consume(t->end, size);
    }
}

static long try_receive(void *argument) {
    struct transfer *t = argument;
    struct channel_end *end = t->end;
    if (is_stream(end)) {
        const bool wants_all = (t->flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL;
        take_bytes(t);
        if (t->done == t->size || (t->done > 0 && (!wants_all || end->is_input_shut)))
            return (long)t->done;
    } else if (end->first != NULL && end->error == 0) {
        return take_message(t);
    }
    const int error = end->error;
    end->error = 0;
    if (error != 0) return -error;
    return end->is_input_shut ? 0 : -EAGAIN;
}

long channel_receive(struct description *d, void *bytes, size_t size, int flags) {
    struct transfer transfer = {.end = d->state, .target = bytes, .size = size, .flags = flags};
    return run(d, try_receive, &transfer, transfer.end->receive_timeout);
}

size_t channel_readable_size(const struct channel_end *end) {
    const struct channel_end *reader = description_is_readable(end->description) ? end : end->peer;
    if (reader == NULL || reader->first == NULL) return 0;
    return reader->type == SOCK_DGRAM ? reader->first->end : reader->size;
}

/* ---- the end of a channel ---- */

static void shut(struct channel_end *end, bool is_input, bool is_output) {
    end->is_input_shut |= is_input;
    end->is_output_shut |= is_output;
    readiness_announce(end->description, UINT32_MAX);
}

/* A datagram socket has no connection, so its peer notices nothing until it sends. */
void channel_shut_down(struct channel_end *end, bool is_input, bool is_output) {
    shut(end, is_input, is_output);
    /* NOLINTNEXTLINE(readability-suspicious-call-argument): this end's output is the peer's input. */
    if (end->peer != NULL && end->type != SOCK_DGRAM) shut(end->peer, is_output, is_input);
}

static void end_close(const struct description *d) {
    struct channel_end *end = d->state, *peer = end->peer;
    if (peer != NULL) {
        const bool is_connection = end->type == SOCK_STREAM || end->type == SOCK_SEQPACKET;
        if (is_connection && end->first != NULL) peer->error = ECONNRESET;
        peer->peer = end->peer = NULL;
        if (end->type != SOCK_DGRAM) shut(peer, true, true);
        else readiness_announce(peer->description, READY_OUT);
    }
    while (end->first != NULL) consume(end, end->first->end - end->first->start);
}

/* ---- descriptions ---- */

static long end_read(struct description *d, void *bytes, size_t size) {
    const long result = size > 0 ? channel_receive(d, bytes, size, 0) : 0;
    return result > 0 ? (long)min((size_t)result, size) : result;
}

static long end_write(struct description *d, const void *bytes, size_t size) {
    return channel_send(d, bytes, size, 0);
}

static uint32_t pipe_events(const struct description *d) {
    const struct channel_end *end = d->state;
    if (description_is_readable(d))
        return (end->first != NULL ? READY_IN : 0U) | (end->peer == NULL ? POLLHUP : 0U);
    if (end->peer == NULL) return READY_OUT | POLLERR;
    return has_room(end->peer) ? READY_OUT : 0;
}

static uint32_t socket_events(const struct description *d) {
    const struct channel_end *end = d->state;
    uint32_t events = end->error != 0 ? POLLERR : 0;
    if (end->first != NULL) events |= READY_IN;
    if (end->is_input_shut) events |= READY_IN | POLLRDHUP;
    if (end->is_input_shut && end->is_output_shut) events |= POLLHUP;
    if (end->peer == NULL || has_room(end->peer)) events |= READY_OUT | POLLWRBAND;
    return events;
}

static const struct waitable pipe_type = {S_IFIFO | 0600, end_read, end_write, pipe_events,
                                          end_close};
static const struct waitable socket_type = {S_IFSOCK | 0777, end_read, end_write, socket_events,
                                            end_close};

struct channel_end *channel_end_of(const struct description *d) {
    struct channel_end *end = readiness_state(d, &pipe_type);
    return end != NULL ? end : readiness_state(d, &socket_type);
}

static int open_end(int type, int flags) {
    const bool is_pipe = type == CHANNEL_PIPE;
    const int descriptor =
        readiness_open(is_pipe ? &pipe_type : &socket_type, sizeof(struct channel_end), flags);
    if (descriptor < 0) return descriptor;
    const struct description *d = description_of(descriptor);
    struct channel_end *end = d->state;
    *end = (struct channel_end){.type = type,
                                .description = d,
                                .last = &end->first,
                                .capacity = is_pipe ? PIPE_CAPACITY : SOCKET_CAPACITY};
    return descriptor;
}

int channel_open(int type, int flags, int descriptors[2]) {
    const int first = open_end(type, flags | (type == CHANNEL_PIPE ? O_RDONLY : O_RDWR));
    if (first < 0) return first;
    const int second = open_end(type, flags | (type == CHANNEL_PIPE ? O_WRONLY : O_RDWR));
    if (second < 0) {
        close(first);
        return second;
    }
    struct channel_end *a = description_of(first)->state, *b = description_of(second)->state;
    a->peer = b;
    b->peer = a;
    descriptors[0] = first;
    descriptors[1] = second;
    return 0;
}

/* ---- pipes ---- */

/* O_DIRECT fails as on a kernel without pipes of packets. */
REPLACES int pipe2(int descriptors[2], int flags) {
    if (flags & ~(O_CLOEXEC | O_NONBLOCK)) return int_result(-EINVAL);
    return int_result(channel_open(CHANNEL_PIPE, flags, descriptors));
}

REPLACES int pipe(int descriptors[2]) { return pipe2(descriptors, 0); }

int channel_control_pipe(const struct description *d, int command, int size) {
    struct channel_end *end = readiness_state(d, &pipe_type);
    if (end == NULL) return -EBADF;
    if (command == F_GETPIPE_SZ) return (int)end->capacity;
    if (size < 0 || size > PIPE_CAPACITY_MAX) return size < 0 ? -EINVAL : -EPERM;
    size_t capacity = PIPE_BUF;
    while (capacity < (size_t)size) capacity *= 2;
    if (capacity < channel_readable_size(end)) return -EBUSY;
    end->capacity = capacity;
    if (end->peer == NULL) return (int)capacity;
    end->peer->capacity = capacity;
    readiness_announce(description_is_writable(d) ? d : end->peer->description, READY_OUT);
    return (int)capacity;
}
