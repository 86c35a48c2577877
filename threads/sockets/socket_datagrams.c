/* socket_datagrams.c - UDP. Each datagram is one packet, and meets the faults of the network. */
#include "socket_state.h"

#include <errno.h>
#include <string.h>

/* It precedes each datagram in the input of a socket. */
struct datagram {
    struct endpoint source;
    uint32_t size;
};

long datagram_write(struct socket *s, const struct msghdr *header, const char *bytes, size_t size) {
    struct segment segment = {.kind = SEGMENT_DATAGRAM, .source = s->local, .target = s->peer};
    if (s->family == AF_NETLINK) return netlink_answer(s, bytes, size);
    if (size > DATAGRAM_MAX) return -EMSGSIZE;
    if (s->error != 0) return -socket_take_error(s);
    if (s->is_output_shut) return -EPIPE;
    if (header->msg_name != NULL && header->msg_namelen > 0) {
        const int error = address_route(s, header->msg_name, header->msg_namelen, &segment);
        if (error < 0) return error;
    } else if (s->phase != SOCKET_OPEN) {
        return -EDESTADDRREQ;
    }
    network_send(segment, bytes, size);
    return (long)size;
}

void datagram_deliver(struct socket *s, struct endpoint source, const void *bytes, size_t size) {
    const struct datagram datagram = {source, (uint32_t)size};
    if (s->input.size > DATAGRAMS_CAPACITY) return;
    queue_add(&s->input, &datagram, sizeof datagram);
    queue_add(&s->input, bytes, size);
    socket_announce(s, READY_IN);
}

/* A reset stands for ICMP's "port unreachable", which only a connected socket reports. */
void datagram_receive(const struct segment *g, const char *bytes, size_t size) {
    struct socket *s = socket_bound_to(SOCK_DGRAM, g->target);
    const bool is_connected = s != NULL && s->phase == SOCKET_OPEN;
    if (is_connected && (s->peer.address != g->source.address || s->peer.port != g->source.port))
        return;
    if (g->kind == SEGMENT_RESET) {
        if (!is_connected) return;
        s->error = ECONNREFUSED;
        socket_announce(s, POLLERR);
    } else if (s != NULL) {
        datagram_deliver(s, g->source, bytes, size);
    } else {
        const struct segment reset = {
            .kind = SEGMENT_RESET, .source = g->target, .target = g->source};
        network_send(reset, NULL, 0);
    }
}

static struct datagram next_datagram(const struct socket *s) {
    struct datagram next = {0};
    if (s->input.size > 0) memcpy(&next, queue_front(&s->input), sizeof next);
    return next;
}

size_t datagram_next_size(const struct socket *s) { return next_datagram(s).size; }

long datagram_read(struct socket *s, struct msghdr *header, char *bytes, size_t size,
                   bool is_peek) {
    if (s->error != 0) return -socket_take_error(s);
    if (s->input.size == 0) return s->is_input_shut ? 0 : -EAGAIN;
    const struct datagram next = next_datagram(s);
    memcpy(bytes, queue_front(&s->input) + sizeof next, size < next.size ? size : next.size);
    address_report(s, next.source, header->msg_name, &header->msg_namelen);
    if (!is_peek) queue_drop(&s->input, sizeof next + next.size);
    return next.size;
}
