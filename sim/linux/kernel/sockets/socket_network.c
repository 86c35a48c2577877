#include "socket_network.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "socket_state.h"

struct network_place network_place;

/* It distinguishes segments from the packets that a node of threaded.h sends by itself. */
static const char mark[sizeof(struct segment){0}.mark] = {'\xf5', 's', '\x9c', 'g', '\xe1', 't'};

/* The segments for this process. Each follows its size. */
static struct byte_queue loopback;

constexpr int TEXT_SHOWN_MAX = 80;

/* Returns the length of the first line, as far as it is shown; 0: the bytes are no text. */
static int text_length(const char *bytes, size_t size) {
    constexpr int LENGTH_MIN = 4;
    size_t length = 0;
    for (; length < size && length < TEXT_SHOWN_MAX; length++) {
        if (bytes[length] == '\r' || bytes[length] == '\n') break;
        if (bytes[length] < ' ' || bytes[length] > '~') return 0;
    }
    return length >= LENGTH_MIN ? (int)length : 0;
}

static void describe(const struct segment *segment, const char *bytes, size_t size, char *label,
                     size_t room) {
    static const char names[][9] = {[SEGMENT_OPEN] = "open",   [SEGMENT_ACCEPT] = "accept",
                                    [SEGMENT_DATA] = "data",   [SEGMENT_CLOSE] = "close",
                                    [SEGMENT_ACK] = "ack",     [SEGMENT_GAP] = "gap",
                                    [SEGMENT_RESET] = "reset", [SEGMENT_DATAGRAM] = "datagram"};
    const int length = text_length(bytes, size);
    snprintf(label, room, "%s port %u to %u bytes %zu%s%.*s%s", names[segment->kind],
             segment->source.port, segment->target.port, size, length > 0 ? ": " : "", length,
             length > 0 ? bytes : "", length > 0 && (size_t)length < size ? "..." : "");
}

void network_send(struct segment segment, const void *bytes, size_t size) {
    static struct byte_queue packet;
    const uint32_t node = address_node(segment.target.address);
    assert(node != 0);
    segment.target_process = (uint8_t)segment.target.process;
    memcpy(segment.mark, mark, sizeof mark);
    queue_drop(&packet, packet.size);
    queue_add(&packet, &segment, sizeof segment);
    queue_add(&packet, bytes, size);
    if (node == network_place.node && segment.target.process == network_place.process) {
        queue_add(&loopback, &packet.size, sizeof packet.size);
        queue_add(&loopback, queue_front(&packet), packet.size);
        return;
    }
    char label[80 + TEXT_SHOWN_MAX];
    if (kernel_is_tracing) describe(&segment, bytes, size, label, sizeof label);
    kernel_host->send(kernel_host, node, queue_front(&packet), packet.size,
                      kernel_is_tracing ? label : nullptr, nullptr);
}

static void deliver(const char *packet, size_t size) {
    struct segment segment;
    memcpy(&segment, packet, sizeof segment);
    if (segment.source_token == 0 && segment.target_token == 0)
        datagram_receive(&segment, packet + sizeof segment, size - sizeof segment);
    else stream_receive(&segment, packet + sizeof segment, size - sizeof segment);
}

void network_flush(void) {
    while (loopback.size > 0) {
        struct byte_queue taken = loopback;
        loopback = (struct byte_queue){0};
        for (size_t size; taken.size > 0; queue_drop(&taken, sizeof size + size)) {
            memcpy(&size, queue_front(&taken), sizeof size);
            deliver(queue_front(&taken) + sizeof size, size);
        }
        free(taken.memory);
    }
}

bool network_receive(const void *bytes, size_t size) {
    if (size < sizeof(struct segment) ||
        memcmp((const char *)bytes + offsetof(struct segment, mark), mark, sizeof mark) != 0)
        return false;
    deliver(bytes, size);
    if (network_place.settings.has_linux_dials) network_flush();
    return true;
}

void network_apply_fault(const struct host_tcp_fault *fault) {
    for (struct socket *s = sockets, *next; s != nullptr; s = next) {
        next = s->next;
        if (stream_is_active(s) && address_node(s->peer.address) == fault->peer)
            stream_apply_fault(s, fault);
    }
}
