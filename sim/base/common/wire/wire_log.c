/* wire_log.c - stores decoded messages, and puts them into words. */
#include "wire_log.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>

#include "base/common/hash.h"

/* As in the Raft paper, a heartbeat is an append without entries. Kinds of one type are adjacent. */
static const char *const types[WIRE_KIND_COUNT] = {[WIRE_PRE_VOTE] = "pre-vote",
                                                   [WIRE_PRE_VOTE_REPLY] = "pre-vote-reply",
                                                   [WIRE_VOTE] = "vote",
                                                   [WIRE_VOTE_REPLY] = "vote-reply",
                                                   [WIRE_APPEND] = "append",
                                                   [WIRE_HEARTBEAT] = "append",
                                                   [WIRE_SNAPSHOT] = "snapshot",
                                                   [WIRE_ACCEPTED] = "append-reply",
                                                   [WIRE_REJECTED] = "append-reply"};

void wire_log_clear(struct wire_log *log) {
    log->last = log->messages.count = log->entries.count = 0;
    memset(log->totals, 0, sizeof log->totals);
    key_map_clear(&log->arrived);
}

void wire_log_free(struct wire_log *log) {
    free(log->messages.items);
    free(log->entries.items);
    key_map_free(&log->arrived);
}

struct wire_entry *wire_log_add_entries(struct wire_log *log, struct wire_message *m) {
    m->first_entry = log->entries.count;
    if (m->entry_count == 0) return nullptr;
    sparse_array_at(&log->entries, m->first_entry + m->entry_count - 1, sizeof(struct wire_entry));
    return (struct wire_entry *)log->entries.items + m->first_entry;
}

wire_id wire_log_add(struct wire_log *log, struct wire_message message) {
    assert(message.kind < WIRE_KIND_COUNT);
    assert(message.first_entry + message.entry_count <= log->entries.count);
    *(struct wire_message *)sparse_array_at(&log->messages, ++log->last, sizeof message) = message;
    log->totals[message.kind] += !message.is_resent;
    return log->last;
}

void wire_log_reverse(struct wire_log *log, wire_id first) {
    struct wire_message *all = log->messages.items;
    for (wire_id last = log->last; first < last; first++, last--) {
        const struct wire_message moved = all[first];
        all[first] = all[last];
        all[last] = moved;
    }
}

static struct map_key contents_at(const struct wire_log *log, const struct wire_message *m,
                                  node_id node) {
    uint64_t head[] = {m->kind, m->index, m->index_term, m->commit};
    uint64_t hash = hash_words(0, head, sizeof head / sizeof head[0]);
    for (uint32_t i = 0; i < m->entry_count; i++)
        hash = hash_apply(hash, wire_entry_at(log, m, i)->term, wire_entry_at(log, m, i)->hash);
    return (struct map_key){{node, m->term, hash}};
}

void wire_log_note_arrival(struct wire_log *log, wire_id id) {
    const struct wire_message *m = wire_at(log, id);
    if (wire_is_of_leader(m))
        key_map_at(&log->arrived, contents_at(log, m, m->target), sizeof(bool));
}

void wire_log_mark_if_relayed(struct wire_log *log, wire_id id) {
    struct wire_message *m = (struct wire_message *)log->messages.items + id;
    m->is_relayed =
        wire_is_of_leader(m) &&
        key_map_find(&log->arrived, contents_at(log, m, m->source), sizeof(bool)) != nullptr;
}

static void add_entry(struct text *t, const char *before, uint64_t term, uint64_t index) {
    text_add(t, "%s%" PRIu64 "/%" PRIu64, before, term, index);
}

static void add_entries(struct text *t, const struct wire_log *log, const struct wire_message *m) {
    const uint32_t count = m->entry_count;
    add_entry(t, " after ", m->index_term, m->index);
    if (count > 0) add_entry(t, " entries ", wire_entry_at(log, m, 0)->term, m->index + 1);
    if (count > 1) add_entry(t, "..", wire_entry_at(log, m, count - 1)->term, m->index + count);
}

void wire_add_text(struct text *t, const struct wire_log *log, wire_id id) {
    assert(id != 0 && id <= log->last);
    const struct wire_message *m = wire_at(log, id);
    text_add(t, "%s term %" PRIu64, types[m->kind], m->term);
    switch (m->kind) {
    case WIRE_PRE_VOTE:
    case WIRE_VOTE:
    case WIRE_SNAPSHOT: add_entry(t, " last ", m->index_term, m->index); return;
    case WIRE_PRE_VOTE_REPLY:
    case WIRE_VOTE_REPLY: text_add(t, m->is_granted ? " granted" : " refused"); return;
    case WIRE_APPEND:
    case WIRE_HEARTBEAT:
        if (m->kind == WIRE_APPEND) add_entries(t, log, m);
        text_add(t, " commit %" PRIu64, m->commit);
        return;
    case WIRE_ACCEPTED: text_add(t, " accepted %" PRIu64, m->index); return;
    case WIRE_REJECTED:
        text_add(t, " rejected");
        if (m->hint != WIRE_NO_HINT)
            text_add(t, " %" PRIu64 " matches at most %" PRIu64, m->index, m->hint);
        return;
    case WIRE_KIND_COUNT: break;
    }
    assert(false);
}

void wire_add_counts(struct text *t, const uint64_t counts[WIRE_KIND_COUNT]) {
    const char *before = "";
    uint64_t count = 0;
    for (int kind = 0; kind < WIRE_KIND_COUNT; kind++) {
        count += counts[kind];
        if (kind + 1 < WIRE_KIND_COUNT && strcmp(types[kind], types[kind + 1]) == 0) continue;
        if (count == 0) continue;
        text_add(t, "%s%" PRIu64 " %s", before, count, types[kind]);
        before = ", ";
        count = 0;
    }
}
