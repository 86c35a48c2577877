/* tiny_raft.h - stands for a Raft library of callbacks, such as a server uses: it persists and
 * sends in the midst of a call, takes what persist() returned from for durable, and counts ticks.
 * It knows nothing of the simulator. */
#ifndef TINY_RAFT_H
#define TINY_RAFT_H

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

enum { TINY_NODES_MAX = 64, TINY_LOG_MAX = 1024, TINY_BATCH_MAX = 8 };
enum tiny_role { TINY_FOLLOWER, TINY_CANDIDATE, TINY_LEADER };
enum tiny_kind { TINY_VOTE, TINY_VOTE_REPLY, TINY_APPEND, TINY_APPEND_REPLY, TINY_SNAPSHOT };

struct tiny_entry {
    uint64_t term, command; /* 0: the first entry of a leader. */
};

/* All that was applied up to `index`; `data` and `size` are up to the user. */
struct tiny_snapshot {
    uint64_t index, term, data, size;
};

struct tiny_message {
    uint64_t kind, term, agreed, candidate;
    uint64_t index, index_term, commit, count;
    struct tiny_snapshot snapshot;
    struct tiny_entry entries[TINY_BATCH_MAX];
};

struct tiny_raft;
struct tiny_callbacks {
    void (*persist_vote)(struct tiny_raft *); /* `term` and `vote`. */
    void (*persist_log)(struct tiny_raft *, uint64_t from);
    void (*send)(struct tiny_raft *, int target, const struct tiny_message *);
    /* `snapshot` is that of the leader, and replaces all that was applied, and the log. */
    void (*install)(struct tiny_raft *);
};

struct tiny_raft {
    const struct tiny_callbacks *callbacks;
    int self, vote, leader, node_count; /* Nodes are 1 to node_count. */
    enum tiny_role role;
    uint64_t term, last, commit, votes;
    uint32_t elapsed, timeout; /* Ticks. */
    uint32_t dice;
    uint64_t match[TINY_NODES_MAX], next[TINY_NODES_MAX];
    struct tiny_snapshot snapshot;
    struct tiny_entry log[TINY_LOG_MAX + 1]; /* From the last entry of the snapshot on. */
};

/* ---- within the library ---- */

static inline struct tiny_entry *tiny_at(struct tiny_raft *r, uint64_t index) {
    return &r->log[index - r->snapshot.index];
}

static inline bool tiny_is_full(const struct tiny_raft *r) {
    return r->last - r->snapshot.index == TINY_LOG_MAX;
}

/* Entries that the snapshot covers are committed, and the same in all logs. */
static inline bool tiny_has(struct tiny_raft *r, uint64_t index, uint64_t term) {
    return index < r->snapshot.index || (index <= r->last && tiny_at(r, index)->term == term);
}

static inline void tiny_restart_timer(struct tiny_raft *r) {
    enum { HEARTBEAT = 5, ELECTION = 50 };
    r->dice = r->dice * 1103515245 + 12345;
    r->elapsed = 0;
    r->timeout = r->role == TINY_LEADER ? HEARTBEAT : ELECTION + (r->dice >> 16) % ELECTION;
}

static inline void tiny_enter_term(struct tiny_raft *r, uint64_t term, int vote) {
    r->role = TINY_FOLLOWER;
    r->term = term;
    r->vote = vote;
    r->leader = 0;
    r->callbacks->persist_vote(r);
}

static inline void tiny_append(struct tiny_raft *r, struct tiny_entry entry) {
    *tiny_at(r, ++r->last) = entry;
    r->callbacks->persist_log(r, r->last);
}

static inline void tiny_commit(struct tiny_raft *r, uint64_t index) {
    if (index > r->commit) r->commit = index;
}

static inline void tiny_send(struct tiny_raft *r, int target, struct tiny_message m) {
    m.term = r->term;
    r->callbacks->send(r, target, &m);
}

static inline void tiny_send_entries(struct tiny_raft *r, int target) {
    uint64_t before = r->next[target] - 1;
    struct tiny_message m = {.kind = TINY_APPEND, .index = before, .commit = r->commit};
    if (before < r->snapshot.index) {
        tiny_send(r, target, (struct tiny_message){.kind = TINY_SNAPSHOT, .snapshot = r->snapshot});
        return;
    }
    m.index_term = tiny_at(r, before)->term;
    for (; m.count < TINY_BATCH_MAX && before + m.count < r->last; m.count++)
        m.entries[m.count] = *tiny_at(r, before + m.count + 1);
    tiny_send(r, target, m);
}

static inline void tiny_send_all(struct tiny_raft *r) {
    for (int id = 1; id <= r->node_count; id++)
        if (id != r->self) tiny_send_entries(r, id);
}

/* Its own log is durable, since persist_log() has returned. */
static inline void tiny_advance(struct tiny_raft *r) {
    for (uint64_t i = r->last; i > r->commit && tiny_at(r, i)->term == r->term; i--) {
        int count = 1;
        for (int id = 1; id <= r->node_count; id++) count += id != r->self && r->match[id] >= i;
        if (count * 2 <= r->node_count) continue;
        tiny_commit(r, i);
        return;
    }
}

static inline void tiny_count_vote(struct tiny_raft *r, int voter) {
    r->votes |= (uint64_t)1 << voter;
    if (r->role != TINY_CANDIDATE || __builtin_popcountll(r->votes) * 2 <= r->node_count) return;
    r->role = TINY_LEADER;
    r->leader = r->self;
    for (int id = 1; id <= r->node_count; id++) r->match[id] = 0, r->next[id] = r->last + 1;
    tiny_restart_timer(r);
    tiny_append(r, (struct tiny_entry){.term = r->term});
    tiny_send_all(r);
    tiny_advance(r);
}

