/* io.c - what the library asks of its user: `struct raft_io` and `struct raft_fsm`. They note what it does. */
#include <stdio.h>

#include "adapter.h"

static struct adapter *of(const struct raft_io *io) { return io->impl; }

static int io_init(struct raft_io *io, raft_id id, const char *address) {
    (void)io, (void)id, (void)address;
    return 0;
}

static struct raft_snapshot *make_snapshot(const struct adapter *a) {
    struct raft_snapshot *s = raft_calloc(1, sizeof *s);
    s->index = a->snapshot.index;
    s->term = a->snapshot.term;
    s->configuration_index = a->members.term;
    fill_servers(&s->configuration, &a->members);
    s->n_bufs = 1;
    s->bufs = raft_calloc(1, sizeof *s->bufs);
    s->bufs[0].len = sizeof a->snapshot.state;
    s->bufs[0].base = raft_calloc(1, s->bufs[0].len);
    return s;
}

/* ---- spare servers, on the disk ---- */

enum { ID_BITS = 8 };

static void keep_spare(struct adapter *a, uint64_t index, raft_id spare) {
    memmove(&a->spares[1], a->spares, sizeof a->spares - sizeof a->spares[0]);
    a->spares[0] = index << ID_BITS | spare;
    memcpy(a->b.out->words, a->spares, sizeof a->spares);
    a->b.out->save_words = true;
}

static raft_id find_spare(const struct adapter *a, uint64_t index) {
    for (int i = 0; i < NODE_WORDS_MAX; i++)
        if (a->spares[i] >> ID_BITS == index) return a->spares[i] & ((1 << ID_BITS) - 1);
    return 0;
}

static struct item read_disk(const struct adapter *a, uint32_t i) {
    const struct node_entry *e = &a->disk->entries[i];
    struct item out = {.term = e->term, .type = e->type};
    if (e->type == NODE_MEMBERS) out.members = e->members;
    else out.command = e->command;
    if (e->type == NODE_MEMBERS) out.spare = find_spare(a, a->disk->snapshot.index + 1 + i);
    return out;
}

static int io_load(struct raft_io *io, raft_term *term, raft_id *vote,
                   struct raft_snapshot **snapshot, raft_index *first, struct raft_entry **entries,
                   size_t *count) {
    const struct adapter *a = of(io);
    const struct disk *disk = a->disk;
    *term = disk->term;
    *vote = disk->vote;
    *snapshot = disk->snapshot.index > 0 ? make_snapshot(a) : NULL;
    *first = disk->snapshot.index + 1;
    struct item items[NODE_LOG_MAX];
    for (uint32_t i = 0; i < disk->entry_count; i++) items[i] = read_disk(a, i);
    *entries = make_entries(items, disk->entry_count);
    *count = disk->entry_count;
    return 0;
}

static int io_start(struct raft_io *io, unsigned msecs, raft_io_tick_cb tick,
                    raft_io_recv_cb receive) {
    of(io)->tick_ms = msecs;
    of(io)->tick = tick;
    of(io)->receive = receive;
    return 0;
}

static int io_set_term(struct raft_io *io, raft_term term) {
    struct adapter *a = of(io);
    blocking_save_vote(&a->b, a->term = term, 0);
    a->vote_write = a->b.written;
    return 0;
}

static int io_set_vote(struct raft_io *io, raft_id id) {
    struct adapter *a = of(io);
    blocking_save_vote(&a->b, a->term, (node_id)id);
    a->vote_write = a->b.written;
    return 0;
}

static void end_append(void *node, void *request) {
    struct raft_io_append *r = request;
    r->cb(r, 0);
    finish(node);
}

static int io_append(struct raft_io *io, struct raft_io_append *request,
                     const struct raft_entry entries[], unsigned count, raft_io_append_cb cb) {
    struct adapter *a = of(io);
    uint64_t last = last_of(&a->raft.log);
    blocking_save_log(&a->b, last + 1 - count, last);
    for (unsigned i = 0; i < count; i++)
        if (entries[i].type == RAFT_CHANGE)
            keep_spare(a, last + 1 - count + i, read_entry(&entries[i]).spare);
    request->cb = cb;
    blocking_when_saved(&a->b, end_append, request);
    return 0;
}

static int io_truncate(struct raft_io *io, raft_index index) {
    (void)io, (void)index; /* Entries from this index on are appended next. */
    return 0;
}

static void end_put(void *node, void *request) {
    struct raft_io_snapshot_put *r = request;
    r->cb(r, 0);
    finish(node);
}

