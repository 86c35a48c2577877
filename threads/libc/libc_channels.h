/* libc_channels.h - pipes, and the pairs of socketpair(). A channel is two ends, each with the messages
 * that the other has written. A node gets no signals, so it sees EPIPE without SIGPIPE. */
#ifndef LIBC_CHANNELS_H
#define LIBC_CHANNELS_H

#include "libc_readiness.h"

#include <sys/time.h>

enum { CHANNEL_PIPE = 0 /* The other types are SOCK_STREAM, SOCK_SEQPACKET and SOCK_DGRAM. */ };

/* The state of a description. */
struct channel_end {
    int type;
    const struct description *description;
    struct channel_end *peer; /* NULL after it has been closed. */
    struct message *first, **last;
    size_t size, capacity; /* Of the unread bytes. */
    bool is_input_shut, is_output_shut;
    int error; /* ECONNRESET until it is reported, if the peer left bytes unread. */
    struct timeval receive_timeout, send_timeout; /* Zero: none. */
};

/* Creates both ends. `flags` are those of open(). */
int channel_open(int type, int flags, int descriptors[2]);
/* NULL: the description is NULL, or no end of a channel. */
struct channel_end *channel_end_of(const struct description *);

/* These take the flags of send() and recv(), and may block. The result of receiving is the size of the
 * whole message, even if the buffer was too short for it. */
long channel_send(struct description *, const void *bytes, size_t size, int flags);
long channel_receive(struct description *, void *bytes, size_t size, int flags);
void channel_shut_down(struct channel_end *, bool is_input, bool is_output);

size_t channel_readable_size(const struct channel_end *); /* FIONREAD */
/* F_GETPIPE_SZ and F_SETPIPE_SZ. */
int channel_control_pipe(const struct description *, int command, int size);

#endif
