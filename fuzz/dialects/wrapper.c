/* wrapper.c - the two ends of the layers: turns the functions of host.h into items, and back. */
#include <assert.h>

#include "dialect.h"

static dialects_container *combination_of;

/* ---- items that have passed all layers ---- */

/* The core and the layers count entries from 1, and the host from the declared first index. */
static uint64_t origin_of(const struct wrapper *w) {
    const struct host_impl *impl = &w->combination->impl;
    return impl->variations & HOST_FIRST_INDEX ? impl->first_index - 1 : 0;
}

/* Labels and promises are derived here, so that a layer need not keep them with a packet. */
static void send_packet(struct wrapper *w, const struct item *item) {
    static const char *const names[] = {"forward", "forward-read", "relay", "commit"};
    static_assert(sizeof names / sizeof *names == PACKET_END - PACKET_PROPOSAL,
                  "each packet has a name");
    const struct raft_message *m = item->bytes;
    char text[PACKET_LABEL_SIZE] = "";
    const char *label = m->type >= PACKET_PROPOSAL ? names[m->type - PACKET_PROPOSAL] : text;
    if (w->sim.config.is_tracing && label == text) packet_label(m, text);
    struct host_promise promise;
    bool has_promise = !item->hides_promise && packet_promise(m, &promise);
    if (has_promise) promise.index += origin_of(w);
    w->sim.host->send(w->sim.host, item->peer, m, item->size, item->hides_label ? nullptr : label,
                      has_promise ? &promise : nullptr);
}

void wrapper_deliver(struct wrapper *w, struct item *i) {
    const struct host_impl *core = w->combination->core;
    struct host *host = w->sim.host;
    switch (i->type) {
    case EVENT_START:
        w->core = core->start(&w->inner, &w->sim.config);
        w->has_exited = w->has_failed; /* Its files may not be open. */
        return;
    case EVENT_ALARM: break;
    case EVENT_DISCONNECTED:
    case EVENT_SHUTDOWN: return;
    case EVENT_PACKET: core->receive(w->core, i->peer, i->bytes, i->size); return;
    case EVENT_TIMER: core->timer(w->core, 0); return;
    case EVENT_SYNCED: core->synced(w->core, i->id); return;
    case EVENT_COMPACT: core->compact(w->core); return;
    case EVENT_PROPOSE: core->propose(w->core, i->id, i->bytes, i->size); return;
    case EVENT_SESSION: core->open_session(w->core, i->id); return;
    case EVENT_READ: core->read(w->core, i->id); return;
    case EVENT_CHANGE: core->change(w->core, i->id, &i->members, i->is_joint); return;
    case EVENT_TRANSFER: core->transfer(w->core, i->id, i->peer); return;
    case CALL_SEND: send_packet(w, i); return;
    case CALL_SET_TIMER: host->set_timer(host, 0, i->value); return;
    case CALL_APPLY:
        host->apply(host, origin_of(w) + i->id, i->bytes, i->size, (enum host_verdict)i->value);
        return;
    case CALL_SNAPSHOT: i->bytes = host->snapshot(host, &i->size); return;
    case CALL_RESTORE: host->restore(host, origin_of(w) + i->id, i->bytes, i->size); return;
    case CALL_REPLY:
        host->reply(host, i->id, i->outcome, i->value + (is_served_read(i) ? origin_of(w) : 0));
        return;
    case CALL_WRITE: i->result = host->pwrite(host, i->file, i->bytes, i->size, i->value); return;
    case CALL_SYNC_ASYNC: i->result = host->sync_async(host, i->file, i->id); return;
    case CALL_PANIC: host->panic(host, i->kind, i->bytes); return;
    }
    assert(false);
}

/* ---- the host that the core sees ---- */

static struct wrapper *wrapper_of(struct host *inner) { return (struct wrapper *)inner; }

static struct item call(struct host *h, struct item item) {
    layer_enter(wrapper_of(h), 0, &item);
    return item;
}

static void inner_send(struct host *h, uint32_t to, const void *bytes, size_t size,
                       const char *label, const struct host_promise *promise) {
    (void)label, (void)promise;
    call(h, (struct item){CALL_SEND, to, .bytes = bytes, .size = size});
}

static void inner_set_timer(struct host *h, uint64_t timer, uint64_t delay_us) {
    assert(timer == 0);
    call(h, (struct item){CALL_SET_TIMER, .value = delay_us});
}

