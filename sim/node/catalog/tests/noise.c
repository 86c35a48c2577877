/* noise.c - the noisy wrapper: each byte that node.h leaves undefined is random. */
#include "noise.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "raft/raft.h"

/* Copying from a pool is much faster than generating each byte. */
constexpr int POOL_SIZE = 1 << 16;
static unsigned char pool[2 * POOL_SIZE];
static uint64_t state;

static uint64_t next_word(void) {
    state = state * 6364136223846793005u + 1442695040888963407u;
    return state ^ state >> 29;
}

/* No byte is 0 or 1: a boolean that was not set must not look like a valid one. */
void noise_seed(uint64_t seed) {
    state = seed;
    for (size_t i = 0; i < sizeof pool; i += sizeof(uint64_t)) {
        uint64_t word = next_word() | 0x4242424242424242;
        memcpy(pool + i, &word, sizeof word);
    }
}

static void scribble(void *bytes, size_t size) {
    unsigned char *b = bytes;
    for (size_t i = 0; i < size; i += POOL_SIZE)
        memcpy(b + i, pool + next_word() % POOL_SIZE, size - i < POOL_SIZE ? size - i : POOL_SIZE);
}

/* ---- effects ---- */

static bool is_request(enum node_event_type type) {
    return type == NODE_PROPOSE || type == NODE_CHANGE || type == NODE_TRANSFER;
}

/* Fills all fields that no flag, count or number announces. */
static void scribble_unannounced(struct node_effects *out, bool may_refuse) {
    if (!out->save_chunk) scribble(&out->chunk, sizeof out->chunk);
    scribble(out->packets + out->packet_count,
             (NODE_PACKETS_MAX - out->packet_count) * sizeof out->packets[0]);
    if (!out->save_words) scribble(out->words, sizeof out->words);
    if (out->apply_to == 0) scribble(&out->apply_from, sizeof out->apply_from);
    scribble(out->reads + out->read_count,
             (NODE_READS_MAX - out->read_count) * sizeof out->reads[0]);
    if (may_refuse && out->refused) return;
    scribble(&out->leader, sizeof out->leader);
    if (!may_refuse) scribble(&out->refused, sizeof out->refused);
}

/* The scratch memory has 640 KiB. Beyond the bytes that any packet has used, it still holds the noise
 * of the last start, so a step fills only the rest. */
static size_t scratch_used;

static void note_scratch(const struct node_effects *out) {
    for (uint32_t i = 0; i < out->packet_count; i++) {
        size_t offset = (uintptr_t)out->packets[i].bytes - (uintptr_t)out->scratch;
        size_t end = offset + out->packets[i].size;
        if (offset < sizeof out->scratch && end > scratch_used) scratch_used = end;
    }
}

static void scribble_effects(struct node_effects *out) {
    size_t rest = offsetof(struct node_effects, scratch) + sizeof out->scratch;
    scribble(out, offsetof(struct node_effects, scratch) + scratch_used);
    scribble((unsigned char *)out + rest, sizeof *out - rest);
}

static void start(void *node, const struct node_config *config, const struct disk *disk,
                  struct node_effects *out) {
    scribble(node, node_raft.size);
    scribble(out, sizeof *out);
    node_raft.start(node, config, disk, out);
    note_scratch(out);
    scribble_unannounced(out, false);
}

/* Random bytes follow the packet, whose end is known only by its size. */
static void step_on_packet(void *node, const struct node_event *event, struct node_effects *out) {
    alignas(8) unsigned char bytes[NODE_PACKET_MAX + 64];
    struct node_event copy = *event;
    scribble(bytes, sizeof bytes);
    memcpy(bytes, event->u.packet.bytes, event->u.packet.size);
    copy.u.packet.bytes = bytes;
    node_raft.step(node, &copy, out);
}

static void step(void *node, const struct node_event *event, struct node_effects *out) {
    scribble_effects(out);
    out->wants_snapshot = false; /* By node.h. */
    if (event->type == NODE_RECEIVE) step_on_packet(node, event, out);
    else node_raft.step(node, event, out);
    note_scratch(out);
    scribble_unannounced(out, is_request(event->type));
}

/* ---- what checks may know ---- */

static void view(const void *node, struct node_view *out) {
    scribble(out, sizeof *out);
    node_raft.view(node, out);
}

static struct node_view view_of(const void *node) {
    struct node_view v;
    view(node, &v);
    return v;
}

static struct node_entry entry(const void *node, uint64_t index) {
    struct node_view v = view_of(node);
    cr_assert(v.snapshot.index < index && index <= v.last);
    return node_raft.entry(node, index);
}

static enum node_verdict verdict(const void *node, uint64_t index) {
    struct node_view v = view_of(node);
    cr_assert(v.snapshot.index < index && index <= v.commit);
    return node_raft.verdict(node, index);
}

static void members(const void *node, struct node_members *out) {
    scribble(out, sizeof *out);
    node_raft.members(node, out);
}

/* Fills the words that the core does not use. */
static void image(const void *node, struct node_image *out) {
    constexpr int USED = RAFT_SESSIONS_MAX * sizeof(struct raft_session) / sizeof(uint64_t);
    scribble(out, sizeof *out);
    node_raft.image(node, out);
    for (uint32_t i = USED; i < NODE_EXTRA_MAX; i++) out->extra[i] = next_word();
}

static struct node_progress progress(const void *node, node_id peer) {
    struct node_members m;
    members(node, &m);
    cr_assert(view_of(node).role == NODE_LEADER);
    cr_assert(peer <= NODE_MAX && (node_members_all(&m) >> peer & 1));
    return node_raft.progress(node, peer);
}

static bool promise(const void *bytes, size_t size, struct promise *out) {
    struct promise p;
    scribble(out, sizeof *out);
    if (!node_raft.promise(bytes, size, &p)) return false;
    out->type = p.type;
    out->term = p.term;
    if (p.type != PROMISE_APPEND) out->candidate = p.candidate;
    if (p.type == PROMISE_APPEND) out->index = p.index;
    if (p.type == PROMISE_APPEND) out->index_term = p.index_term;
    return true;
}

static void stop(void *node) {
    node_raft.stop(node);
    scribble(node, node_raft.size);
}

const struct node_impl node_noisy = {
    .version = NODE_VERSION,
    .name = "noisy",
    .size = sizeof(struct raft),
    .log_max = RAFT_LOG_MAX,
    .supports = NODE_HAS_ALL | NODE_IS_PROMPT | NODE_HEARS_FAILURES | NODE_SURVIVES_TEARS |
                NODE_HAS_STORE | NODE_REPEATS_READS | NODE_HAS_RECOVERY, /* As node_raft. */
    .start = start,
    .step = step,
    .stop = stop,
    .view = view,
    .entry = entry,
    .verdict = verdict,
    .members = members,
    .image = image,
    .progress = progress,
    .promise = promise,
};
