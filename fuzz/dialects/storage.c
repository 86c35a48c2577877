/* storage.c - dialects of writes, syncs and file errors. */
#include "hooks.h"

/* ---- further syncs ---- */

/* Nothing reads this file. After an error, the host ignores the rest of the event. */
static void block_in_sync(struct layer *l) {
    struct host *host = host_of(l);
    int file = host->open(host, "scratch", HOST_CREATE);
    int result = file < 0 ? file : raftsim_write_all(host, file, "x", 1, 0);
    if (result >= 0) result = host->sync(host, file);
    if (file >= 0) host->close(host, file);
    raftsim_check(&l->wrapper->sim, result, "sync the scratch file");
}

static bool sync_before_packet(struct layer *l, struct item *item) {
    if (item->type == EVENT_PACKET && layer_one_in(l, 4)) block_in_sync(l);
    return false;
}
const struct hooks sync_first = {.take = sync_before_packet};

static bool sync_before_reply(struct layer *l, struct item *item) {
    if (is_served_read(item)) block_in_sync(l);
    return false;
}
const struct hooks sync_before_read_reply = {.take = sync_before_reply};

/* ---- other syncs ---- */

static void report_syncs(struct layer *l, const struct item *event) {
    (void)event;
    layer_release(l, 0);
}

static bool hold_synced(struct layer *l, uint64_t token) {
    return layer_hold(l, &(struct item){EVENT_SYNCED, .id = token}, 0);
}

static bool sync_at_once(struct layer *l, struct item *item) {
    if (item->type != CALL_SYNC_ASYNC) return false;
    item->result = host_of(l)->sync(host_of(l), item->file);
    return item->result < 0 || hold_synced(l, item->id);
}
const struct hooks blocking_syncs = {.take = sync_at_once, .after = report_syncs};

/* `index` is the token of the last write that has not been synced, or 0. */
static bool postpone_sync(struct layer *l, struct item *item) {
    if (item->type != CALL_SYNC_ASYNC) return false;
    l->index = item->id;
    item->result = 0;
    return true;
}

static void sync_postponed(struct layer *l, const struct item *event) {
    (void)event;
    while (l->index != 0 && !l->wrapper->has_exited) {
        struct item synced = {EVENT_SYNCED, .id = l->index};
        l->index = 0;
        if (raftsim_check(&l->wrapper->sim, record_log_sync(&l->wrapper->core->wal), "sync"))
            layer_pass(l, &synced);
    }
}
const struct hooks syncs_last = {.take = postpone_sync, .after = sync_postponed};

static int skip_sync(struct host *host, int file) {
    (void)host, (void)file;
    return 0;
}

static int skip_directory_sync(struct host *host, const char *path) {
    (void)host, (void)path;
    return 0;
}

static bool skip_syncs(struct layer *l, struct item *item) {
    if (item->type == EVENT_START) {
        l->wrapper->inner.sync = skip_sync;
        l->wrapper->inner.sync_directory = skip_directory_sync;
    }
    if (item->type != CALL_SYNC_ASYNC) return false;
    item->result = 0;
    return hold_synced(l, item->id);
}
const struct hooks never_syncs = {.take = skip_syncs, .after = report_syncs};

static bool skip_writes(struct layer *l, struct item *item) {
    if (item->type != CALL_WRITE) return skip_syncs(l, item);
    item->result = (int64_t)item->size;
    return true;
}
const struct hooks no_storage = {.take = skip_writes, .after = report_syncs};

/* ---- the leader's own copy ---- */

static bool hold_unsynced_entries(struct layer *l, struct item *item) {
    const struct raft_message *m = message_of(item, CALL_SEND, RAFT_APPEND);
    if (m == nullptr || m->index + m->entry_count <= raft_of(l)->saved) return false;
    return layer_hold(l, item, raft_of(l)->written);
}

static void send_synced_entries(struct layer *l, const struct item *event) {
    (void)event;
    layer_release(l, raft_of(l)->durable);
}
const struct hooks durable_appends = {.take = hold_unsynced_entries, .after = send_synced_entries};

/* ---- file errors ---- */

/* A start that has failed has no state to report, so it still panics. */
static bool exit_instead_of_panic(struct layer *l, struct item *item) {
    if (item->type != CALL_PANIC || !l->flag || strcmp(item->kind, "FileError") != 0) return false;
    host_of(l)->exit(host_of(l));
    l->wrapper->has_exited = true;
    return true;
}

static void note_start(struct layer *l, const struct item *event) {
    (void)event;
    l->flag = true;
}
const struct hooks exits_on_file_error = {.take = exit_instead_of_panic, .after = note_start};
