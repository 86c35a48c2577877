/* socket_calls.h - what fcntl() and ioctl() need of sockets and pipes. */
#ifndef SOCKET_CALLS_H
#define SOCKET_CALLS_H

#include "linux/kernel/files/descriptors.h"

/* nullptr: the description is nullptr, or of another type. */
struct socket *socket_of(const struct description *);
/* True if the description is a socket whose calls in that direction have a timeout. */
bool socket_has_timeout(const struct description *, bool is_sending);
/* F_GETPIPE_SZ and F_SETPIPE_SZ. The socket may be nullptr. */
int socket_control_pipe(struct socket *, int command, int size);

#endif
