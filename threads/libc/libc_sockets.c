/* libc_sockets.c - the calls that all sockets have. It serves those of socketpair() itself, and
 * passes the others to threads/sockets. */
#include "libc_channels.h"
#include "libc_result.h"
#include "libc_vectors.h"
#include "threads/sockets/socket_calls.h"

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

REPLACES int socketpair(int domain, int type, int protocol, int descriptors[2]) {
    const int flags = type & (SOCK_CLOEXEC | SOCK_NONBLOCK);
    type &= ~flags;
    if (domain != AF_UNIX) return int_result(-EOPNOTSUPP);
    if (protocol != 0 && protocol != PF_UNIX) return int_result(-EPROTONOSUPPORT);
    if (type != SOCK_STREAM && type != SOCK_SEQPACKET && type != SOCK_DGRAM)
        return int_result(-ESOCKTNOSUPPORT);
    return int_result(channel_open(type, flags, descriptors));
}

/* Sets errno if the result is NULL. */
static struct channel_end *find_pair_end(int descriptor) {
    const struct description *d = description_of(descriptor);
    struct channel_end *end = channel_end_of(d);
    if (end != NULL && end->type != CHANNEL_PIPE) return end;
    return null_result(d == NULL ? -EBADF : -ENOTSOCK);
}

REPLACES int shutdown(int descriptor, int how) {
    struct socket *s = socket_of(description_of(descriptor));
    if (s == NULL && find_pair_end(descriptor) == NULL) return -1;
    if (how != SHUT_RD && how != SHUT_WR && how != SHUT_RDWR) return int_result(-EINVAL);
    if (s != NULL) return int_result(socket_shut_down(s, how != SHUT_WR, how != SHUT_RD));
    channel_shut_down(find_pair_end(descriptor), how != SHUT_WR, how != SHUT_RD);
    return 0;
}

/* ---- sending ---- */

REPLACES ssize_t sendmsg(int descriptor, const struct msghdr *header, int flags) {
    struct socket *s = socket_of(description_of(descriptor));
    if (s == NULL && find_pair_end(descriptor) == NULL) return -1;
    if (s == NULL && header->msg_name != NULL && header->msg_namelen > 0)
        runtime_unsupported("sendto", "the sockets of socketpair() have no addresses");
    if (header->msg_controllen > 0)
        runtime_unsupported("sendmsg", "control messages are not simulated");
    if (flags & MSG_OOB) return long_result(-EOPNOTSUPP);
    char *buffer;
    const long size = vector_gather(header->msg_iov, header->msg_iovlen, &buffer);
    if (size < 0) return long_result(size);
    struct description *d = description_of(descriptor);
    description_hold(d);
    const long result = s != NULL ? socket_send(s, header, buffer, (size_t)size, flags)
                                  : channel_send(d, buffer, (size_t)size, flags);
    description_release(d);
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
    return sendto(descriptor, bytes, size, flags, (__CONST_SOCKADDR_ARG){NULL}, 0);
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

REPLACES ssize_t recvmsg(int descriptor, struct msghdr *header, int flags) {
    struct socket *s = socket_of(description_of(descriptor));
    if (s == NULL && find_pair_end(descriptor) == NULL) return -1;
    if (flags & MSG_OOB) return long_result(-EOPNOTSUPP);
    char *buffer;
    const long size = vector_allocate(header->msg_iov, header->msg_iovlen, &buffer);
    if (size < 0) return long_result(size);
    struct description *d = description_of(descriptor);
    description_hold(d);
    const long whole = s != NULL ? socket_receive(s, header, buffer, (size_t)size, flags)
                                 : channel_receive(d, buffer, (size_t)size, flags);
    const long kept = whole < size ? whole : size;
    description_release(d);
    vector_scatter(header->msg_iov, buffer, kept);
    free(buffer);
    if (whole < 0) return long_result(whole);
    if (s == NULL) header->msg_namelen = 0;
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
    if (header.msg_name != NULL) header.msg_namelen = *address_size;
    const ssize_t result = recvmsg(descriptor, &header, flags);
    if (result >= 0 && header.msg_name != NULL) *address_size = header.msg_namelen;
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

/* ---- names and options ---- */

/* Both ends of a pair are unnamed, so an address is only its family. */
REPLACES int getsockname(int descriptor, __SOCKADDR_ARG address, socklen_t *size) {
    const sa_family_t family = AF_UNIX;
    const struct socket *s = socket_of(description_of(descriptor));
    if (s != NULL) return int_result(socket_name(s, false, ADDRESS_OF(address), size));
    if (find_pair_end(descriptor) == NULL) return -1;
    memcpy(ADDRESS_OF(address), &family, *size < sizeof family ? *size : sizeof family);
    *size = sizeof family;
    return 0;
}

REPLACES int getpeername(int descriptor, __SOCKADDR_ARG address, socklen_t *size) {
    const struct socket *s = socket_of(description_of(descriptor));
    if (s == NULL) return getsockname(descriptor, address, size);
    return int_result(socket_name(s, true, ADDRESS_OF(address), size));
}

static int copy_option(const void *value, socklen_t value_size, void *out, socklen_t *size) {
    if (*size > value_size) *size = value_size;
    memcpy(out, value, *size);
    return 0;
}

static struct timeval *timeout_of(struct channel_end *end, int option) {
    if (option == SO_RCVTIMEO) return &end->receive_timeout;
    return option == SO_SNDTIMEO ? &end->send_timeout : NULL;
}

REPLACES int getsockopt(int descriptor, int level, int option, void *out, socklen_t *size) {
    struct socket *s = socket_of(description_of(descriptor));
    if (s != NULL) return int_result(socket_get_option(s, level, option, out, size));
    struct channel_end *end = find_pair_end(descriptor);
    if (end == NULL) return -1;
    if (level != SOL_SOCKET) return int_result(-EOPNOTSUPP);
    const struct timeval *timeout = timeout_of(end, option);
    const struct ucred peer = {getpid(), getuid(), getgid()};
    if (timeout != NULL) return copy_option(timeout, sizeof *timeout, out, size);
    if (option == SO_PEERCRED) return copy_option(&peer, sizeof peer, out, size);
    int value = 0;
    if (option == SO_TYPE) value = end->type;
    if (option == SO_DOMAIN) value = AF_UNIX;
    if (option == SO_SNDBUF || option == SO_RCVBUF) value = (int)end->capacity;
    if (option == SO_ERROR) {
        value = end->error;
        end->error = 0;
    }
    return copy_option(&value, sizeof value, out, size);
}

/* On a pair, only the timeouts have an effect. */
REPLACES int setsockopt(int descriptor, int level, int option, const void *value, socklen_t size) {
    struct socket *s = socket_of(description_of(descriptor));
    if (s != NULL) return int_result(socket_set_option(s, level, option, value, size));
    struct channel_end *end = find_pair_end(descriptor);
    if (end == NULL) return -1;
    if (level != SOL_SOCKET) return int_result(-EOPNOTSUPP);
    struct timeval *timeout = timeout_of(end, option), wanted;
    if (timeout == NULL) return 0;
    if (size < sizeof wanted) return int_result(-EINVAL);
    memcpy(&wanted, value, sizeof wanted);
    if (wanted.tv_usec < 0 || wanted.tv_usec >= 1000 * 1000) return int_result(-EDOM);
    *timeout = wanted;
    return 0;
}
