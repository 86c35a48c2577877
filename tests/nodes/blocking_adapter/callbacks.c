/* callbacks.c - fits a Raft library of callbacks (tiny_raft.h) to the simulator, by blocking.h.
 *
 *     cc -shared -fPIC $(pkg-config --cflags raftsim) callbacks.c -o libcallbacks.so
 *     raftsim check-node ./libcallbacks.so
 *     raftsim run --node ./libcallbacks.so
 *
 * Callbacks note what the library does; handle() makes one call of the library for an event. */
#include <raftsim/blocking.h>
#include <raftsim/disk.h>

#include "tiny_raft.h"

struct adapter {
    struct tiny_raft raft; /* The first member: a callback finds the adapter by it. */
    struct blocking b;
    node_set voters;
};

static struct blocking *layer_of(struct tiny_raft *r) { return &((struct adapter *)r)->b; }

/* ---- callbacks of the library ---- */

static void persist_vote(struct tiny_raft *r) {
    blocking_save_vote(layer_of(r), r->term, (node_id)r->vote);
}

static void persist_log(struct tiny_raft *r, uint64_t from) {
    blocking_save_log(layer_of(r), from, r->last);
}

static void send_packet(struct tiny_raft *r, int target, const struct tiny_message *m) {
    blocking_send(layer_of(r), (node_id)target, m, sizeof *m);
}

static void install(struct tiny_raft *r) {
    blocking_install(layer_of(r), r->snapshot.index, r->snapshot.data, r->snapshot.size);
}

static const struct tiny_callbacks callbacks = {persist_vote, persist_log, send_packet, install};

/* ---- one event, one call ---- */

static void tick_until_timeout(struct tiny_raft *r) {
    while (r->elapsed + 1 < r->timeout) r->elapsed++;
    tiny_tick(r);
}

static void compact(struct adapter *a, uint64_t index, uint64_t state, uint64_t size) {
    if (index <= a->raft.snapshot.index) return;
    tiny_compact(&a->raft, index, state, size);
    blocking_save_snapshot(&a->b);
}

static void handle(void *node, const struct node_event *event) {
    struct adapter *a = node;
    struct tiny_raft *r = &a->raft;
    enum { COUNTING = 1 }; /* The library sets `elapsed` to 0 when it counts anew. */
    if (a->voters == 0) return; /* A spare node, which nobody can add here. */
    r->elapsed = COUNTING;
    if (event->type == NODE_RECEIVE)
        tiny_receive(r, event->u.packet.source, (const struct tiny_message *)event->u.packet.bytes);
    if (event->type == NODE_TIMEOUT) tick_until_timeout(r);
    if (event->type == NODE_PROPOSE) {
        a->b.out->refused = !tiny_propose(r, event->u.propose.command);
        a->b.out->leader = (node_id)r->leader;
    }
    if (event->type == NODE_COMPACT)
        compact(a, event->u.compact.index, event->u.compact.state, event->u.compact.size);
    blocking_note(&a->b, (struct blocking_state){.is_leader = r->role == TINY_LEADER,
                                                 .has_restarted = r->elapsed == 0,
                                                 .last = r->last,
                                                 .commit = r->commit});
}

static void step(void *node, const struct node_event *event, struct node_effects *out) {
    blocking_step(&((struct adapter *)node)->b, node, event, out, handle);
}

static void start(void *node, const struct node_config *config, const struct disk *disk,
                  struct node_effects *out) {
    struct adapter *a = node;
    memset(a, 0, sizeof *a);
    blocking_start(&a->b, disk->snapshot.index, out);
    a->voters = disk->image.members.voters;
    struct tiny_raft *r = &a->raft;
    r->callbacks = &callbacks;
    r->self = config->self;
    r->dice = (uint32_t)config->seed;
    r->node_count = __builtin_popcountll(config->voters);
    r->term = disk->term;
    r->vote = disk->vote;
    const struct node_snapshot *s = &disk->snapshot;
    r->snapshot = (struct tiny_snapshot){s->index, s->term, s->state, disk->image.size};
    r->commit = s->index;
    r->last = disk_last(disk);
    r->log[0].term = s->term;
    for (uint32_t i = 0; i < disk->entry_count; i++)
        r->log[i + 1] = (struct tiny_entry){disk->entries[i].term, disk->entries[i].command};
    tiny_restart_timer(r);
}

/* ---- what the simulator asks ---- */

static void view(const void *node, struct node_view *out) {
    static const enum node_role roles[] = {NODE_FOLLOWER, NODE_CANDIDATE, NODE_LEADER};
    const struct adapter *a = node;
    const struct tiny_raft *r = &a->raft;
    const struct tiny_snapshot *s = &r->snapshot;
    *out = (struct node_view){.role = roles[r->role],
                              .vote = (node_id)r->vote,
                              .leader = (node_id)r->leader,
                              .term = r->term,
                              .commit = a->b.commit,
                              .last = r->last,
                              .last_term = r->log[r->last - s->index].term,
                              .snapshot = {s->index, s->term, s->data}};
}

static struct node_entry entry(const void *node, uint64_t index) {
    const struct tiny_raft *r = &((const struct adapter *)node)->raft;
    struct tiny_entry e = r->log[index - r->snapshot.index];
    struct node_entry out = {.term = e.term, .type = e.command == 0 ? NODE_NOOP : NODE_COMMAND};
    out.command = e.command;
    return out;
}

static void members(const void *node, struct node_members *out) {
    *out = (struct node_members){.voters = ((const struct adapter *)node)->voters};
}

static void image(const void *node, struct node_image *out) {
    const struct adapter *a = node;
    *out = (struct node_image){.size = a->raft.snapshot.size, .members.voters = a->voters};
}

static struct node_progress progress(const void *node, node_id peer) {
    const struct tiny_raft *r = &((const struct adapter *)node)->raft;
    return (struct node_progress){r->match[peer], r->next[peer]};
}

static bool promise(const void *bytes, size_t size, struct promise *out) {
    const struct tiny_message *m = bytes;
    (void)size;
    enum promise_type type = m->kind == TINY_APPEND_REPLY ? PROMISE_APPEND : PROMISE_VOTE;
    *out = (struct promise){type, (node_id)m->candidate, m->term, m->index, m->index_term};
    return m->kind == TINY_VOTE || m->agreed;
}

const struct node_impl raftsim_node = {
    .version = NODE_VERSION,
    .size = sizeof(struct adapter),
    .log_max = TINY_LOG_MAX,
    .supports = NODE_HAS_NEXT | NODE_HAS_NOOP,
    .start = start,
    .step = step,
    .view = view,
    .entry = entry,
    .members = members,
    .image = image,
    .progress = progress,
    .promise = promise,
};