static inline void tiny_campaign(struct tiny_raft *r) {
    tiny_restart_timer(r);
    if (tiny_is_full(r)) return;
    tiny_enter_term(r, r->term + 1, r->self);
    r->role = TINY_CANDIDATE;
    r->votes = 0;
    struct tiny_message m = {.kind = TINY_VOTE, .candidate = (uint64_t)r->self, .index = r->last};
    m.index_term = tiny_at(r, r->last)->term;
    for (int id = 1; id <= r->node_count; id++)
        if (id != r->self) tiny_send(r, id, m);
    tiny_count_vote(r, r->self);
}

static inline void tiny_receive_vote(struct tiny_raft *r, int source,
                                     const struct tiny_message *m) {
    uint64_t own = tiny_at(r, r->last)->term;
    bool is_recent = m->index_term != own ? m->index_term > own : m->index >= r->last;
    bool agreed = m->term == r->term && is_recent && (r->vote == 0 || r->vote == source);
    if (agreed && r->vote == 0) {
        r->vote = source;
        r->callbacks->persist_vote(r);
    }
    if (agreed) tiny_restart_timer(r);
    tiny_send(r, source,
              (struct tiny_message){
                  .kind = TINY_VOTE_REPLY, .agreed = agreed, .candidate = (uint64_t)source});
}

static inline void tiny_follow(struct tiny_raft *r, int leader) {
    r->role = TINY_FOLLOWER;
    r->leader = leader;
    tiny_restart_timer(r);
}

/* Tells the leader up to where the logs agree, or are known to. */
static inline void tiny_reply(struct tiny_raft *r, int leader, bool agreed, uint64_t index) {
    if (index < r->commit) index = r->commit;
    struct tiny_message m = {.kind = TINY_APPEND_REPLY, .agreed = agreed, .index = index};
    m.index_term = tiny_at(r, index)->term;
    tiny_send(r, leader, m);
}

static inline void tiny_receive_append(struct tiny_raft *r, int source,
                                       const struct tiny_message *m) {
    uint64_t end = m->index + m->count;
    if (m->term == r->term) tiny_follow(r, source);
    if (m->term < r->term || !tiny_has(r, m->index, m->index_term)) {
        tiny_reply(r, source, false, 0);
        return;
    }
    for (uint64_t index = m->index + 1; index <= end; index++) {
        struct tiny_entry entry = m->entries[index - m->index - 1];
        if (index <= r->commit || tiny_has(r, index, entry.term)) continue;
        r->last = index - 1;
        if (tiny_is_full(r)) end = r->last;
        else tiny_append(r, entry);
    }
    tiny_commit(r, m->commit < end ? m->commit : end);
    tiny_reply(r, source, true, end);
}

/* A log that has the snapshot's last entry keeps what follows. */
static inline void tiny_receive_snapshot(struct tiny_raft *r, int source,
                                         const struct tiny_message *m) {
    if (m->term < r->term) return;
    tiny_follow(r, source);
    if (tiny_has(r, m->snapshot.index, m->snapshot.term)) tiny_commit(r, m->snapshot.index);
    else {
        r->snapshot = m->snapshot;
        r->last = r->commit = m->snapshot.index;
        r->log[0] = (struct tiny_entry){.term = m->snapshot.term};
        r->callbacks->install(r);
    }
    tiny_reply(r, source, true, m->snapshot.index);
}

static inline void tiny_receive_append_reply(struct tiny_raft *r, int source,
                                             const struct tiny_message *m) {
    if (r->role != TINY_LEADER || m->term < r->term) return;
    if (m->index < r->match[source] || (m->agreed && m->index == r->match[source])) return;
    if (m->agreed) r->match[source] = m->index;
    r->next[source] = m->index + 1;
    tiny_advance(r);
    if (r->next[source] <= r->last) tiny_send_entries(r, source);
}

/* ---- for its user ---- */

static inline void tiny_receive(struct tiny_raft *r, int source, const struct tiny_message *m) {
    if (m->term > r->term) {
        bool was_leader = r->role == TINY_LEADER;
        tiny_enter_term(r, m->term, 0);
        if (was_leader) tiny_restart_timer(r);
    }
    if (m->kind == TINY_VOTE) tiny_receive_vote(r, source, m);
    if (m->kind == TINY_VOTE_REPLY && m->agreed && m->term == r->term) tiny_count_vote(r, source);
    if (m->kind == TINY_APPEND) tiny_receive_append(r, source, m);
    if (m->kind == TINY_APPEND_REPLY) tiny_receive_append_reply(r, source, m);
    if (m->kind == TINY_SNAPSHOT) tiny_receive_snapshot(r, source, m);
}

static inline void tiny_tick(struct tiny_raft *r) {
    if (++r->elapsed < r->timeout) return;
    if (r->role != TINY_LEADER) {
        tiny_campaign(r);
        return;
    }
    tiny_restart_timer(r);
    tiny_send_all(r);
}

/* False: this node does not lead, or its log is full. */
static inline bool tiny_propose(struct tiny_raft *r, uint64_t command) {
    if (r->role != TINY_LEADER || tiny_is_full(r)) return false;
    tiny_append(r, (struct tiny_entry){r->term, command});
    tiny_send_all(r);
    tiny_advance(r);
    return true;
}

/* The user has a snapshot of all that was applied up to `index`. */
static inline void tiny_compact(struct tiny_raft *r, uint64_t index, uint64_t data, uint64_t size) {
    struct tiny_entry *kept = tiny_at(r, index);
    r->snapshot = (struct tiny_snapshot){index, kept->term, data, size};
    memmove(r->log, kept, (r->last - index + 1) * sizeof *kept);
}

#endif
