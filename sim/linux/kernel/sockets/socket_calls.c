/* socket_calls.c - gives sockets their descriptors, and connects them. */
#include "socket_calls.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <sys/stat.h>

#include "linux/kernel/call_result.h"
#include "linux/kernel/threads/scheduler.h"
#include "socket_state.h"

/* ---- descriptions ---- */

static struct socket *first_unaccepted(const struct socket *listener) {
    struct socket *s = sockets;
    while (s != nullptr && (s->listener != listener ||
                            (s->stream.is_half_open && listener->phase == SOCKET_LISTENING)))
        s = s->next;
    return s;
}

static uint32_t events_of(const struct description *d) {
    const struct socket *s = socket_of(d);
    const bool has_ended = s->stream.has_ended || s->is_input_shut;
    const uint32_t events = (s->error != 0 ? POLLERR : 0U) | (s->input.size > 0 ? READY_IN : 0U) |
                            (has_ended ? READY_IN | POLLRDHUP : 0U) |
                            (has_ended && s->is_output_shut ? POLLHUP : 0U);
    if (s->type == SOCK_DGRAM && s->phase != SOCKET_PAIRED) return events | READY_OUT;
    switch (s->phase) {
    case SOCKET_FRESH: return READY_OUT | POLLHUP;
    case SOCKET_LISTENING: return first_unaccepted(s) != nullptr ? READY_IN : 0;
    case SOCKET_DIALING: return 0;
    case SOCKET_OPEN: return events | (stream_has_room(s) || s->is_output_shut ? READY_OUT : 0U);
    case SOCKET_PAIRED:
        return events | (pair_has_room(s->pair.other) ? READY_OUT | POLLWRBAND : 0U);
    case SOCKET_ENDED: break;
    }
    return events | READY_IN | READY_OUT | POLLRDHUP | POLLHUP;
}

static uint32_t pipe_events(const struct description *d) {
    const struct socket *s = socket_of(d), *other = s->pair.other;
    if (description_is_readable(d))
        return (s->input.size > 0 ? READY_IN : 0U) | (other == nullptr ? POLLHUP : 0U);
    return (pair_has_room(other) ? READY_OUT : 0U) | (other == nullptr ? POLLERR : 0U);
}

static void stop_listening(struct socket *listener) {
    listener->phase = SOCKET_FRESH;
    for (struct socket *s; (s = first_unaccepted(listener)) != nullptr;) {
        s->listener = nullptr;
        stream_abort(s);
    }
}

static void close_socket(const struct description *d) {
    struct socket *s = socket_of(d);
    if (s == nullptr) return; /* It got no descriptor. */
    s->description = nullptr;
    if (s->phase == SOCKET_LISTENING) stop_listening(s);
    if (s->pair.other != nullptr) pair_separate(s);
    if (stream_is_active(s)) stream_close(s);
    else socket_free(s);
    network_flush();
}

static const struct waitable socket_type = {S_IFSOCK | 0777, socket_read,  socket_write,
                                            events_of,       close_socket, socket_readable_size};
static const struct waitable pipe_type = {S_IFIFO | 0600, socket_read,  socket_write,
                                          pipe_events,    close_socket, socket_readable_size};

struct socket *socket_of(const struct description *d) {
    if (d == nullptr || (d->waitable != &socket_type && d->waitable != &pipe_type)) return nullptr;
    return *(struct socket **)d->state;
}

static int give_descriptor(struct socket *s, int flags) {
    const struct waitable *type = socket_is_pipe(s) ? &pipe_type : &socket_type;
    const int descriptor = readiness_open(type, sizeof(struct socket *), flags);
    if (descriptor < 0) return descriptor;
    s->listener = nullptr;
    s->description = description_of(descriptor);
    *(struct socket **)s->description->state = s;
    return descriptor;
}

int socket_open(int family, int type, int flags) {
    struct socket *s = socket_new(family, type);
    const int descriptor = give_descriptor(s, flags);
    if (descriptor < 0) socket_free(s);
    return descriptor;
}

