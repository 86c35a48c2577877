/* wire_log.h - the Raft messages that a decoder has found in the packets of a run.
 *
 * A message counts as sent when the packet with its last byte leaves its node. It has arrived when such a
 * packet reaches its target, which may handle it much later, or never. */
#ifndef WIRE_LOG_H
#define WIRE_LOG_H

#include "base/common/sparse_array.h"
#include "base/common/text.h"
#include "key_map.h"
#include "raftsim/node.h"

/* sdk/server/decoders/decoder_host.py has the same numbers. */
enum wire_kind {
    WIRE_PRE_VOTE,
    WIRE_PRE_VOTE_REPLY,
    WIRE_VOTE,
    WIRE_VOTE_REPLY,
    WIRE_APPEND,
    WIRE_HEARTBEAT, /* Any other message that only a leader sends. */
    WIRE_SNAPSHOT,
    WIRE_ACCEPTED,
    WIRE_REJECTED,
    WIRE_KIND_COUNT
};

#define WIRE_NO_HINT UINT64_MAX

typedef uint32_t wire_id; /* Later messages have higher ids; 0: none. */

struct wire_entry {
    uint64_t term, hash;
};

struct wire_message {
    enum wire_kind kind;
    node_id source, target;
    bool is_granted; /* Only a reply to a vote or a pre-vote sets it. */
    bool is_resent;  /* TCP has repeated the bytes of an earlier message. */
    bool is_relayed; /* The same message of a leader had reached its sender before. */
    uint64_t step;
    uint64_t term; /* A pre-vote and its reply have the term that the election would begin. */
    /* The last entry of a candidate or a snapshot, or the entry before those of an append. An acceptance has the
     * index up to which the logs match, and a rejection has the index of its append. */
    uint64_t index, index_term;
    uint64_t commit; /* The commit index. For a snapshot, it equals `index`. */
    uint64_t hint;   /* A rejection says that no entry of the follower after this index matches. */
    uint32_t first_entry, entry_count;
};

/* Consecutive messages, all of one packet. */
struct wire_range {
    wire_id first;
    uint32_t count;
};

struct wire_log {
    wire_id last;
    struct sparse_array messages, entries;
    uint64_t totals[WIRE_KIND_COUNT]; /* Resent messages are left out. */
    struct key_map arrived; /* The messages of leaders, by their target and their contents. */
};

/* What a node offers if its packets can be decoded. */
struct wire_decoder {
    bool has_all_voters; /* All nodes vote once the cluster has been set up. */
    void *state;         /* The first argument of the functions. */
    void (*begin_run)(void *);
    /* Adds the messages that the packet completes. `route` has their source, target and step. */
    void (*decode)(void *, struct wire_log *, struct wire_message route, const void *packet,
                   size_t size);
    /* Ends the process with an error of the decoder. */
    void (*reject)(void *, const char *reason);
};

void wire_log_clear(struct wire_log *log);
void wire_log_free(struct wire_log *log);
/* Makes room for the entries of a message that is about to be added, and sets its `first_entry`. */
struct wire_entry *wire_log_add_entries(struct wire_log *log, struct wire_message *m);
wire_id wire_log_add(struct wire_log *log, struct wire_message message);
/* Reverses the order of the messages from `first` on. */
void wire_log_reverse(struct wire_log *log, wire_id first);

/* A message names no author, so only its contents can show that its sender has passed it on. */
void wire_log_note_arrival(struct wire_log *log, wire_id id);
void wire_log_mark_if_relayed(struct wire_log *log, wire_id id);

/* The results of these two are valid until the log grows. */
static inline const struct wire_message *wire_at(const struct wire_log *log, wire_id id) {
    return (const struct wire_message *)log->messages.items + id;
}
static inline const struct wire_entry *wire_entry_at(const struct wire_log *log,
                                                     const struct wire_message *m, uint32_t i) {
    return (const struct wire_entry *)log->entries.items + m->first_entry + i;
}

static inline bool wire_is_of_leader(const struct wire_message *m) {
    return m->kind == WIRE_APPEND || m->kind == WIRE_HEARTBEAT || m->kind == WIRE_SNAPSHOT;
}
static inline bool wire_is_reply(const struct wire_message *m) {
    return !wire_is_of_leader(m) && m->kind != WIRE_PRE_VOTE && m->kind != WIRE_VOTE;
}
static inline bool wire_is_vote(const struct wire_message *m) {
    return m->kind == WIRE_VOTE_REPLY && m->is_granted;
}
/* An acceptance up to index 0 promises nothing. */
static inline bool wire_is_acknowledgement(const struct wire_message *m) {
    return m->kind == WIRE_ACCEPTED && m->index > 0;
}

/* Adds words such as "vote term 5 last 4/20". The first one is the type that scenarios name. */
void wire_add_text(struct text *t, const struct wire_log *log, wire_id id);
/* Adds a list such as "2 vote, 40 append" of the types that occur. */
void wire_add_counts(struct text *t, const uint64_t counts[WIRE_KIND_COUNT]);

#endif
