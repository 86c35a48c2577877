/* snapshots.c - dialects of compaction and of restoring snapshots. */
#include "hooks.h"

static const struct command *command_at(const struct node *core, raft_index index) {
    return &core->commands[index % RAFT_LOG_MAX];
}

static struct item apply_call(raft_index index, const struct command *command, uint8_t verdict) {
    return (struct item){CALL_APPLY, .id = index, .value = verdict, .bytes = command->bytes,
                         .size = command->size};
}

static uint8_t verdict_at(const struct raft *r, raft_index index) {
    return r->log_verdict[index - r->snapshot.index - 1];
}

/* ---- compaction ---- */

/* `index` is the last one that the node had applied before this event. */
static void compact_after_commit(struct layer *l, const struct item *event) {
    raft_index applied = l->wrapper->core->applied;
    bool is_due = applied > l->index && event->type != EVENT_START;
    l->index = applied;
    if (is_due && (is_sole_voter(raft_of(l)) || layer_one_in(l, 4)))
        layer_pass(l, &(struct item){.type = EVENT_COMPACT});
}
const struct hooks compacts_at_once = {.after = compact_after_commit};

/* ---- an older snapshot ---- */

static bool catch_up_first(struct layer *l, struct item *item) {
    bool needs_machine = item->type == CALL_APPLY || item->type == CALL_RESTORE ||
                         item->type == CALL_SNAPSHOT || item->type == CALL_REPLY;
    if (needs_machine) layer_release(l, UINT64_MAX);
    return false;
}

/* Restoring may take long, so it needs a cause that ends with the faults. A follower whose log is full
 * asks for the leader's snapshot until it has it, so that snapshot is no such cause. */
static bool is_outdated(const struct raft *r, const struct item *event) {
    const struct raft_message *chunk = message_of(event, EVENT_PACKET, RAFT_CHUNK);
    const struct raft_message *append = message_of(event, EVENT_PACKET, RAFT_APPEND);
    if (chunk == nullptr) return append != nullptr && append->term < r->term;
    const bool is_full = r->last - r->snapshot.index >= RAFT_LOG_MAX - RAFT_TAIL_MAX;
    return chunk->index < r->commit && !is_full;
}

static void roll_back(struct layer *l, const struct item *event) {
    const struct node *core = l->wrapper->core;
    const struct raft *r = &core->raft;
    if (!is_outdated(r, event) || l->first != nullptr || r->snapshot.index == 0) return;
    if (core->applied <= r->snapshot.index || r->role != RAFT_FOLLOWER) return;
    layer_pass(l, &(struct item){CALL_RESTORE, .id = r->snapshot.index,
                                 .bytes = core->snapshot.bytes, .size = core->snapshot.size});
    for (raft_index i = r->snapshot.index + 1; i <= core->applied; i++) {
        const struct item call = apply_call(i, command_at(core, i), verdict_at(r, i));
        if (call.size > 0) layer_delay(l, &call, layer_short_us(l));
    }
}
const struct hooks restores_again = {.take = catch_up_first, .after = roll_back};

/* ---- no snapshots ----
 *
 * The log of the core is bounded, so it still compacts. But its snapshot is the list of all compacted
 * entries, from which the layer reports and applies them. The host sees a log that is never cut. */

struct old_entry {
    struct host_entry entry;
    struct command command;
    uint8_t verdict;
};

static void list_entries(struct layer *l, struct item *call) {
    struct wrapper *w = l->wrapper;
    const struct raft *r = raft_of(l);
    raftsim_buffer_set(&l->buffer, w->core->snapshot.bytes, w->core->snapshot.size);
    for (raft_index i = r->snapshot.index + 1; i <= w->core->applied; i++) {
        const struct command *command = command_at(w->core, i);
        struct old_entry *old = (void *)raftsim_buffer_extend(&l->buffer, sizeof *old);
        memset(old, 0, sizeof *old);
        w->combination->core->entry(w->core, i, &old->entry);
        memcpy(&old->command, command, 1u + command->size);
        old->verdict = verdict_at(r, i);
    }
    call->bytes = l->buffer.size > 0 ? l->buffer.bytes : call->bytes;
    call->size = l->buffer.size > 0 ? l->buffer.size : call->size;
}

/* `index` is the last one that the host's state machine has. */
static void apply_once(struct layer *l, struct item call) {
    if (call.id <= l->index || call.size == 0) return;
    l->index = call.id;
    layer_pass(l, &call);
}

static bool replace_snapshots(struct layer *l, struct item *item) {
    const struct old_entry *old = item->bytes;
    if (item->type == EVENT_START) config_of(l)->chunk_max = HOST_BYTES_MAX;
    if (item->type == CALL_SNAPSHOT) list_entries(l, item);
    if (item->type == CALL_APPLY) apply_once(l, *item);
    for (size_t i = 0; item->type == CALL_RESTORE && i < item->size / sizeof *old; i++)
        apply_once(l, apply_call(i + 1, &old[i].command, old[i].verdict));
    return item->type == CALL_SNAPSHOT || item->type == CALL_APPLY || item->type == CALL_RESTORE ||
           item->type == EVENT_COMPACT;
}

/* The core compacts by itself only as a leader, and the host asks no node without snapshots to. */
static void make_room(struct layer *l, const struct item *event) {
    const struct node *core = l->wrapper->core;
    raft_index base = core->raft.snapshot.index;
    if (event->type == EVENT_PACKET && core->applied >= base + RAFT_LOG_MAX / 2 &&
        core->offered <= base)
        layer_pass(l, &(struct item){.type = EVENT_COMPACT});
}

static void report_whole_log(const struct layer *l, struct host_status *out) {
    (void)l;
    out->base = out->base_term = 0;
}

static bool report_old_entry(const struct layer *l, uint64_t index, struct host_entry *out) {
    const struct raftsim_buffer *list = &l->wrapper->core->snapshot;
    if (index > raft_of(l)->snapshot.index) return false;
    if (index <= list->size / sizeof(struct old_entry))
        *out = ((const struct old_entry *)(const void *)list->bytes)[index - 1].entry;
    return true;
}
const struct hooks no_snapshots = {.take = replace_snapshots,
                                   .after = make_room,
                                   .status = report_whole_log,
                                   .entry = report_old_entry};
