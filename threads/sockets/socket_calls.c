/* socket_calls.c - gives sockets their descriptors, and lets threads wait for them. */
#include "socket_calls.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/stat.h>

#include "socket_state.h"
#include "threads/libc/libc_channels.h"
#include "threads/libc/libc_result.h"
#include "threads/process_clocks.h"

static uint64_t deadline_of(const struct socket *s, int flags, struct timeval timeout) {
    if ((flags & MSG_DONTWAIT) || readiness_deadline(s->description) == 0) return 0;
    if (!timerisset(&timeout)) return DEADLINE_NEVER;
    return clocks_deadline_after(&(struct timespec){timeout.tv_sec, timeout.tv_usec * 1000});
}

/* ---- transfers ---- */

struct transfer {
    struct socket *socket;
    struct msghdr header;
    const char *source;
    char *target;
    size_t size, done;
    int flags;
};

static long run(long (*attempt)(void *), struct transfer *t, struct timeval timeout) {
    const long result = readiness_await(attempt, t, deadline_of(t->socket, t->flags, timeout));
    return t->done > 0 ? (long)t->done : result;
}

static long try_send(void *argument) {
    struct transfer *t = argument;
    const long sent = t->socket->type == SOCK_DGRAM
                          ? datagram_write(t->socket, &t->header, t->source, t->size)
                          : stream_write(t->socket, t->source + t->done, t->size - t->done);
    network_flush();
    if (sent < 0) return sent;
    t->done += (size_t)sent;
    return t->done == t->size ? 0 : -EAGAIN;
}

long socket_send(struct socket *s, const struct msghdr *header, const void *bytes, size_t size,
                 int flags) {
    struct transfer t = {s, *header, .source = bytes, .size = size, .flags = flags};
    return run(try_send, &t, s->options.send_timeout);
}

static long try_receive(void *argument) {
    struct transfer *t = argument;
    const bool is_peek = t->flags & MSG_PEEK;
    if (t->socket->type == SOCK_DGRAM)
        return datagram_read(t->socket, &t->header, t->target, t->size, is_peek);
    t->header.msg_namelen = 0;
    for (;;) {
        const long size = stream_read(t->socket, t->target + t->done, t->size - t->done, is_peek);
        network_flush();
        if (size <= 0) return size;
        t->done += (size_t)size;
        if (t->done == t->size || is_peek || !(t->flags & MSG_WAITALL)) return 0;
    }
}

long socket_receive(struct socket *s, struct msghdr *header, void *bytes, size_t size, int flags) {
    struct transfer t = {s, *header, .target = bytes, .size = size, .flags = flags};
    if (flags & MSG_ERRQUEUE) return -EAGAIN;
    const long result = run(try_receive, &t, s->options.receive_timeout);
    if (result >= 0) header->msg_namelen = t.header.msg_namelen;
    return result;
}

size_t socket_readable_size(const struct socket *s) {
    return s->type == SOCK_DGRAM ? datagram_next_size(s) : s->input.size;
}

/* ---- descriptions ---- */

static long read_socket(struct description *d, void *bytes, size_t size) {
    if (size == 0) return 0;
    const long result = socket_receive(socket_of(d), &(struct msghdr){0}, bytes, size, 0);
    return result > (long)size ? (long)size : result;
}

static long write_socket(struct description *d, const void *bytes, size_t size) {
    return socket_send(socket_of(d), &(struct msghdr){0}, bytes, size, 0);
}

static struct socket *first_unaccepted(const struct socket *listener) {
    struct socket *s = sockets;
    while (s != NULL && s->listener != listener) s = s->next;
    return s;
}

