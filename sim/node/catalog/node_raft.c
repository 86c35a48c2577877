/* node_raft.c - the adapter: raft/ behind the interface of node.h. */
#include <assert.h>
#include <string.h>

#include "base/common/text.h"
#include "raft/mark.h"
#include "raft/raft.h"
#include "raft_bytes.h"
#include "raft_disk.h"
#include "raftsim/disk.h"
#include "raftsim/node.h"

static_assert((int)RAFT_NODES_MAX == (int)NODE_MAX, "ids are the same");
static_assert((int)RAFT_LOG_MAX <= (int)NODE_LOG_MAX, "the disk holds any log");
static_assert((int)RAFT_BATCH_MAX <= (int)NODE_WRITE_MAX / 2, "a write holds a batch");
static_assert(sizeof(struct raft_message) <= NODE_PACKET_MAX, "a packet holds a message");
static_assert(sizeof(struct raft_effects) <= NODE_SCRATCH_MAX, "the scratch holds the messages");
static_assert(sizeof(struct raft_entry) == sizeof(struct node_entry), "entries are the same");
static_assert((int)RAFT_MESSAGES_MAX <= (int)NODE_PACKETS_MAX, "the batch holds the packets");
static_assert((int)RAFT_READS_MAX + 1 <= (int)NODE_READS_MAX, "the batch holds the reads");

enum { SESSION_WORDS = 4, MESSAGE_HEAD = offsetof(struct raft_message, entries) };
static_assert(sizeof(struct raft_session) == SESSION_WORDS * 8, "a session is a few words");
static_assert(RAFT_SESSIONS_MAX * SESSION_WORDS <= NODE_EXTRA_MAX, "an image holds the sessions");

static struct raft_effects *begin(struct node_effects *out) {
    return (struct raft_effects *)(void *)out->scratch;
}

/* A packet is the part of the message that is in use. */
static void convert_packets(const struct raft_effects *e, struct node_effects *out) {
    out->packet_count = e->message_count;
    for (uint32_t i = 0; i < e->message_count; i++) {
        const struct raft_message *m = &e->messages[i].message;
        struct node_packet *p = &out->packets[i];
        p->bytes = m;
        p->size = (uint16_t)raft_message_size(m);
        p->target = m->target;
        p->after = e->messages[i].after;
    }
}

static void convert_reads(const struct raft_effects *e, struct node_effects *out) {
    out->read_count = e->read_count;
    for (uint32_t i = 0; i < e->read_count; i++) {
        const struct raft_read *read = &e->reads[i];
        out->reads[i] = (struct node_read){read->handle, read->is_served, read->is_lease};
    }
}

static void convert_words(const struct raft *r, struct node_effects *out) {
    out->save_words = out->save_vote && r->damages > 0;
    if (!out->save_words) return;
    memset(out->words, 0, sizeof out->words);
    out->words[WORD_RECOVERING] = r->recovering;
    out->words[WORD_DAMAGES] = r->damages;
}

static void convert(const struct raft_effects *e, struct node_effects *out) {
    out->save_chunk = e->save_chunk;
    out->write = e->write;
    out->part_count = 0;
    out->save_vote = e->save_vote;
    out->save_snapshot = e->save_snapshot;
    out->save_from = e->save_from;
    convert_packets(e, out);
    out->timer = (enum node_timer)e->timer;
    out->timer_us = 0;
    out->apply_snapshot = e->apply_snapshot;
    out->apply_from = e->apply_from;
    out->apply_to = e->apply_to;
    out->answer_from = e->answer_from;
    convert_reads(e, out);
    out->refused = e->refusal != RAFT_ACCEPTED;
    out->leader = e->leader;
    out->lost_peer = e->lost_peer;
    out->has_more = out->shut_down = out->save_words = false;
}

static struct raft_config convert_config(const struct node_config *config) {
    return (struct raft_config){
        .self = config->self,
        .batch_max = (uint8_t)config->batch_max,
        .patience = (uint8_t)config->patience,
        .pre_vote = config->pre_vote,
        .check_quorum = config->check_quorum,
        .window = (uint16_t)config->window,
        .chunk_max = config->chunk_max,
        .lease_us = config->lease_us,
        .election_us = config->election_us_min,
    };
}

