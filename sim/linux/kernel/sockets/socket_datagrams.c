/* socket_datagrams.c - UDP. Each datagram is one packet, and meets the faults of the network. */
#include "socket_state.h"

#include <errno.h>

long datagram_write(struct socket *s, const struct msghdr *header, const char *bytes, size_t size) {
    struct segment segment = {.kind = SEGMENT_DATAGRAM, .source = s->local, .target = s->peer};
    if (s->family == AF_NETLINK) return netlink_answer(s, bytes, size);
    if (size > DATAGRAM_MAX) return -EMSGSIZE;
    if (s->error != 0) return -socket_take_error(s);
    if (s->is_output_shut) return -EPIPE;
    if (header->msg_name != nullptr && header->msg_namelen > 0) {
        const int error = address_route(s, header->msg_name, header->msg_namelen, &segment);
        if (error < 0) return error;
    } else if (s->phase != SOCKET_OPEN) {
        return -EDESTADDRREQ;
    }
    network_send(segment, bytes, size);
    return (long)size;
}

/* A reset stands for ICMP's "port unreachable", which only a connected socket reports. */
void datagram_receive(const struct segment *g, const char *bytes, size_t size) {
    struct socket *s = socket_bound_to(SOCK_DGRAM, g->target);
    const bool is_connected = s != nullptr && s->phase == SOCKET_OPEN;
    socket_note_dial(g->source, g->kind == SEGMENT_RESET ? ECONNREFUSED : 0);
    if (is_connected && (s->peer.address != g->source.address || s->peer.port != g->source.port))
        return;
    if (g->kind == SEGMENT_RESET) {
        if (!is_connected) return;
        s->error = ECONNREFUSED;
        socket_announce(s, POLLERR);
    } else if (s != nullptr) {
        if (s->input.size <= DATAGRAMS_CAPACITY) socket_deliver(s, g->source, bytes, size);
    } else {
        const struct segment reset = {
            .kind = SEGMENT_RESET, .source = g->target, .target = g->source};
        network_send(reset, nullptr, 0);
    }
}