static uint32_t events_of(const struct description *d) {
    const struct socket *s = socket_of(d);
    const bool has_ended = s->stream.has_ended || s->is_input_shut;
    const uint32_t events = (s->error != 0 ? POLLERR : 0U) | (s->input.size > 0 ? READY_IN : 0U) |
                            (has_ended ? READY_IN | POLLRDHUP : 0U) |
                            (has_ended && s->is_output_shut ? POLLHUP : 0U);
    if (s->type == SOCK_DGRAM) return events | READY_OUT;
    switch (s->phase) {
    case SOCKET_FRESH: return READY_OUT | POLLHUP;
    case SOCKET_LISTENING: return first_unaccepted(s) != NULL ? READY_IN : 0;
    case SOCKET_DIALING: return 0;
    case SOCKET_OPEN: return events | (stream_has_room(s) || s->is_output_shut ? READY_OUT : 0U);
    case SOCKET_ENDED: break;
    }
    return events | READY_IN | READY_OUT | POLLRDHUP | POLLHUP;
}

static void stop_listening(struct socket *listener) {
    listener->phase = SOCKET_FRESH;
    for (struct socket *s; (s = first_unaccepted(listener)) != NULL;) {
        s->listener = NULL;
        stream_abort(s);
    }
}

static void close_socket(const struct description *d) {
    struct socket *s = socket_of(d);
    if (s == NULL) return; /* It got no descriptor. */
    s->description = NULL;
    if (s->phase == SOCKET_LISTENING) stop_listening(s);
    if (s->type == SOCK_STREAM) stream_close(s);
    else socket_free(s);
    network_flush();
}

static const struct waitable socket_type = {S_IFSOCK | 0777, read_socket, write_socket, events_of,
                                            close_socket};

struct socket *socket_of(const struct description *d) {
    struct socket **state = (struct socket **)readiness_state(d, &socket_type);
    return state != NULL ? *state : NULL;
}

static int give_descriptor(struct socket *s, int flags) {
    const int descriptor = readiness_open(&socket_type, sizeof(struct socket *), O_RDWR | flags);
    if (descriptor < 0) return descriptor;
    s->listener = NULL;
    s->description = description_of(descriptor);
    *(struct socket **)s->description->state = s;
    return descriptor;
}