static struct raft_durable read_durable(const struct disk *disk,
                                        const struct raft_snapshot *snapshot) {
    return (struct raft_durable){
        .term = disk->term,
        .vote = disk->vote,
        .snapshot = snapshot,
        .entry_count = disk->entry_count,
        .entries = (const struct raft_entry *)(const void *)disk->entries,
        .applied = disk->applied,
        .is_damaged = disk->is_damaged,
        .recovering = disk->words[WORD_RECOVERING],
        .damages = disk->words[WORD_DAMAGES],
    };
}

static void start(void *node, const struct node_config *config, const struct disk *disk,
                  struct node_effects *out) {
    struct raft_config raft_config = convert_config(config);
    struct raft_snapshot snapshot = read_snapshot(disk);
    struct raft_durable durable = read_durable(disk, &snapshot);
    raft_init(node, &raft_config, &durable, begin(out));
    convert(begin(out), out);
}

/* True if the bytes have the size of a message. The core judges the content. */
static bool is_message(const void *bytes, size_t size) {
    if (size < MESSAGE_HEAD) return false;
    const struct raft_message *m = bytes;
    return m->entry_count <= RAFT_BATCH_MAX && size == raft_message_size(m);
}

/* The bytes of the snapshot that the message stands for. */
static void convert_chunk(const struct raft_message *m, struct node_effects *out) {
    out->chunk.state = m->chunk.snapshot.state;
    out->chunk.size = m->chunk.snapshot.size;
    out->chunk.offset = m->chunk.offset;
    out->chunk.length = m->chunk.length;
}

static void step(void *node, const struct node_event *event, struct node_effects *out) {
    struct raft_event e = {.now_us = event->now_us};
    switch (event->type) {
    case NODE_RECEIVE:
        e.type = RAFT_RECEIVE;
        e.u.message = event->u.packet.bytes;
        static const struct raft_message nothing = {0};
        if (!is_message(event->u.packet.bytes, event->u.packet.size)) e.u.message = &nothing;
        break;
    case NODE_TIMEOUT: e.type = RAFT_TIMEOUT; break;
    case NODE_PROPOSE:
        e.type = RAFT_PROPOSE;
        e.u.propose.type = (enum raft_entry_type)event->u.propose.type;
        e.u.propose.command = event->u.propose.command;
        e.u.propose.session = event->u.propose.session;
        e.u.propose.serial = event->u.propose.serial;
        break;
    case NODE_READ:
        e.type = RAFT_READ;
        e.u.read = event->u.read;
        break;
    case NODE_CHANGE:
        e.type = RAFT_CHANGE;
        e.u.change.voters = event->u.change.voters;
        e.u.change.learners = event->u.change.learners;
        e.u.change.is_joint = event->u.change.is_joint;
        break;
    case NODE_TRANSFER:
        e.type = RAFT_TRANSFER;
        e.u.target = event->u.target;
        break;
    case NODE_SAVED:
        e.type = RAFT_SAVED;
        e.u.saved = event->u.saved;
        break;
    case NODE_CONTINUE: assert(false); return; /* The node never asks for it. */
    case NODE_FAILED:
        node_effects_begin(out);
        out->shut_down = RAFT_MARK(failed_write_ends_node);
        return;
    case NODE_COMPACT:
        e.type = RAFT_COMPACT;
        e.u.compact.index = event->u.compact.index;
        e.u.compact.state = event->u.compact.state;
        e.u.compact.size = event->u.compact.size;
        break;
    }
    raft_step(node, &e, begin(out));
    convert(begin(out), out);
    convert_words(node, out);
    if (out->save_chunk) convert_chunk(e.u.message, out);
}

static void stop(void *node) { (void)node; }

