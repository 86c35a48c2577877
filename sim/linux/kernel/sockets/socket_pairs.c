/* socket_pairs.c - socketpair() and pipes. Each end writes directly into the input of the other, so a pair needs
 * no network. A pipe is a pair of streams without a family, which is used in one direction. */
#include <fcntl.h>
#include <limits.h>
#include <sys/param.h>
#include <unistd.h>

#include "linux/kernel/call_result.h"
#include "socket_state.h"

/* These are the defaults of Linux. */
constexpr int PIPE_CAPACITY = 64 << 10;
constexpr int PIPE_CAPACITY_MAX = 1 << 20;

static int open_pair(int family, int type, int flags, int descriptors[2]) {
    const bool is_pipe = family == AF_UNSPEC;
    const int first = socket_open(family, type, flags | (is_pipe ? O_RDONLY : O_RDWR));
    if (first < 0) return first;
    const int second = socket_open(family, type, flags | (is_pipe ? O_WRONLY : O_RDWR));
    if (second < 0) {
        close(first);
        return second;
    }
    struct socket *a = socket_of(description_of(first)), *b = socket_of(description_of(second));
    a->phase = b->phase = SOCKET_PAIRED;
    a->pair = (struct pair){b, .capacity = is_pipe ? PIPE_CAPACITY : DATAGRAMS_CAPACITY};
    b->pair = (struct pair){a, .capacity = a->pair.capacity};
    descriptors[0] = first;
    descriptors[1] = second;
    return 0;
}

REPLACES int socketpair(int domain, int type, int protocol, int descriptors[2]) {
    const int flags = type & (SOCK_CLOEXEC | SOCK_NONBLOCK);
    type &= ~flags;
    if (domain != AF_UNIX) return int_result(-EOPNOTSUPP);
    if (protocol != 0 && protocol != PF_UNIX) return int_result(-EPROTONOSUPPORT);
    if (type != SOCK_STREAM && type != SOCK_SEQPACKET && type != SOCK_DGRAM)
        return int_result(-ESOCKTNOSUPPORT);
    return int_result(open_pair(AF_UNIX, type, flags, descriptors));
}

/* O_DIRECT fails as on a kernel without pipes of packets. */
REPLACES int pipe2(int descriptors[2], int flags) {
    if (flags & ~(O_CLOEXEC | O_NONBLOCK)) return int_result(-EINVAL);
    return int_result(open_pair(AF_UNSPEC, SOCK_STREAM, flags, descriptors));
}

REPLACES int pipe(int descriptors[2]) { return pipe2(descriptors, 0); }

int socket_control_pipe(struct socket *s, int command, int size) {
    if (s == nullptr || !socket_is_pipe(s)) return -EBADF;
    if (command == F_GETPIPE_SZ) return (int)s->pair.capacity;
    if (size < 0 || size > PIPE_CAPACITY_MAX) return size < 0 ? -EINVAL : -EPERM;
    size_t capacity = PIPE_BUF;
    while (capacity < (size_t)size) capacity *= 2;
    if (capacity < socket_readable_size(s->description)) return -EBUSY;
    s->pair.capacity = capacity;
    if (s->pair.other == nullptr) return (int)capacity;
    s->pair.other->pair.capacity = capacity;
    socket_announce(description_is_writable(s->description) ? s : s->pair.other, READY_OUT);
    return (int)capacity;
}

/* ---- transfers ---- */

/* Linux calls a socket writable only while most of its buffer is free. */
bool pair_has_room(const struct socket *reader) {
    if (reader == nullptr) return true;
    if (socket_is_pipe(reader)) return reader->pair.unread + PIPE_BUF <= reader->pair.capacity;
    return reader->pair.unread <= reader->pair.capacity / 4;
}

long pair_write(struct socket *s, const char *bytes, size_t wanted) {
    struct socket *reader = s->pair.other;
    const bool is_stream = s->type == SOCK_STREAM;
    if (s->is_output_shut) return -EPIPE;
    if (reader == nullptr) return -ECONNREFUSED; /* Only a datagram socket is not shut by then. */
    if (reader->is_input_shut) return -EPIPE;
    if (!is_stream && wanted > reader->pair.capacity) return -EMSGSIZE;
    if (is_stream && wanted == 0) return 0;
    const size_t size = MIN(wanted, reader->pair.capacity - reader->pair.unread);
    const bool is_atomic = !is_stream || (socket_is_pipe(s) && wanted <= PIPE_BUF);
    if (is_atomic ? size < wanted : size == 0) return -EAGAIN;
    reader->pair.unread += size;
    socket_deliver(reader, s->local, bytes, size);
    return (long)size;
}

void pair_consume(struct socket *s, size_t size) {
    const bool had_room = pair_has_room(s);
    assert(size <= s->pair.unread);
    s->pair.unread -= size;
    const bool is_edge = pair_has_room(s) && (!had_room || !socket_is_pipe(s));
    if (s->pair.other != nullptr) socket_announce(s->pair.other, is_edge ? READY_OUT : 0);
}

/* ---- the end of a pair ---- */

/* A datagram socket has no connection, so the other end notices nothing until it sends. */
void pair_shut_other_end(const struct socket *s, bool is_input, bool is_output) {
    struct socket *other = s->pair.other;
    if (other == nullptr || s->type == SOCK_DGRAM) return;
    other->is_input_shut |= is_output;
    other->is_output_shut |= is_input;
    socket_announce(other, UINT32_MAX);
}

void pair_separate(const struct socket *s) {
    struct socket *other = s->pair.other;
    other->pair.other = nullptr;
    if (s->type == SOCK_DGRAM) socket_announce(other, READY_OUT);
    else if (!socket_is_pipe(s) && s->input.size > 0) other->error = ECONNRESET;
    pair_shut_other_end(s, true, true);
}