/* The kernel has no IPv6, which programs expect of some machines. */
REPLACES int socket(int family, int type, int protocol) {
    const int flags = type & (SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (network_place.node == 0)
        runtime_unsupported("socket", "constructors and state machines have no network");
    type = family == AF_NETLINK ? SOCK_DGRAM : type & ~flags;
    if (family != AF_INET && family != AF_UNIX && family != AF_NETLINK)
        return int_result(-EAFNOSUPPORT);
    if (type != SOCK_STREAM && type != SOCK_DGRAM) return int_result(-ESOCKTNOSUPPORT);
    if (protocol != 0 && protocol != (type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP))
        return int_result(-EPROTONOSUPPORT);
    struct socket *s = socket_new(family, type);
    const int descriptor = give_descriptor(s, flags);
    if (descriptor < 0) socket_free(s);
    return int_result(descriptor);
}

/* Sets errno if the result is NULL. */
static struct socket *find_socket(int descriptor, const char *call) {
    const struct description *d = description_of(descriptor);
    const struct channel_end *end = channel_end_of(d);
    if (end != NULL && end->type != CHANNEL_PIPE)
        runtime_unsupported(call, "the sockets of socketpair() have no addresses");
    return socket_of(d) != NULL ? socket_of(d) : null_result(d == NULL ? -EBADF : -ENOTSOCK);
}

/* ---- connections ---- */

REPLACES int bind(int descriptor, __CONST_SOCKADDR_ARG address, socklen_t size) {
    struct socket *s = find_socket(descriptor, "bind");
    return s != NULL ? int_result(address_bind(s, ADDRESS_OF(address), size)) : -1;
}

REPLACES int listen(int descriptor, int backlog) {
    (void)backlog;
    struct socket *s = find_socket(descriptor, "listen");
    if (s == NULL) return -1;
    if (s->type != SOCK_STREAM) return int_result(-EOPNOTSUPP);
    if (s->phase != SOCKET_FRESH) return int_result(s->phase == SOCKET_LISTENING ? 0 : -EINVAL);
    address_bind_any(s);
    if (socket_bound_to(SOCK_STREAM, s->local) != NULL && !s->options.reuses_port)
        return int_result(-EADDRINUSE);
    s->phase = SOCKET_LISTENING;
    return 0;
}

static long try_accept(void *argument) {
    const struct socket *listener = argument;
    if (listener->phase != SOCKET_LISTENING) return -EINVAL;
    return first_unaccepted(listener) != NULL ? 0 : -EAGAIN;
}

REPLACES int accept4(int descriptor, __SOCKADDR_ARG address, socklen_t *size, int flags) {
    struct socket *listener = find_socket(descriptor, "accept");
    if (listener == NULL) return -1;
    if (flags & ~(SOCK_CLOEXEC | SOCK_NONBLOCK)) return int_result(-EINVAL);
    struct description *d = description_of(descriptor);
    description_hold(d);
    long result = readiness_await(try_accept, listener,
                                  deadline_of(listener, 0, listener->options.receive_timeout));
    if (result == 0) {
        struct socket *s = first_unaccepted(listener);
        address_report(s, s->peer, ADDRESS_OF(address), size);
        result = give_descriptor(s, flags);
    }
    description_release(d);
    return int_result(result);
}

REPLACES int accept(int descriptor, __SOCKADDR_ARG address, socklen_t *size) {
    return accept4(descriptor, address, size, 0);
}

static long try_connect(void *argument) {
    struct socket *s = argument;
    if (s->phase == SOCKET_DIALING) return -EAGAIN;
    if (s->stream.peer_token != 0) return 0;
    s->phase = SOCKET_FRESH;
    return s->error != 0 ? -socket_take_error(s) : -ECONNABORTED;
}

/* A Unix socket gets its answer within the event, so it waits even with O_NONBLOCK. */
static long dial(struct description *d, struct socket *s) {
    const uint64_t deadline_us =
        s->family == AF_UNIX ? DEADLINE_NEVER : deadline_of(s, 0, s->options.send_timeout);
    stream_dial(s);
    network_flush();
    if (deadline_us == 0) return -EINPROGRESS;
    description_hold(d);
    const long result = readiness_await(try_connect, s, deadline_us);
    description_release(d);
    return result == -EAGAIN ? -EINPROGRESS : result;
}

REPLACES int connect(int descriptor, __CONST_SOCKADDR_ARG address, socklen_t size) {
    struct socket *s = find_socket(descriptor, "connect");
    struct segment route;
    if (s == NULL) return -1;
    if (s->family == AF_NETLINK) return 0;
    if (s->phase == SOCKET_DIALING) return int_result(-EALREADY);
    if (s->phase == SOCKET_ENDED) return int_result(try_connect(s));
    if (s->type == SOCK_STREAM && s->phase != SOCKET_FRESH) return int_result(-EISCONN);
    const int error = address_route(s, ADDRESS_OF(address), size, &route);
    if (error < 0) return int_result(error);
    s->local = route.source;
    s->peer = route.target;
    if (s->type == SOCK_STREAM) return int_result(dial(description_of(descriptor), s));
    s->phase = SOCKET_OPEN;
    return 0;
}

int socket_shut_down(struct socket *s, bool is_input, bool is_output) {
    const bool is_connected = s->phase == SOCKET_OPEN || s->phase == SOCKET_LISTENING;
    if (s->phase == SOCKET_LISTENING && is_input) stop_listening(s);
    if (s->phase == SOCKET_DIALING) stream_abort(s);
    if (s->type == SOCK_DGRAM) s->is_output_shut |= is_output;
    else if (s->phase == SOCKET_OPEN && is_output) stream_finish(s);
    if (s->type == SOCK_DGRAM || s->phase == SOCKET_OPEN) s->is_input_shut |= is_input;
    socket_announce(s, UINT32_MAX);
    network_flush();
    return is_connected ? 0 : -ENOTCONN;
}

int socket_name(const struct socket *s, bool is_of_peer, struct sockaddr *out, socklen_t *size) {
    if (is_of_peer && s->phase != SOCKET_OPEN) return -ENOTCONN;
    address_report(s, is_of_peer ? s->peer : s->local, out, size);
    return 0;
}