static void inner_apply(struct host *h, uint64_t index, const void *command, size_t size,
                        enum host_verdict verdict) {
    call(h,
         (struct item){CALL_APPLY, .id = index, .value = verdict, .bytes = command, .size = size});
}

/* After an exit the call has no effect, but the core still needs a snapshot of at least one byte. */
static const void *inner_snapshot(struct host *h, size_t *size) {
    struct item item = call(h, (struct item){CALL_SNAPSHOT, .bytes = "", .size = 1});
    *size = item.size;
    return item.bytes;
}

static void inner_restore(struct host *h, uint64_t index, const void *bytes, size_t size) {
    call(h, (struct item){CALL_RESTORE, .id = index, .bytes = bytes, .size = size});
}

static void inner_reply(struct host *h, uint64_t request, enum host_outcome outcome,
                        uint64_t value) {
    const struct raft_effects *e = &wrapper_of(h)->core->effects;
    struct item item = {CALL_REPLY, .id = request, .value = value, .outcome = outcome};
    for (uint32_t i = 0; i < e->read_count; i++) item.is_read |= e->reads[i].handle == request;
    call(h, item);
}

static void inner_panic(struct host *h, const char *kind, const char *text) {
    wrapper_of(h)->has_failed = true;
    call(h, (struct item){CALL_PANIC, .bytes = text, .kind = kind});
}

static void inner_exit(struct host *h) {
    struct host *real = wrapper_of(h)->sim.host;
    wrapper_of(h)->has_failed = true;
    real->exit(real);
}

static int64_t inner_pwrite(struct host *h, int file, const void *bytes, size_t size, uint64_t at) {
    return call(h, (struct item){CALL_WRITE, .value = at, .bytes = bytes, .size = size,
                                 .file = file, .result = -EIO})
        .result;
}

static int inner_sync_async(struct host *h, int file, uint64_t token) {
    return (int)call(h, (struct item){CALL_SYNC_ASYNC, .id = token, .file = file, .result = -EIO})
        .result;
}

/* The other file calls of the core pass no layer. */
#define FILE_CALL(result, name, parameters, ...)                                                   \
    static result inner_##name parameters {                                                        \
        struct host *real = wrapper_of(h)->sim.host;                                               \
        if (wrapper_of(h)->has_exited) return -EIO;                                                \
        result value = real->name(real, __VA_ARGS__);                                              \
        h->all_syncs_succeeded = real->all_syncs_succeeded;                                        \
        return value;                                                                              \
    }
FILE_CALL(int, open, (struct host * h, const char *path, uint32_t flags), path, flags)
FILE_CALL(int, close, (struct host * h, int file), file)
FILE_CALL(int64_t, pread, (struct host * h, int f, void *b, size_t n, uint64_t at), f, b, n, at)
FILE_CALL(int64_t, size, (struct host * h, int file), file)
FILE_CALL(int, truncate, (struct host * h, int file, uint64_t size), file, size)
FILE_CALL(int, sync, (struct host * h, int file), file)
FILE_CALL(int, sync_directory, (struct host * h, const char *path), path)
FILE_CALL(int, rename, (struct host * h, const char *from, const char *to), from, to)
FILE_CALL(int, mkdir, (struct host * h, const char *path), path)
FILE_CALL(int, list, (struct host * h, const char *p, uint32_t i, char *b, size_t n), p, i, b, n)

static const struct host inner_host = {
    .send = inner_send,
    .set_timer = inner_set_timer,
    .apply = inner_apply,
    .snapshot = inner_snapshot,
    .restore = inner_restore,
    .reply = inner_reply,
    .panic = inner_panic,
    .exit = inner_exit,
    .open = inner_open,
    .close = inner_close,
    .pread = inner_pread,
    .pwrite = inner_pwrite,
    .size = inner_size,
    .truncate = inner_truncate,
    .sync = inner_sync,
    .sync_async = inner_sync_async,
    .sync_directory = inner_sync_directory,
    .rename = inner_rename,
    .mkdir = inner_mkdir,
    .list = inner_list,
};

/* ---- the node that the host sees ---- */

static void handle(struct wrapper *w, struct item event) {
    w->inner.now_us = w->sim.host->now_us;
    w->inner.all_syncs_succeeded = w->sim.host->all_syncs_succeeded;
    layer_enter(w, (int)w->combination->count - 1, &event);
}

