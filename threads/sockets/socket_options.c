/* socket_options.c - getsockopt() and setsockopt(). An option that is not listed here is accepted, has
 * no effect, and reads as 0. */
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>

#include "socket_calls.h"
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
    return NULL;
}

static int computed_option(struct socket *s, int option) {
    switch (option) {
    case SO_TYPE: return s->type;
    case SO_DOMAIN: return s->family;
    case SO_ERROR: return socket_take_error(s);
    case SO_ACCEPTCONN: return s->phase == SOCKET_LISTENING;
    case SO_SNDBUF:
    case SO_RCVBUF: return s->type == SOCK_STREAM ? STREAM_CAPACITY / 2 : DATAGRAMS_CAPACITY;
    default: return 0;
    }
}

int socket_get_option(struct socket *s, int level, int option, void *out, socklen_t *size) {
    const struct stored_option *stored = find_stored(level, option);
    const int number = level == SOL_SOCKET ? computed_option(s, option) : 0;
    const socklen_t whole = stored != NULL ? stored->size : sizeof number;
    memset(out, 0, *size);
    if (*size > whole) *size = whole;
    if (stored != NULL) memcpy(out, (char *)&s->options + stored->offset, *size);
    else memcpy(out, &number, *size);
    return 0;
}

int socket_set_option(struct socket *s, int level, int option, const void *value, socklen_t size) {
    const struct stored_option *stored = find_stored(level, option);
    struct socket_options wanted = s->options;
    if (stored == NULL) return 0;
    if (size < stored->size) return -EINVAL;
    memcpy((char *)&wanted + stored->offset, value, stored->size);
    if (wanted.idle_s < 1 || wanted.probe_interval_s < 1 || wanted.probe_count < 1) return -EINVAL;
    s->options = wanted;
    network_review_timers();
    return 0;
}
