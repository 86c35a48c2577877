/* socket_calls.h - the calls that the sockets of socket() share with those of socketpair(), for
 * libc_sockets.c. An error is a negated errno. */
#ifndef SOCKET_CALLS_H
#define SOCKET_CALLS_H

#include <sys/socket.h>

#include "threads/libc/libc_descriptors.h"

/* With _GNU_SOURCE, glibc declares each address as a union of pointers. */
#define ADDRESS_OF(argument) ((argument).__sockaddr__)

/* NULL: the description is NULL, or of another type. */
struct socket *socket_of(const struct description *);

/* These two may block, so the caller holds the description. They use only the name of the header. */
long socket_send(struct socket *, const struct msghdr *, const void *bytes, size_t size, int flags);
long socket_receive(struct socket *, struct msghdr *, void *bytes, size_t size, int flags);
int socket_shut_down(struct socket *, bool is_input, bool is_output);
int socket_name(const struct socket *, bool is_of_peer, struct sockaddr *out, socklen_t *size);
size_t socket_readable_size(const struct socket *);
int socket_get_option(struct socket *, int level, int option, void *out, socklen_t *size);
int socket_set_option(struct socket *, int level, int option, const void *value, socklen_t size);

#endif
