/* socket_state.h - sockets and pipes, as the files of this directory share them. An error is a negated errno.
 *
 * A Unix socket is one of the loopback network, whose port is a hash of its name. So there is one
 * implementation of streams and one of datagrams. */
#ifndef SOCKET_STATE_H
#define SOCKET_STATE_H

#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>

#include "base/common/wire/segment.h"
#include "linux/kernel/events/readiness.h"
#include "socket_calls.h"
#include "socket_network.h"

#define NODE_NETWORK 0xc0000200U /* 192.0.2.0 */
#define UNIX_PORT_FLAG 0x80000000U
/* With _GNU_SOURCE, glibc declares each address as a union of pointers. */
#define ADDRESS_OF(argument) ((argument).__sockaddr__)

/* The most bytes that a stream may have written and its peer not yet read, as with the buffers of Linux. */
constexpr int STREAM_CAPACITY = 4 << 20;
constexpr int DATAGRAMS_CAPACITY = 208 << 10;
constexpr int DATAGRAM_MAX = 65507;

struct byte_queue {
    char *memory;
    size_t start, size, room;
};

enum socket_phase {
    SOCKET_FRESH,
    SOCKET_LISTENING,
    SOCKET_DIALING,
    SOCKET_OPEN,
    SOCKET_ENDED,
    SOCKET_PAIRED
};

/* Positions count the bytes of one direction. Its end takes one more position. */
struct stream {
    uint64_t token, peer_token; /* They identify the connection across restarts. */
    struct byte_queue output;   /* From the position `acknowledged` on. */
    uint64_t written, acknowledged, peer_consumed;
    uint64_t received, consumed, reported_consumed;
    bool has_ended, has_reported_gap;
    bool is_half_open; /* It cannot be accepted before the last segment of the handshake. */
    uint64_t resend_us, acknowledge_us; /* These are deadlines; 0: none. */
    uint64_t heard_us, unanswered_since_us;
    uint64_t silent_until_us; /* Until then it loses all segments. */
    struct {
        uint32_t nth; /* It falls silent as the nth connection to be written; 0: it does not. */
        uint64_t expiry_us, until_us;
    } planned_silence;
};

struct socket_options {
    struct timeval receive_timeout, send_timeout;
    struct linger linger;
    int reuses_address, reuses_port, has_no_delay, user_timeout_ms;
    int keeps_alive, idle_s, probe_interval_s, probe_count;
};

struct socket {
    int family, type;
    enum socket_phase phase;
    /* A connection has a listener until it is accepted, and then a description. It outlives that
     * until its peer has all bytes. */
    struct description *description;
    const struct socket *listener;
    struct endpoint local, peer;
    struct sockaddr_un name; /* That to which a Unix socket is bound or connected. */
    socklen_t name_size;
    struct byte_queue input;
    bool is_input_shut, is_output_shut;
    int error; /* It is reported once. */
    struct stream stream;
    struct pair {
        struct socket *other; /* nullptr after it has been closed. */
        size_t unread, capacity;
    } pair;
    struct socket_options options;
    struct socket *next;
};

/* ---- socket_state.c ---- */

extern struct socket *sockets; /* The oldest comes first. */

struct socket *socket_new(int family, int type);
void socket_free(struct socket *);
uint32_t sockets_count_open(void); /* Those that the program has yet to close, without pipes. */
/* Returns the listener or datagram socket that gets what is sent to `target`, or nullptr. */
struct socket *socket_bound_to(int type, struct endpoint target);
void socket_announce(const struct socket *, uint32_t events);
int socket_take_error(struct socket *);
static inline bool socket_is_pipe(const struct socket *s) { return s->family == AF_UNSPEC; }

/* Each counts the dials of one port that have failed since the last one succeeded. */
constexpr int FAILED_DIALS_MAX = 4;
extern struct failed_dial {
    uint32_t node, port, count;
    int error;
} failed_dials[FAILED_DIALS_MAX];
void socket_note_dial(struct endpoint target, int error); /* An error of 0 is a success. */

void queue_add(struct byte_queue *, const void *bytes, size_t size);
void queue_drop(struct byte_queue *, size_t size);
static inline char *queue_front(const struct byte_queue *q) { return q->memory + q->start; }

/* ---- socket_calls.c ---- */

int socket_open(int family, int type, int flags); /* `flags` are those of open(). */
struct socket *socket_find(int descriptor);       /* Sets errno if the result is nullptr. */

/* ---- socket_transfers.c ---- */

uint64_t socket_deadline(const struct socket *, int flags, struct timeval timeout);
void socket_deliver(struct socket *, struct endpoint source, const void *bytes, size_t size);
size_t socket_readable_size(const struct description *); /* FIONREAD */
long socket_read(struct description *, void *bytes, size_t size);
long socket_write(struct description *, const void *bytes, size_t size);

/* ---- socket_addresses.c ---- */

uint32_t address_node(uint32_t address); /* 0: no node has it. */
int address_bind(struct socket *, const struct sockaddr *, socklen_t size);
/* A connection of this listener will keep its port in TIME_WAIT, also after the process has ended. */
void address_occupy(const struct socket *listener);
void address_bind_any(struct socket *); /* Gives it a port unless it has one. */
/* Finds both ends of what the socket sends to that address. */
int address_route(struct socket *, const struct sockaddr *, socklen_t size, struct segment *out);
/* Writes an address as getsockname() does. `out` may be nullptr. */
void address_report(const struct socket *, struct endpoint, struct sockaddr *out, socklen_t *size);

/* ---- socket_network.c ---- */

/* A segment for this process waits for network_flush(), so no socket changes under its sender. */
void network_send(struct segment, const void *bytes, size_t size);
void network_flush(void);

/* ---- socket_streams.c; nothing here blocks ---- */

bool stream_is_active(const struct socket *); /* It dials, or is open. */
void stream_dial(struct socket *);
long stream_write(struct socket *, const char *bytes, size_t size);
void stream_consume(struct socket *, size_t size); /* So many bytes of its input were read. */
bool stream_has_room(const struct socket *);
size_t stream_capacity(const struct socket *, uint64_t consumed);
void stream_finish(struct socket *);
/* These three may free the socket. */
void stream_close(struct socket *);
void stream_abort(struct socket *);
void stream_apply_fault(struct socket *, const struct host_tcp_fault *);
void stream_receive(const struct segment *, const char *bytes, size_t size);

/* ---- socket_datagrams.c; nothing here blocks ---- */

long datagram_write(struct socket *, const struct msghdr *, const char *bytes, size_t size);
void datagram_receive(const struct segment *, const char *bytes, size_t size);

/* ---- socket_pairs.c; nothing here blocks ---- */

bool pair_has_room(const struct socket *reader);
long pair_write(struct socket *, const char *bytes, size_t wanted);
void pair_consume(struct socket *, size_t size);
void pair_shut_other_end(const struct socket *, bool is_input, bool is_output);
void pair_separate(const struct socket *);

/* ---- socket_netlink.c ---- */

long netlink_answer(struct socket *, const char *request, size_t size);

#endif
