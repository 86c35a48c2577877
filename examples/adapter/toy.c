/* toy.c - elections, replication and persistence. The log is never compacted. */
#include "toy.h"

#include <stdlib.h>
#include <string.h>

/* An entry replaces the log from its index on. Index 0 means that there is none. */
struct record {
    uint64_t term, vote, index;
    struct toy_entry entry;
};

struct toy {
    struct toy_io io;
    struct toy_state state;
    uint32_t id, count, ticks_left;
    uint64_t random, votes, commit, last, capacity;
    struct toy_entry *log; /* Element 0 is unused, and has term 0. */
    uint64_t next[TOY_NODES_MAX + 1], match[TOY_NODES_MAX + 1];
};

static uint64_t min(uint64_t a, uint64_t b) { return a < b ? a : b; }

static void reset_timer(struct toy *t) {
    t->random = t->random * 6364136223846793005u + 1442695040888963407u;
    t->ticks_left = t->state.role == TOY_LEADER
                        ? TOY_HEARTBEAT_TICKS
                        : TOY_ELECTION_TICKS + 1 + (uint32_t)(t->random >> 33) % TOY_ELECTION_TICKS;
}

/* ---- the log ---- */

static void put(struct toy *t, uint64_t index, const struct toy_entry *entry) {
    if (index >= t->capacity) {
        t->capacity = 2 * index + 1;
        struct toy_entry *log = realloc(t->log, t->capacity * sizeof *entry);
        if (log == NULL) abort();
        t->log = log;
    }
    t->log[t->last = index] = *entry;
}

static void save(struct toy *t, uint64_t index) {
    const struct record record = {t->state.term, t->state.vote, index, t->log[index]};
    t->io.save(t->io.context, &record, index != 0 ? sizeof record : offsetof(struct record, entry));
}

static void commit_to(struct toy *t, uint64_t index) {
    while (t->commit < index) {
        const struct toy_entry *e = &t->log[++t->commit];
        bool is_own = t->state.role == TOY_LEADER && e->term == t->state.term;
        if (e->size > 0) t->io.apply(t->io.context, t->commit, e->command, e->size, is_own);
    }
}

/* Adds the term, and the entries that follow the index of the message. */
static void send(struct toy *t, uint32_t to, struct toy_message m) {
    m.term = t->state.term;
    for (uint64_t i = 0; i < m.count; i++) m.entries[i] = t->log[m.index + 1 + i];
    size_t size = offsetof(struct toy_message, entries) + m.count * sizeof m.entries[0];
    t->io.send(t->io.context, to, &m, size);
}

/* ---- the leader ---- */

static void replicate(struct toy *t, uint32_t peer) {
    struct toy_message m = {.type = TOY_APPEND, .index = t->next[peer] - 1, .commit = t->commit};
    m.index_term = t->log[m.index].term;
    m.count = min(t->last - m.index, TOY_BATCH_MAX);
    if (peer != t->id) send(t, peer, m);
}

/* Only an entry of the current term is committed by counting replicas (5.4.2). */
static void advance_commit(struct toy *t) {
    for (uint64_t i = t->last; i > t->commit && t->log[i].term == t->state.term; i--) {
        uint32_t copies = 0;
        for (uint32_t id = 1; id <= t->count; id++) copies += id == t->id || t->match[id] >= i;
        if (2 * copies > t->count) commit_to(t, i);
    }
}

static void append(struct toy *t, const struct toy_entry *entry) {
    put(t, t->last + 1, entry);
    save(t, t->last);
    for (uint32_t peer = 1; peer <= t->count; peer++) replicate(t, peer);
    advance_commit(t);
}

static void on_append_reply(struct toy *t, uint32_t from, const struct toy_message *m) {
    const uint64_t next = t->next[from];
    if (m->index < t->match[from]) return; /* A later reply has overtaken it. */
    if (m->is_accepted) t->match[from] = m->index;
    if (m->is_accepted ? m->index >= next : m->index < next) t->next[from] = m->index + 1;
    advance_commit(t);
    if (t->next[from] != next && t->next[from] <= t->last) replicate(t, from);
}

/* ---- elections ---- */

static void count_vote(struct toy *t, uint32_t voter) {
    t->votes |= (uint64_t)1 << voter;
    if (2 * (uint32_t)__builtin_popcountll(t->votes) <= t->count) return;
    t->state.role = TOY_LEADER;
    t->state.leader = t->id;
    for (uint32_t peer = 1; peer <= t->count; peer++) {
        t->next[peer] = t->last + 1;
        t->match[peer] = 0;
    }
    reset_timer(t);
    append(t, &(struct toy_entry){.term = t->state.term});
}

