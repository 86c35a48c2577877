/* replica.c - the only calls of a state machine, apart from draw(). */
#include "replica.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "machines.h"

constexpr int ALIGNMENT = 16;

static size_t memory_size(const struct machine_impl *impl) {
    return (impl->size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
}

bool replica_prepare(struct replica *p, const struct machine_impl *impl) {
    p->impl = impl;
    if (p->memory == nullptr) p->memory = aligned_alloc(ALIGNMENT, memory_size(impl));
    if (p->directory == nullptr && impl->open != nullptr)
        p->directory = directory_new(p->node, impl->supports);
    p->environment = machine_is_threaded(impl) ? p->memory : nullptr;
    return p->memory != nullptr && (p->directory != nullptr || impl->open == nullptr);
}

void replica_free(struct replica *p) {
    replica_stop(p);
    directory_free(p->directory);
    free(p->memory);
}

static void *enter(struct replica *p) {
    simulated_libc_current = &p->libc;
    if (p->environment != nullptr) {
        p->environment->monotonic_us = p->libc.monotonic_us;
        p->environment->wall_us = p->libc.wall_us;
    }
    return p->memory;
}

static uint64_t leave(uint64_t result) {
    simulated_libc_current = nullptr;
    return result;
}

const char *replica_start(struct replica *p) {
    const char *error = nullptr;
    assert(!p->is_running);
    memset(p->memory, 0, memory_size(p->impl));
    p->libc.called = nullptr;
    if (p->environment != nullptr)
        *p->environment = (struct machine_environment){.node = p->node,
                                                       .seed = p->libc.random,
                                                       .context = p,
                                                       .failed = p->failed,
                                                       .calls = &directory_calls};
    if (p->directory == nullptr) p->impl->start(enter(p));
    else error = p->impl->open(enter(p), directory_begin_open(p->directory));
    leave(0);
    p->is_running = true;
    return error;
}

/* If stop() crashes, it is not called again. */
void replica_stop(struct replica *p) {
    if (!p->is_running) return;
    p->is_running = false;
    if (p->directory != nullptr) directory_freeze(p->directory);
    if (p->impl->stop != nullptr) p->impl->stop(enter(p));
    leave(0);
}

void replica_clear(struct replica *p) {
    replica_stop(p);
    if (p->directory != nullptr) directory_clear(p->directory);
}

size_t replica_apply(struct replica *p, const struct machine_command *command,
                     char reply[MACHINE_REPLY_MAX]) {
    if (p->directory != nullptr) directory_begin_call(p->directory, "apply");
    return (size_t)leave(p->impl->apply(enter(p), command, reply, MACHINE_REPLY_MAX));
}

size_t replica_query(struct replica *p, const struct request *request,
                     char reply[MACHINE_REPLY_MAX]) {
    const struct machine_impl *m = p->impl;
    if (m->query_bytes == nullptr)
        return (size_t)leave(m->query(enter(p), request->bytes, reply, MACHINE_REPLY_MAX));
    return (size_t)leave(
        m->query_bytes(enter(p), request->bytes, request->size, reply, MACHINE_REPLY_MAX));
}

size_t replica_save(struct replica *p, unsigned char bytes[MACHINE_BYTES_MAX]) {
    return (size_t)leave(p->impl->save(enter(p), bytes, MACHINE_BYTES_MAX));
}

bool replica_load(struct replica *p, const void *bytes, size_t size) {
    if (p->directory != nullptr) directory_begin_call(p->directory, "load");
    return leave(p->impl->load(enter(p), bytes, size));
}

size_t replica_invariant(struct replica *p, char text[MACHINE_REPLY_MAX]) {
    if (p->impl->invariant == nullptr) return 0;
    return (size_t)leave(p->impl->invariant(enter(p), text, MACHINE_REPLY_MAX));
}

uint64_t replica_applied(struct replica *p) { return leave(p->impl->applied(enter(p))); }

size_t replica_describe(struct replica *p, char text[MACHINE_TEXT_MAX]) {
    if (p->impl->describe == nullptr) return 0;
    size_t size = (size_t)leave(p->impl->describe(enter(p), text, MACHINE_TEXT_MAX));
    return size < MACHINE_TEXT_MAX ? size : MACHINE_TEXT_MAX - 1;
}
