/* socket_options.c - getsockopt() and setsockopt(). An option that is not listed here is accepted, has
 * no effect, and reads as 0. */
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <unistd.h>

#include "linux/kernel/call_result.h"
#include "socket_state.h"

#define FIELD(name) offsetof(struct socket_options, name), sizeof sockets->options.name

static const struct stored_option {
    int level, option;
    size_t offset;
    socklen_t size;
} stored_options[] = {
    {SOL_SOCKET, SO_RCVTIMEO, FIELD(receive_timeout)},
    {SOL_SOCKET, SO_SNDTIMEO, FIELD(send_timeout)},
    {SOL_SOCKET, SO_LINGER, FIELD(linger)},
    {SOL_SOCKET, SO_REUSEADDR, FIELD(reuses_address)},
    {SOL_SOCKET, SO_REUSEPORT, FIELD(reuses_port)},
    {SOL_SOCKET, SO_KEEPALIVE, FIELD(keeps_alive)},
    {IPPROTO_TCP, TCP_NODELAY, FIELD(has_no_delay)},
    {IPPROTO_TCP, TCP_USER_TIMEOUT, FIELD(user_timeout_ms)},
    {IPPROTO_TCP, TCP_KEEPIDLE, FIELD(idle_s)},
    {IPPROTO_TCP, TCP_KEEPINTVL, FIELD(probe_interval_s)},
    {IPPROTO_TCP, TCP_KEEPCNT, FIELD(probe_count)},
};

static const struct stored_option *find_stored(int level, int option) {
    for (size_t i = 0; i < sizeof stored_options / sizeof stored_options[0]; i++)
        if (stored_options[i].level == level && stored_options[i].option == option)
            return &stored_options[i];
    return nullptr;
}

static int computed_option(struct socket *s, int option) {
    switch (option) {
    case SO_TYPE: return s->type;
    case SO_DOMAIN: return s->family;
    case SO_ERROR: return socket_take_error(s);
    case SO_ACCEPTCONN: return s->phase == SOCKET_LISTENING;
    case SO_SNDBUF:
    case SO_RCVBUF:
        return s->type == SOCK_STREAM && s->family == AF_INET
                   ? (int)stream_capacity(s, s->stream.peer_consumed) / 2
                   : DATAGRAMS_CAPACITY;
    default: return 0;
    }
}

static int report(const void *value, socklen_t value_size, void *out, socklen_t *size) {
    memset(out, 0, *size);
    if (*size > value_size) *size = value_size;
    memcpy(out, value, *size);
    return 0;
}

static int report_connection(const struct socket *s, void *out, socklen_t *size) {
    static const uint8_t states[] = {
        [SOCKET_FRESH] = TCP_CLOSE,      [SOCKET_LISTENING] = TCP_LISTEN,
        [SOCKET_DIALING] = TCP_SYN_SENT, [SOCKET_OPEN] = TCP_ESTABLISHED,
        [SOCKET_ENDED] = TCP_CLOSE,      [SOCKET_PAIRED] = TCP_CLOSE};
    struct tcp_info info = {.tcpi_state = states[s->phase], .tcpi_snd_mss = 1448, .tcpi_rtt = 1000};
    if (s->phase == SOCKET_OPEN && s->stream.has_ended) info.tcpi_state = TCP_CLOSE_WAIT;
    return report(&info, sizeof info, out, size);
}

REPLACES int getsockopt(int descriptor, int level, int option, void *out, socklen_t *size) {
    struct socket *s = socket_find(descriptor);
    if (s == nullptr) return -1;
    if (s->family == AF_UNIX && level != SOL_SOCKET) return int_result(-EOPNOTSUPP);
    const struct stored_option *stored = find_stored(level, option);
    const struct ucred peer = {getpid(), getuid(), getgid()};
    if (stored != nullptr)
        return report((char *)&s->options + stored->offset, stored->size, out, size);
    if (level == SOL_SOCKET && option == SO_PEERCRED) return report(&peer, sizeof peer, out, size);
    if (level == IPPROTO_TCP && option == TCP_INFO) return report_connection(s, out, size);
    const int number = level == SOL_SOCKET ? computed_option(s, option) : 0;
    return report(&number, sizeof number, out, size);
}

static bool is_valid(struct timeval timeout) { return (uint64_t)timeout.tv_usec < 1000000; }

REPLACES int setsockopt(int descriptor, int level, int option, const void *value, socklen_t size) {
    struct socket *s = socket_find(descriptor);
    if (s == nullptr) return -1;
    if (s->family == AF_UNIX && level != SOL_SOCKET) return int_result(-EOPNOTSUPP);
    const struct stored_option *stored = find_stored(level, option);
    struct socket_options o = s->options;
    if (stored == nullptr) return 0;
    if (size < stored->size) return int_result(-EINVAL);
    memcpy((char *)&o + stored->offset, value, stored->size);
    if (o.idle_s < 1 || o.probe_interval_s < 1 || o.probe_count < 1) return int_result(-EINVAL);
    if (!is_valid(o.receive_timeout) || !is_valid(o.send_timeout)) return int_result(-EDOM);
    s->options = o;
    network_review_timers();
    return 0;
}
