/* socket_transfers.c - sends and receives on all kinds of sockets, and lets threads wait for that. */
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "linux/kernel/call_result.h"
#include "linux/kernel/files/io_vectors.h"
#include "linux/kernel/threads/clocks.h"
#include "socket_state.h"

struct transfer {
    struct socket *socket;
    struct msghdr header; /* Only its name is used. */
    const char *source;
    char *target;
    size_t size, done;
    int flags;
};

uint64_t socket_deadline(const struct socket *s, int flags, struct timeval timeout) {
    if ((flags & MSG_DONTWAIT) || readiness_deadline(s->description) == 0) return 0;
    if (!timerisset(&timeout)) return DEADLINE_NEVER;
    return clocks_deadline_after(&(struct timespec){timeout.tv_sec, timeout.tv_usec * 1000});
}

bool socket_has_timeout(const struct description *d, bool is_sending) {
    const struct socket *s = socket_of(d);
    return s != nullptr &&
           timerisset(is_sending ? &s->options.send_timeout : &s->options.receive_timeout);
}

/* Another thread may close the socket meanwhile, so it may be gone afterwards. */
static long run(long (*attempt)(void *), struct transfer *t, struct timeval timeout) {
    description_hold(t->socket->description);
    const long result = readiness_await(attempt, t, socket_deadline(t->socket, t->flags, timeout));
    description_release(t->socket->description);
    return t->done > 0 ? (long)t->done : result;
}

/* ---- sending ---- */

static long try_send(void *argument) {
    struct transfer *t = argument;
    struct socket *s = t->socket;
    long sent;
    if (s->phase == SOCKET_PAIRED) sent = pair_write(s, t->source + t->done, t->size - t->done);
    else if (s->type == SOCK_DGRAM) sent = datagram_write(s, &t->header, t->source, t->size);
    else sent = stream_write(s, t->source + t->done, t->size - t->done);
    network_flush();
    if (sent < 0) return sent;
    t->done += (size_t)sent;
    return t->done == t->size ? 0 : -EAGAIN;
}

/* A thread that it wakes may run before this one continues. */
static long send_all(struct transfer t) {
    const long result = run(try_send, &t, t.socket->options.send_timeout);
    scheduler_preemption_point();
    return result;
}

long socket_write(struct description *d, const void *bytes, size_t size) {
    return send_all((struct transfer){socket_of(d), .source = bytes, .size = size});
}

REPLACES ssize_t sendmsg(int descriptor, const struct msghdr *header, int flags) {
    struct socket *s = socket_find(descriptor);
    if (s == nullptr) return -1;
    if (s->phase == SOCKET_PAIRED && header->msg_name != nullptr && header->msg_namelen > 0)
        kernel_unsupported("sendto", "the sockets of socketpair() have no addresses");
    if (header->msg_controllen > 0)
        kernel_unsupported("sendmsg", "control messages are not simulated");
    if (flags & MSG_OOB) return long_result(-EOPNOTSUPP);
    char *buffer;
    const long size = vector_gather(header->msg_iov, header->msg_iovlen, &buffer);
    if (size < 0) return long_result(size);
    const long result = send_all(
        (struct transfer){s, *header, .source = buffer, .size = (size_t)size, .flags = flags});
    free(buffer);
    return long_result(result);
}

REPLACES ssize_t sendto(int descriptor, const void *bytes, size_t size, int flags,
                        __CONST_SOCKADDR_ARG address, socklen_t address_size) {
    struct iovec part = {(void *)(uintptr_t)bytes, size};
    const struct msghdr header = {.msg_name = (void *)(uintptr_t)ADDRESS_OF(address),
                                  .msg_namelen = address_size,
                                  .msg_iov = &part,
                                  .msg_iovlen = 1};
    return sendmsg(descriptor, &header, flags);
}

REPLACES ssize_t send(int descriptor, const void *bytes, size_t size, int flags) {
    return sendto(descriptor, bytes, size, flags, (__CONST_SOCKADDR_ARG){nullptr}, 0);
}

REPLACES int sendmmsg(int descriptor, struct mmsghdr *messages, unsigned count, int flags) {
    for (unsigned i = 0; i < count; i++) {
        const ssize_t size = sendmsg(descriptor, &messages[i].msg_hdr, flags);
        if (size < 0) return i > 0 ? (int)i : -1;
        messages[i].msg_len = (unsigned)size;
    }
    return (int)count;
}

/* ---- receiving ---- */

/* It precedes each message in the input of a socket. The whole input of a stream counts as one. */
struct message {
    struct endpoint source;
    uint32_t size;
};

static size_t prefix_size(const struct socket *s) {
    return s->type == SOCK_STREAM ? 0 : sizeof(struct message);
}

void socket_deliver(struct socket *s, struct endpoint source, const void *bytes, size_t size) {
    queue_add(&s->input, &(struct message){source, (uint32_t)size}, prefix_size(s));
    queue_add(&s->input, bytes, size);
    socket_announce(s, READY_IN);
}

