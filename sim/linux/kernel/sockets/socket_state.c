/* socket_state.c - the list of sockets, and their buffers. */
#include "socket_state.h"

#include <stdlib.h>
#include <string.h>

struct socket *sockets;

static void *allocate(size_t size) {
    void *memory = kernel_hooks.try_allocate(size);
    if (memory == nullptr) kernel_panic(KERNEL_FULL_HEAP, kernel_hooks.full_heap);
    return memory;
}

struct socket *socket_new(int family, int type) {
    static const struct socket_options linux_defaults = {
        .idle_s = 7200, .probe_interval_s = 75, .probe_count = 9};
    struct socket **end = &sockets;
    while (*end != nullptr) end = &(*end)->next;
    *end = allocate(sizeof **end);
    **end = (struct socket){.family = family,
                            .type = type,
                            .local.process = network_place.process,
                            .options = linux_defaults};
    return *end;
}

void socket_free(struct socket *s) {
    assert(s->description == nullptr);
    struct socket **link = &sockets;
    while (*link != s) link = &(*link)->next;
    *link = s->next;
    free(s->input.memory);
    free(s->stream.output.memory);
    free(s);
}

struct socket *socket_bound_to(int type, struct endpoint target) {
    for (struct socket *s = sockets; s != nullptr; s = s->next) {
        if (s->type != type || s->local.port != target.port) continue;
        if (type == SOCK_STREAM && s->phase != SOCKET_LISTENING) continue;
        if (s->local.address == 0 || target.address == 0 || s->local.address == target.address)
            return s;
    }
    return nullptr;
}

void socket_announce(const struct socket *s, uint32_t events) {
    if (s->description != nullptr) readiness_announce(s->description, events);
}

uint32_t sockets_count_open(void) {
    uint32_t count = 0;
    for (const struct socket *s = sockets; s != nullptr; s = s->next)
        count += s->description != nullptr && !socket_is_pipe(s);
    return count;
}

int socket_take_error(struct socket *s) {
    const int error = s->error;
    s->error = 0;
    return error;
}

struct failed_dial failed_dials[FAILED_DIALS_MAX];

/* A further port replaces the one with the fewest failures. */
void socket_note_dial(struct endpoint target, int error) {
    const uint32_t node = address_node(target.address);
    struct failed_dial *f = failed_dials, *rarest = failed_dials;
    for (; f < failed_dials + FAILED_DIALS_MAX && (f->node != node || f->port != target.port); f++)
        if (f->count < rarest->count) rarest = f;
    if (f < failed_dials + FAILED_DIALS_MAX)
        *f = (struct failed_dial){node, target.port, error != 0 ? f->count + 1 : 0, error};
    else if (error != 0) *rarest = (struct failed_dial){node, target.port, 1, error};
}

void queue_add(struct byte_queue *q, const void *bytes, size_t size) {
    if (size == 0) return;
    if (q->start + q->size + size > q->room) {
        q->room = 2 * (q->size + size);
        char *memory = allocate(q->room);
        if (q->size > 0) memcpy(memory, queue_front(q), q->size);
        free(q->memory);
        q->memory = memory;
        q->start = 0;
    }
    memcpy(queue_front(q) + q->size, bytes, size);
    q->size += size;
}

void queue_drop(struct byte_queue *q, size_t size) {
    q->size -= size < q->size ? size : q->size;
    q->start = q->size > 0 ? q->start + size : 0;
}