static void view(const void *node, struct node_view *out) {
    const struct raft *r = node;
    out->role = (enum node_role)r->role;
    out->vote = r->vote;
    out->leader = r->leader;
    out->transfer = r->transfer;
    out->term = r->term;
    out->commit = r->commit;
    out->last = r->last;
    out->last_term =
        r->last > r->snapshot.index ? raft_entry_at(r, r->last)->term : r->snapshot.term;
    out->snapshot = (struct node_snapshot){r->snapshot.index, r->snapshot.term, r->snapshot.state};
    out->is_recovering = r->recovering != 0;
}

static struct node_entry entry(const void *node, uint64_t index) {
    struct node_entry e;
    memcpy(&e, raft_entry_at(node, index), sizeof e);
    return e;
}

static enum node_verdict verdict(const void *node, uint64_t index) {
    return (enum node_verdict)raft_verdict_at(node, index);
}

static void members(const void *node, struct node_members *out) {
    const struct raft *r = node;
    *out = convert_members(&r->members);
}

static void image(const void *node, struct node_image *out) {
    convert_image(&((const struct raft *)node)->snapshot, out);
}

static struct node_progress progress(const void *node, node_id peer) {
    const struct raft *r = node;
    return (struct node_progress){.match = r->peers[peer].match, .next = r->peers[peer].next};
}

static bool promise(const void *bytes, size_t size, struct promise *out) {
    if (!is_message(bytes, size)) return false;
    const struct raft_message *m = bytes;
    out->term = m->term;
    switch ((enum raft_message_type)m->type) {
    case RAFT_VOTE:
        out->type = PROMISE_VOTE;
        out->candidate = m->source;
        return true;
    case RAFT_VOTE_REPLY:
        out->type = PROMISE_VOTE;
        out->candidate = m->target;
        return m->accepted;
    case RAFT_APPEND_REPLY:
    case RAFT_CHUNK_REPLY:
        out->type = PROMISE_APPEND;
        out->index = m->index;
        out->index_term = m->index_term;
        return m->accepted;
    case RAFT_PREVOTE_REPLY:
        out->type = PROMISE_PREVOTE;
        out->candidate = m->target;
        out->term = m->tag;
        return m->accepted;
    case RAFT_PREVOTE:
    case RAFT_APPEND:
    case RAFT_CHUNK:
    case RAFT_TIMEOUT_NOW:
    case RAFT_READ_REQUEST:
    case RAFT_READ_REPLY: return false;
    }
    return false;
}

/* ---- messages in words ---- */

typedef unsigned long long ull; /* For printf. */

static void add_entries(struct text *t, const struct raft_message *m) {
    for (uint32_t i = 0; i < m->entry_count; i++) {
        ull term = m->entries[i].term;
        bool is_first = i == 0 || m->entries[i - 1].term != term;
        bool is_last = i + 1u == m->entry_count || m->entries[i + 1].term != term;
        if (is_first) text_add(t, " %llu/%llu", term, (ull)m->index + 1 + i);
        else if (is_last) text_add(t, "..%llu/%llu", term, (ull)m->index + 1 + i);
    }
}

static void add_append_reply(struct text *t, const struct raft_message *m) {
    if (m->accepted) text_add(t, "append-reply match %llu/%llu", (ull)m->index_term, (ull)m->index);
    else
        text_add(t, "append-reply rejects %llu hint %llu/%llu", (ull)m->index, (ull)m->index_term,
                 (ull)m->hint);
}

static void add_chunk_reply(struct text *t, const struct raft_message *m) {
    if (m->accepted) text_add(t, "snapshot-reply has %llu/%llu", (ull)m->index_term, (ull)m->index);
    else text_add(t, "snapshot-reply wants %llu from byte %llu", (ull)m->index, (ull)m->hint);
}