static struct message next_message(const struct socket *s) {
    struct message next = {.size = (uint32_t)s->input.size};
    if (s->input.size > 0) memcpy(&next, queue_front(&s->input), prefix_size(s));
    return next;
}

/* Both ends of a pipe report its bytes. */
size_t socket_readable_size(const struct description *d) {
    const struct socket *s = socket_of(d);
    if (!description_is_readable(s->description) && s->pair.other != nullptr) s = s->pair.other;
    return s->type == SOCK_SEQPACKET ? s->pair.unread : next_message(s).size;
}

/* A message counts with its whole size, even if the buffer is too short for it. */
static void take_input(struct transfer *t) {
    struct socket *s = t->socket;
    const struct message next = next_message(s);
    const size_t copied = MIN(next.size, t->size - t->done);
    const size_t taken = s->type == SOCK_STREAM ? copied : next.size;
    memcpy(t->target + t->done, queue_front(&s->input) + prefix_size(s), copied);
    t->done += taken;
    if (t->header.msg_namelen > 0)
        address_report(s, next.source, t->header.msg_name, &t->header.msg_namelen);
    if (t->flags & MSG_PEEK) return;
    queue_drop(&s->input, prefix_size(s) + taken);
    if (s->phase == SOCKET_PAIRED) pair_consume(s, taken);
    else if (s->type == SOCK_STREAM) stream_consume(s, taken);
    network_flush();
}

/* A stream reports an error after its bytes, and any other socket before its messages. */
static long try_receive(void *argument) {
    struct transfer *t = argument;
    struct socket *s = t->socket;
    const bool is_stream = s->type == SOCK_STREAM;
    const bool wants_all = is_stream && (t->flags & (MSG_WAITALL | MSG_PEEK)) == MSG_WAITALL;
    if (is_stream && (s->phase == SOCKET_FRESH || s->phase == SOCKET_LISTENING)) return -ENOTCONN;
    if (is_stream || s->phase == SOCKET_PAIRED) t->header.msg_namelen = 0;
    while (s->input.size > 0 && (is_stream || s->error == 0)) {
        take_input(t);
        if (t->done == t->size || !wants_all) return 0;
    }
    if (s->stream.has_ended) return 0;
    if (s->error != 0 && t->done == 0) return -socket_take_error(s);
    return s->is_input_shut || s->phase == SOCKET_ENDED ? 0 : -EAGAIN;
}

long socket_read(struct description *d, void *bytes, size_t size) {
    struct transfer t = {socket_of(d), .target = bytes, .size = size};
    const long whole = size > 0 ? run(try_receive, &t, t.socket->options.receive_timeout) : 0;
    return MIN(whole, (long)size);
}

REPLACES ssize_t recvmsg(int descriptor, struct msghdr *header, int flags) {
    struct socket *s = socket_find(descriptor);
    if (s == nullptr) return -1;
    if (flags & MSG_OOB) return long_result(-EOPNOTSUPP);
    if (flags & MSG_ERRQUEUE) return long_result(-EAGAIN);
    char *buffer;
    const long size = vector_allocate(header->msg_iov, header->msg_iovlen, &buffer);
    if (size < 0) return long_result(size);
    struct transfer t = {s, *header, .target = buffer, .size = (size_t)size, .flags = flags};
    const long whole = run(try_receive, &t, s->options.receive_timeout), kept = MIN(whole, size);
    vector_scatter(header->msg_iov, buffer, kept);
    free(buffer);
    if (whole < 0) return long_result(whole);
    header->msg_namelen = t.header.msg_namelen;
    header->msg_controllen = 0;
    header->msg_flags = kept < whole ? MSG_TRUNC : 0;
    return flags & MSG_TRUNC ? whole : kept;
}

REPLACES ssize_t recv(int descriptor, void *bytes, size_t size, int flags) {
    struct iovec part = {bytes, size};
    return recvmsg(descriptor, &(struct msghdr){.msg_iov = &part, .msg_iovlen = 1}, flags);
}

REPLACES ssize_t recvfrom(int descriptor, void *bytes, size_t size, int flags,
                          __SOCKADDR_ARG address, socklen_t *address_size) {
    struct iovec part = {bytes, size};
    struct msghdr header = {.msg_name = ADDRESS_OF(address), .msg_iov = &part, .msg_iovlen = 1};
    if (header.msg_name != nullptr) header.msg_namelen = *address_size;
    const ssize_t result = recvmsg(descriptor, &header, flags);
    if (result >= 0 && header.msg_name != nullptr) *address_size = header.msg_namelen;
    return result;
}

REPLACES_UNDECLARED(ssize_t, __recv_chk,
                    (int descriptor, void *bytes, size_t size, size_t room, int flags)) {
    require_room(size, room, "recv() is given a size beyond its buffer");
    return recv(descriptor, bytes, size, flags);
}

REPLACES_UNDECLARED(ssize_t, __recvfrom_chk,
                    (int descriptor, void *bytes, size_t size, size_t room, int flags,
                     __SOCKADDR_ARG address, socklen_t *address_size)) {
    require_room(size, room, "recvfrom() is given a size beyond its buffer");
    return recvfrom(descriptor, bytes, size, flags, address, address_size);
}