static void start_election(struct toy *t) {
    t->state = (struct toy_state){.role = TOY_CANDIDATE, .vote = t->id, .term = t->state.term + 1};
    t->votes = 0;
    save(t, 0);
    const struct toy_message m = {
        .type = TOY_VOTE, .index = t->last, .index_term = t->log[t->last].term};
    for (uint32_t peer = 1; peer <= t->count; peer++)
        if (peer != t->id) send(t, peer, m);
    count_vote(t, t->id);
}

static void on_vote(struct toy *t, uint32_t from, const struct toy_message *m) {
    const uint64_t last_term = t->log[t->last].term;
    bool is_current = m->index_term != last_term ? m->index_term > last_term : m->index >= t->last;
    bool is_free = t->state.vote == 0 || t->state.vote == from;
    bool grants = m->term == t->state.term && is_free && is_current;
    if (grants) {
        t->state.vote = from;
        save(t, 0);
        reset_timer(t);
    }
    send(t, from, (struct toy_message){.type = TOY_VOTE_REPLY, .is_accepted = grants});
}

/* ---- the follower ---- */

static void on_append(struct toy *t, uint32_t from, const struct toy_message *m) {
    struct toy_message reply = {.type = TOY_APPEND_REPLY,
                                .index = m->index > t->last ? t->last : t->commit};
    if (m->term == t->state.term) {
        t->state.role = TOY_FOLLOWER;
        t->state.leader = from;
        reset_timer(t);
        reply.is_accepted = m->index <= t->last && t->log[m->index].term == m->index_term;
    }
    if (reply.is_accepted) {
        /* Only a conflict truncates the log, because this message may be an old one (5.3). */
        for (uint64_t i = 0, index = m->index + 1; i < m->count; i++, index++) {
            if (index <= t->last && t->log[index].term == m->entries[i].term) continue;
            put(t, index, &m->entries[i]);
            save(t, index);
        }
        reply.index = m->index + m->count;
        commit_to(t, min(m->commit, reply.index));
    }
    send(t, from, reply);
}

/* ---- the interface ---- */

struct toy *toy_new(uint32_t id, uint32_t count, uint64_t seed, struct toy_io io) {
    struct toy *t = malloc(sizeof *t);
    if (t == NULL) abort();
    *t = (struct toy){.io = io, .id = id, .count = count, .random = seed};
    put(t, 0, &(struct toy_entry){0});
    reset_timer(t);
    return t;
}

void toy_free(struct toy *t) {
    free(t->log);
    free(t);
}

void toy_load(struct toy *t, const void *record, size_t size) {
    struct record r = {0};
    memcpy(&r, record, size);
    t->state.term = r.term;
    t->state.vote = (uint32_t)r.vote;
    if (r.index != 0) put(t, r.index, &r.entry);
}

void toy_tick(struct toy *t) {
    if (--t->ticks_left > 0) return;
    reset_timer(t);
    if (t->state.role != TOY_LEADER) start_election(t);
    else
        for (uint32_t peer = 1; peer <= t->count; peer++) replicate(t, peer);
}

void toy_receive(struct toy *t, uint32_t from, const void *bytes, size_t size) {
    struct toy_message m;
    memcpy(&m, bytes, size);
    if (m.term > t->state.term) {
        bool has_led = t->state.role == TOY_LEADER;
        t->state = (struct toy_state){.role = TOY_FOLLOWER, .term = m.term};
        save(t, 0);
        if (has_led) reset_timer(t);
    }
    if (m.type == TOY_VOTE) on_vote(t, from, &m);
    else if (m.type == TOY_APPEND) on_append(t, from, &m);
    else if (m.term != t->state.term) return;
    else if (m.type == TOY_APPEND_REPLY && t->state.role == TOY_LEADER)
        on_append_reply(t, from, &m);
    else if (m.type == TOY_VOTE_REPLY && t->state.role == TOY_CANDIDATE && m.is_accepted)
        count_vote(t, from);
}

bool toy_propose(struct toy *t, const void *command, size_t size) {
    if (t->state.role != TOY_LEADER || size == 0 || size > TOY_COMMAND_MAX) return false;
    struct toy_entry entry = {.term = t->state.term, .size = size};
    memcpy(entry.command, command, size);
    append(t, &entry);
    return true;
}

struct toy_state toy_state(const struct toy *t) { return t->state; }
uint64_t toy_commit_index(const struct toy *t) { return t->commit; }
uint64_t toy_last_index(const struct toy *t) { return t->last; }
const struct toy_entry *toy_entry_at(const struct toy *t, uint64_t index) { return &t->log[index]; }