/* The library stores its own snapshot, or that of its leader, which replaces the whole log. */
static int io_snapshot_put(struct raft_io *io, unsigned trailing,
                           struct raft_io_snapshot_put *request, const struct raft_snapshot *s,
                           raft_io_snapshot_put_cb cb) {
    struct adapter *a = of(io);
    request->cb = cb;
    if (trailing > 0) {
        a->taken = s;
        a->put = request;
        a->b.out->wants_snapshot = true;
        return 0;
    }
    a->snapshot = a->received.snapshot;
    a->size = a->received.size;
    a->members = a->received.members;
    a->taken = NULL;
    blocking_install(&a->b, a->snapshot.index, a->snapshot.state, a->size);
    blocking_when_saved(&a->b, end_put, request);
    return 0;
}

void io_store_snapshot(struct adapter *a, const struct node_event *event) {
    if (a->taken == NULL || a->taken->index != event->u.compact.index) return;
    a->snapshot = (struct node_snapshot){a->taken->index, a->taken->term, event->u.compact.state};
    a->size = event->u.compact.size;
    a->members = read_servers(&a->taken->configuration);
    a->members.term = a->taken->configuration_index;
    a->taken = NULL;
    blocking_save_snapshot(&a->b);
    blocking_when_saved(&a->b, end_put, a->put);
}

static void end_get(void *node, void *request) {
    struct raft_io_snapshot_get *r = request;
    r->cb(r, make_snapshot(node), 0);
    finish(node);
}

static int io_snapshot_get(struct raft_io *io, struct raft_io_snapshot_get *request,
                           raft_io_snapshot_get_cb cb) {
    request->cb = cb;
    blocking_when_saved(&of(io)->b, end_get, request);
    return 0;
}

static raft_time io_time(struct raft_io *io) { return of(io)->now_ms; }

static int io_random(struct raft_io *io, int min, int max) {
    (void)io, (void)max;
    return min;
}

static int io_send(struct raft_io *io, struct raft_io_send *request, const struct raft_message *m,
                   raft_io_send_cb cb) {
    struct adapter *a = of(io);
    struct packet p = {.message = *m};
    size_t count = 0;
    if (m->server_id == 0) return RAFT_NOCONNECTION; /* An answer to a leader that it has lost. */
    p.message.server_address = NULL;
    if (m->type == RAFT_IO_APPEND_ENTRIES) {
        /* With the trailing entries, a request may exceed a packet. A prefix is a valid request. */
        count = m->append_entries.n_entries < LOG_MAX ? m->append_entries.n_entries : LOG_MAX;
        p.message.append_entries.n_entries = (unsigned)count;
        for (size_t i = 0; i < count; i++) p.entries[i] = read_entry(&m->append_entries.entries[i]);
        p.message.append_entries.entries = NULL;
    }
    if (m->type == RAFT_IO_APPEND_ENTRIES_RESULT)
        p.index_term = term_of(&a->raft.log, m->append_entries_result.last_log_index);
    if (m->type == RAFT_IO_INSTALL_SNAPSHOT) {
        p.snapshot = a->snapshot;
        p.size = a->size;
        p.members = a->members;
        p.message.install_snapshot.conf.servers = NULL;
        p.message.install_snapshot.data.base = NULL;
    }
    node_id target = m->server_id <= NODE_MAX ? (node_id)m->server_id : 0;
    blocking_send(&a->b, target, &p, /* To nobody: the check `contract` tells it. */
                  offsetof(struct packet, entries) + count * sizeof p.entries[0]);
    a->b.out->packets[a->b.out->packet_count - 1].after =
        a->vote_write > a->b.durable ? a->vote_write : 0;
    request->cb = cb;
    if (cb != NULL) a->sent[a->sent_count++] = request;
    return 0;
}

/* ---- struct raft_fsm: the simulator keeps the state machine ---- */

static int fsm_apply(struct raft_fsm *fsm, const struct raft_buffer *command, void **result) {
    (void)fsm, (void)command;
    *result = NULL;
    return 0;
}

static int fsm_snapshot(struct raft_fsm *fsm, struct raft_buffer **buffers, unsigned *count) {
    (void)fsm;
    *count = 1;
    *buffers = raft_calloc(1, sizeof **buffers);
    (*buffers)->len = sizeof(uint64_t);
    (*buffers)->base = raft_calloc(1, (*buffers)->len);
    return 0;
}

static int fsm_restore(struct raft_fsm *fsm, struct raft_buffer *buffer) {
    (void)fsm;
    raft_free(buffer->base);
    return 0;
}

void io_begin(struct adapter *a) {
    a->io = (struct raft_io){.version = 1,
                             .impl = a,
                             .init = io_init,
                             .load = io_load,
                             .start = io_start,
                             .set_term = io_set_term,
                             .set_vote = io_set_vote,
                             .send = io_send,
                             .append = io_append,
                             .truncate = io_truncate,
                             .snapshot_put = io_snapshot_put,
                             .snapshot_get = io_snapshot_get,
                             .time = io_time,
                             .random = io_random};
    a->fsm = (struct raft_fsm){
        .version = 1, .apply = fsm_apply, .snapshot = fsm_snapshot, .restore = fsm_restore};
}