static void *start(struct host *host, const struct host_config *config) {
    static const struct hooks no_hooks;
    const struct combination *c = combination_of(config);
    struct wrapper *w = calloc(1, sizeof *w + c->count * sizeof w->layers[0]);
    if (w == nullptr) abort();
    w->inner = inner_host;
    w->combination = c;
    raftsim_init(&w->sim, host, config);
    w->sim.random = ~config->seed; /* The core draws its timeouts from the seed itself. */
    for (uint32_t i = 0; i < c->count; i++) {
        w->layers[i].wrapper = w;
        w->layers[i].hooks = c->dialects[i]->hooks != nullptr ? c->dialects[i]->hooks : &no_hooks;
        w->layers[i].position = i;
        if (c->dialects[i]->needs_log) w->sim.config.options[OPTION_STORAGE_FILES] = 0;
    }
    handle(w, (struct item){.type = EVENT_START});
    return w;
}

static void stop(void *node) {
    struct wrapper *w = node;
    w->combination->core->stop(w->core);
    for (uint32_t i = 0; i < w->combination->count; i++) layer_free(&w->layers[i]);
    free(w);
}

static void receive(void *w, uint32_t from, const void *bytes, size_t size) {
    handle(w, (struct item){EVENT_PACKET, from, .bytes = bytes, .size = size});
}

static void timer(void *w, uint64_t id) {
    handle(w, (struct item){id == 0 ? EVENT_TIMER : EVENT_ALARM, .id = id - 1});
}

static void synced(void *w, uint64_t token) { handle(w, (struct item){EVENT_SYNCED, .id = token}); }
static void compact(void *w) { handle(w, (struct item){.type = EVENT_COMPACT}); }

static void propose(void *w, uint64_t id, const void *command, size_t size) {
    handle(w, (struct item){EVENT_PROPOSE, .id = id, .bytes = command, .size = size});
}

static void open_session(void *w, uint64_t id) {
    handle(w, (struct item){EVENT_SESSION, .id = id});
}
static void read_state(void *w, uint64_t id) { handle(w, (struct item){EVENT_READ, .id = id}); }

static void change(void *w, uint64_t id, const struct host_members *wanted, bool is_joint) {
    handle(w, (struct item){EVENT_CHANGE, .id = id, .is_joint = is_joint, .members = *wanted});
}

static void transfer(void *w, uint64_t id, uint32_t target) {
    handle(w, (struct item){EVENT_TRANSFER, target, .id = id});
}

static void disconnected(void *w, uint32_t peer) {
    handle(w, (struct item){.type = EVENT_DISCONNECTED, .peer = peer});
}

static void shut_down(void *w) { handle(w, (struct item){.type = EVENT_SHUTDOWN}); }

static void status(void *node, struct host_status *out) {
    const struct wrapper *w = node;
    w->combination->core->status(w->core, out);
    for (const struct layer *l = w->layers; l < w->layers + w->combination->count; l++)
        if (l->hooks->status != nullptr) l->hooks->status(l, out);
    const uint64_t origin = origin_of(w);
    out->base += origin;
    out->last += origin;
    out->commit += origin;
    for (uint32_t id = 1; id <= w->sim.config.node_count; id++) {
        out->match[id] += origin;
        out->next[id] += origin;
    }
}

static void entry(void *node, uint64_t index, struct host_entry *out) {
    const struct wrapper *w = node;
    index -= origin_of(w);
    for (const struct layer *l = w->layers; l < w->layers + w->combination->count; l++)
        if (l->hooks->entry != nullptr && l->hooks->entry(l, index, out)) return;
    w->combination->core->entry(w->core, index, out);
}

void wrapper_install(struct host_impl *impl, dialects_container *container) {
    combination_of = container;
    impl->start = start;
    impl->stop = stop;
    impl->receive = receive;
    impl->timer = timer;
    impl->propose = propose;
    impl->status = status;
    impl->entry = entry;
    impl->synced = synced;
    impl->compact = impl->capabilities & HOST_SNAPSHOTS ? compact : nullptr;
    impl->read = read_state;
    impl->open_session = open_session;
    impl->change = change;
    impl->transfer = transfer;
    impl->disconnected = disconnected;
    impl->shutdown = shut_down;
}