static void add_message(struct text *t, const struct raft_message *m) {
    ull term = m->index_term, index = m->index;
    const char *granted = m->accepted ? "granted" : "refused";
    switch ((enum raft_message_type)m->type) {
    case RAFT_PREVOTE: text_add(t, "pre-vote last %llu/%llu", term, index); return;
    case RAFT_PREVOTE_REPLY: text_add(t, "pre-vote-reply %s", granted); return;
    case RAFT_VOTE:
        text_add(t, "vote last %llu/%llu%s", term, index, m->transfer ? " for a transfer" : "");
        return;
    case RAFT_VOTE_REPLY: text_add(t, "vote-reply %s", granted); return;
    case RAFT_APPEND:
        text_add(t, "append");
        add_entries(t, m);
        text_add(t, " prev %llu/%llu commit %llu", term, index, (ull)m->commit);
        return;
    case RAFT_APPEND_REPLY: add_append_reply(t, m); return;
    case RAFT_CHUNK:
        text_add(t, "snapshot %llu/%llu bytes %llu..%llu of %llu", term, index,
                 (ull)m->chunk.offset, (ull)m->chunk.offset + (ull)m->chunk.length,
                 (ull)m->chunk.snapshot.size);
        return;
    case RAFT_CHUNK_REPLY: add_chunk_reply(t, m); return;
    case RAFT_TIMEOUT_NOW: text_add(t, "timeout-now"); return;
    case RAFT_READ_REQUEST: text_add(t, "read-index"); return;
    case RAFT_READ_REPLY: text_add(t, "read-index-reply %s index %llu", granted, index); return;
    }
    text_add(t, "message of unknown type %u", m->type);
}

static void describe(const void *bytes, size_t size, char *text, size_t text_size) {
    struct text t = text_begin(text, text_size);
    const struct raft_message *m = bytes;
    if (!is_message(bytes, size)) {
        text_add(&t, "no message");
        return;
    }
    add_message(&t, m);
    text_add(&t, " term %llu", (ull)m->term);
}

/* ---- checkpoints ---- */

/* What the state machine held at the start matters until it is committed. */
static void save(const void *node, struct bytes_writer *w) {
    const struct raft *r = node;
    raft_bytes_save(r, w);
    bytes_put(w, r->applied > r->commit ? r->applied - r->commit : 0);
}

static bool load(void *node, const struct node_config *config, struct bytes_reader *r) {
    struct raft_config raft_config = convert_config(config);
    struct raft *raft = node;
    if (!raft_bytes_load(raft, &raft_config, r)) return false;
    raft->applied = bytes_get(r, UINT64_MAX / 2);
    if (raft->applied > 0) raft->applied += raft->commit;
    return true;
}

/* ---- marks ---- */

#if RAFT_MARKS
static struct node_mark mark_table[] = {
#define RULE(rule, in, sentence) {.name = #rule, .section = (in), .meaning = (sentence)},
    RAFT_RULES(RULE)
#undef RULE
        {.name = ""}};

bool raft_mark(enum raft_rule rule) {
    mark_table[rule].count++;
    return !mark_table[rule].is_broken;
}

/* Scenario files have hyphens where C has underscores. */
static struct node_mark *marks(void) {
    for (struct node_mark *m = mark_table; m->name[0] != '\0'; m++)
        for (char *c = m->name; *c != '\0'; c++)
            if (*c == '_') *c = '-';
    return mark_table;
}
#endif

#ifndef NODE_RAFT
#define NODE_RAFT node_raft /* Tests also build this file as a library, under other names. */
#define NODE_RAFT_NAME "raft"
#endif

const struct node_impl NODE_RAFT = {
    .version = NODE_VERSION,
    .name = NODE_RAFT_NAME,
    .size = sizeof(struct raft),
    .log_max = RAFT_LOG_MAX,
    .supports = NODE_HAS_ALL | NODE_IS_PROMPT | NODE_HEARS_FAILURES | NODE_SURVIVES_TEARS |
                NODE_HAS_STORE | NODE_REPEATS_READS | NODE_HAS_RECOVERY | NODE_HAS_FORMAT,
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
    .describe = describe,
    .save = save,
    .load = load,
#if RAFT_MARKS
    .marks = marks,
#endif
#ifdef NODE_RAFT_FILES /* Tests also build this file as a library, which has no format. */
    .format = &raft_files_format,
#endif
};