/* The kernel has no IPv6, which programs expect of some machines. */
REPLACES int socket(int family, int type, int protocol) {
    const int flags = type & (SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (network_place.node == 0)
        kernel_unsupported("socket", "constructors and state machines have no network");
    type = family == AF_NETLINK ? SOCK_DGRAM : type & ~flags;
    if (family != AF_INET && family != AF_UNIX && family != AF_NETLINK)
        return int_result(-EAFNOSUPPORT);
    if (type != SOCK_STREAM && type != SOCK_DGRAM) return int_result(-ESOCKTNOSUPPORT);
    if (protocol != 0 && protocol != (type == SOCK_STREAM ? IPPROTO_TCP : IPPROTO_UDP))
        return int_result(-EPROTONOSUPPORT);
    return int_result(socket_open(family, type, O_RDWR | flags));
}

struct socket *socket_find(int descriptor) {
    const struct description *d = description_of(descriptor);
    if (readiness_state(d, &socket_type) != nullptr) return socket_of(d);
    return null_result(d == nullptr ? -EBADF : -ENOTSOCK);
}

static struct socket *find_unpaired(int descriptor, const char *call) {
    struct socket *s = socket_find(descriptor);
    if (s != nullptr && s->phase == SOCKET_PAIRED)
        kernel_unsupported(call, "the sockets of socketpair() have no addresses");
    return s;
}

/* ---- connections ---- */

REPLACES int bind(int descriptor, __CONST_SOCKADDR_ARG address, socklen_t size) {
    struct socket *s = find_unpaired(descriptor, "bind");
    return s != nullptr ? int_result(address_bind(s, ADDRESS_OF(address), size)) : -1;
}

REPLACES int listen(int descriptor, int backlog) {
    (void)backlog;
    struct socket *s = find_unpaired(descriptor, "listen");
    if (s == nullptr) return -1;
    if (s->type != SOCK_STREAM) return int_result(-EOPNOTSUPP);
    if (s->phase != SOCKET_FRESH) return int_result(s->phase == SOCKET_LISTENING ? 0 : -EINVAL);
    address_bind_any(s);
    if (socket_bound_to(SOCK_STREAM, s->local) != nullptr && !s->options.reuses_port)
        return int_result(-EADDRINUSE);
    s->phase = SOCKET_LISTENING;
    return 0;
}

static long try_accept(void *argument) {
    const struct socket *listener = argument;
    if (listener->phase != SOCKET_LISTENING) return -EINVAL;
    return first_unaccepted(listener) != nullptr ? 0 : -EAGAIN;
}

REPLACES int accept4(int descriptor, __SOCKADDR_ARG address, socklen_t *size, int flags) {
    struct socket *listener = find_unpaired(descriptor, "accept");
    if (listener == nullptr) return -1;
    if (flags & ~(SOCK_CLOEXEC | SOCK_NONBLOCK)) return int_result(-EINVAL);
    description_hold(listener->description);
    long result = readiness_await(try_accept, listener,
                                  socket_deadline(listener, 0, listener->options.receive_timeout));
    if (result == 0) {
        struct socket *s = first_unaccepted(listener);
        address_report(s, s->peer, ADDRESS_OF(address), size);
        result = give_descriptor(s, O_RDWR | flags);
    }
    description_release(listener->description);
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
static long dial(struct socket *s) {
    const uint64_t deadline_us =
        s->family == AF_UNIX ? DEADLINE_NEVER : socket_deadline(s, 0, s->options.send_timeout);
    stream_dial(s);
    network_flush();
    if (deadline_us == 0) return -EINPROGRESS;
    description_hold(s->description);
    const long result = readiness_await(try_connect, s, deadline_us);
    description_release(s->description);
    return result == -EAGAIN ? -EINPROGRESS : result;
}

REPLACES int connect(int descriptor, __CONST_SOCKADDR_ARG address, socklen_t size) {
    struct socket *s = find_unpaired(descriptor, "connect");
    struct segment route;
    if (s == nullptr) return -1;
    if (s->family == AF_NETLINK) return 0;
    if (s->phase == SOCKET_DIALING) return int_result(-EALREADY);
    if (s->phase == SOCKET_ENDED) return int_result(try_connect(s));
    if (s->type == SOCK_STREAM && s->phase != SOCKET_FRESH) return int_result(-EISCONN);
    const int error = address_route(s, ADDRESS_OF(address), size, &route);
    if (error < 0) return int_result(error);
    s->local = route.source;
    s->peer = route.target;
    if (s->type == SOCK_STREAM) return int_result(dial(s));
    s->phase = SOCKET_OPEN;
    return 0;
}

static bool has_peer(const struct socket *s) {
    return s->phase == SOCKET_OPEN || s->phase == SOCKET_PAIRED;
}

REPLACES int shutdown(int descriptor, int how) {
    struct socket *s = socket_find(descriptor);
    if (s == nullptr) return -1;
    if (how != SHUT_RD && how != SHUT_WR && how != SHUT_RDWR) return int_result(-EINVAL);
    const bool is_input = how != SHUT_WR, is_output = how != SHUT_RD;
    const bool is_connected = has_peer(s) || s->phase == SOCKET_LISTENING;
    if (s->phase == SOCKET_LISTENING && is_input) stop_listening(s);
    if (s->phase == SOCKET_DIALING) stream_abort(s);
    if (stream_is_active(s) && is_output) stream_finish(s);
    if (s->type == SOCK_DGRAM || has_peer(s)) {
        s->is_input_shut |= is_input;
        s->is_output_shut |= is_output;
    }
    socket_announce(s, UINT32_MAX);
    pair_shut_other_end(s, is_input, is_output);
    network_flush();
    return int_result(is_connected ? 0 : -ENOTCONN);
}

REPLACES int getsockname(int descriptor, __SOCKADDR_ARG address, socklen_t *size) {
    const struct socket *s = socket_find(descriptor);
    if (s == nullptr) return -1;
    address_report(s, s->local, ADDRESS_OF(address), size);
    return 0;
}

REPLACES int getpeername(int descriptor, __SOCKADDR_ARG address, socklen_t *size) {
    const struct socket *s = socket_find(descriptor);
    if (s == nullptr) return -1;
    if (!has_peer(s)) return int_result(-ENOTCONN);
    address_report(s, s->peer, ADDRESS_OF(address), size);
    return 0;
}
