/* raft_bytes.c - writes and reads the part of a node of raft/ that may still matter. */
#include "raft_bytes.h"

#include <assert.h>
#include <stddef.h>
#include <string.h>

#include "node_bytes.h"

static_assert(sizeof(struct raft_members) == sizeof(struct node_members), "sets are the same");

/* ---- parts ---- */

static void put_members(struct bytes_writer *w, const struct raft_members *m) {
    node_put_members(w, &(struct node_members){m->voters, m->outgoing, m->learners});
}

static struct raft_members get_members(struct bytes_reader *in) {
    struct node_members m;
    node_get_members(in, &m);
    return (struct raft_members){m.voters, m.outgoing, m.learners};
}

static void put_sessions(struct bytes_writer *w, const struct raft_session *sessions) {
    for (const struct raft_session *s = sessions; s < sessions + RAFT_SESSIONS_MAX; s++) {
        bytes_put(w, s->id);
        if (s->id == 0) continue; /* The place is free. */
        bytes_put(w, s->serial);
        bytes_put(w, s->reply);
        bytes_put(w, s->active);
    }
}

static void get_sessions(struct bytes_reader *in, struct raft_session *sessions) {
    for (struct raft_session *s = sessions; s < sessions + RAFT_SESSIONS_MAX; s++) {
        *s = (struct raft_session){.id = bytes_get(in, UINT64_MAX)};
        if (s->id == 0) continue;
        s->serial = bytes_get(in, UINT64_MAX);
        s->reply = bytes_get(in, UINT64_MAX);
        s->active = bytes_get(in, UINT64_MAX);
    }
}

static void put_snapshot(struct bytes_writer *w, const struct raft_snapshot *s) {
    node_put_snapshot(w, &(struct node_snapshot){s->index, s->term, s->state});
    bytes_put(w, s->size);
    put_members(w, &s->members);
    put_sessions(w, s->sessions);
}

static void get_snapshot(struct bytes_reader *in, struct raft_snapshot *s) {
    struct node_snapshot snapshot;
    node_get_snapshot(in, &snapshot);
    s->index = snapshot.index;
    s->term = snapshot.term;
    s->state = snapshot.state;
    s->size = bytes_get(in, UINT64_MAX);
    s->members = get_members(in);
    get_sessions(in, s->sessions);
}

/* The core only compares the numbers of writes, those up to `durable` alike. */
static void put_write(const struct raft *r, struct bytes_writer *w, raft_write write) {
    bytes_put(w, write > r->durable ? write - r->durable : 0);
}

static raft_write get_write(struct bytes_reader *in) { return bytes_get(in, NODE_BYTES_MAX); }

/* ---- the log ---- */

static void save_log(const struct raft *r, struct bytes_writer *w) {
    uint64_t count = r->last - r->snapshot.index, committed = r->commit - r->snapshot.index;
    assert(count <= RAFT_LOG_MAX);
    bytes_put(w, count);
    bytes_put(w, committed);
    bytes_put(w, r->saved - r->snapshot.index);
    for (uint64_t i = 0; i < count; i++) {
        struct node_entry entry;
        memcpy(&entry, &r->log[i], sizeof entry);
        node_put_entry(w, &entry);
        put_write(r, w, r->log_write[i]);
        if (i < committed) bytes_put(w, r->log_verdict[i]);
    }
}

static void load_log(struct raft *r, struct bytes_reader *in) {
    uint64_t base = r->snapshot.index, count = bytes_get(in, RAFT_LOG_MAX);
    uint64_t committed = bytes_get(in, count);
    r->last = base + count;
    r->commit = base + committed;
    r->saved = base + bytes_get(in, count);
    for (uint64_t i = 0; i < count; i++) {
        struct node_entry entry;
        node_get_entry(in, &entry);
        memcpy(&r->log[i], &entry, sizeof entry);
        r->log_write[i] = get_write(in);
        if (i < committed) r->log_verdict[i] = (uint8_t)bytes_get(in, RAFT_EXPIRED);
    }
}

/* A configuration below the snapshot counts as that of the snapshot: both are committed. */
static void save_members(const struct raft *r, struct bytes_writer *w) {
    uint64_t base = r->snapshot.index;
    put_members(w, &r->members);
    bytes_put(w, r->members_index > base ? r->members_index - base : 0);
}

static void load_members(struct raft *r, struct bytes_reader *in) {
    r->members = get_members(in);
    r->members_index = r->snapshot.index + bytes_get(in, RAFT_LOG_MAX);
}

/* ---- reads and the snapshot that arrives ---- */

static void save_reads(const struct raft *r, struct bytes_writer *w) {
    bytes_put(w, r->read_count);
    for (uint8_t i = 0; i < r->read_count; i++) {
        bytes_put(w, r->reads[i].handle);
        bytes_put(w, r->reads[i].index);
        bytes_put(w, r->reads[i].source);
    }
}

static void load_reads(struct raft *r, struct bytes_reader *in) {
    r->read_count = (uint8_t)bytes_get(in, RAFT_READS_MAX);
    for (uint8_t i = 0; i < r->read_count; i++) {
        r->reads[i].handle = bytes_get(in, UINT64_MAX);
        r->reads[i].index = bytes_get(in, NODE_BYTES_MAX);
        r->reads[i].source = (raft_id)bytes_get(in, RAFT_NODES_MAX);
    }
}

static void save_incoming(const struct raft *r, struct bytes_writer *w) {
    bytes_put(w, r->incoming.index);
    if (r->incoming.index == 0) return;
    bytes_put(w, r->incoming.term);
    bytes_put_word(w, r->incoming.state);
    bytes_put(w, r->incoming.size);
    bytes_put(w, r->incoming.offset);
}

static void load_incoming(struct raft *r, struct bytes_reader *in) {
    r->incoming.index = bytes_get(in, UINT64_MAX);
    if (r->incoming.index == 0) return;
    r->incoming.term = bytes_get(in, UINT64_MAX);
    r->incoming.state = bytes_get_word(in);
    r->incoming.size = bytes_get(in, UINT64_MAX);
    r->incoming.offset = bytes_get(in, r->incoming.size);
}

/* ---- the leader ---- */

static raft_set peers_of(const struct raft *r) {
    const struct raft_members *m = &r->members;
    return (m->voters | m->outgoing | m->learners) & ~((raft_set)1 << r->config.self);
}

/* A flow sets what belongs to it when it begins (progress.c). */
static void save_progress(const struct raft_progress *p, struct bytes_writer *w) {
    bool is_flagged = p->flow == RAFT_REPLICATE ? p->is_quiet : p->is_paused;
    bytes_put(w, p->flow | (uint32_t)is_flagged << 2 | (uint32_t)p->grace << 3);
    bytes_put(w, p->next);
    bytes_put(w, p->match);
    bytes_put(w, p->round);
    if (p->flow != RAFT_INSTALL) return;
    bytes_put(w, p->snapshot);
    bytes_put(w, p->offset);
    bytes_put(w, p->chunks);
}

static void load_progress(struct raft_progress *p, struct bytes_reader *in) {
    uint64_t flags = bytes_get(in, RAFT_INSTALL | 4 | UINT8_MAX << 3);
    *p = (struct raft_progress){.flow = flags & 3, .grace = (uint8_t)(flags >> 3)};
    if (p->flow > RAFT_INSTALL) bytes_fail(in);
    p->is_quiet = p->flow == RAFT_REPLICATE && (flags & 4);
    p->is_paused = p->flow != RAFT_REPLICATE && (flags & 4);
    p->next = bytes_get(in, NODE_BYTES_MAX);
    p->match = bytes_get(in, NODE_BYTES_MAX);
    p->round = bytes_get(in, UINT64_MAX);
    if (p->flow != RAFT_INSTALL) return;
    p->snapshot = bytes_get(in, NODE_BYTES_MAX);
    p->offset = bytes_get(in, UINT64_MAX);
    p->chunks = (uint32_t)bytes_get(in, UINT32_MAX);
}

/* Times matter only to leases. */
static void save_round(const struct raft *r, struct bytes_writer *w) {
    bytes_put(w, r->round);
    bytes_put(w, r->round_done);
    bytes_put(w, r->answered);
    bytes_put(w, r->reads_sent);
    if (r->reads_sent > 0) bytes_put(w, r->reads_index);
    if (r->config.lease_us == 0) return;
    bytes_put(w, r->round_us);
    if (r->round_done != 0) bytes_put(w, r->lease_from_us);
}

static void load_round(struct raft *r, struct bytes_reader *in) {
    r->round = bytes_get(in, UINT64_MAX);
    r->round_done = bytes_get(in, UINT64_MAX);
    r->answered = bytes_get(in, UINT64_MAX);
    r->reads_sent = (uint8_t)bytes_get(in, r->read_count);
    if (r->reads_sent > 0) r->reads_index = bytes_get(in, NODE_BYTES_MAX);
    if (r->config.lease_us == 0) return;
    r->round_us = bytes_get(in, UINT64_MAX);
    if (r->round_done != 0) r->lease_from_us = bytes_get(in, UINT64_MAX);
}

/* Most nodes have never lost anything. */
static void save_corruptions(const struct raft *r, struct bytes_writer *w) {
    raft_set corrupted = 0;
    for (raft_id id = 1; id <= RAFT_NODES_MAX; id++)
        corrupted |= (raft_set)(r->peer_damages[id] != 0) << id;
    bytes_put(w, corrupted);
    if (corrupted != 0) bytes_put(w, r->recovering_peers);
    for (raft_set rest = corrupted; rest != 0; rest &= rest - 1)
        bytes_put(w, r->peer_damages[__builtin_ctzll(rest)]);
}

static void load_corruptions(struct raft *r, struct bytes_reader *in) {
    raft_set corrupted = bytes_get(in, UINT64_MAX);
    if (corrupted != 0) r->recovering_peers = bytes_get(in, UINT64_MAX);
    for (raft_set rest = corrupted; rest != 0; rest &= rest - 1)
        r->peer_damages[__builtin_ctzll(rest)] = bytes_get(in, UINT64_MAX);
}

static void save_leader(const struct raft *r, struct bytes_writer *w) {
    bytes_put(w, r->is_news | (uint32_t)r->is_lease_lost << 1);
    bytes_put(w, r->ticks);
    put_write(r, w, r->awaited);
    bytes_put(w, r->heard);
    bytes_put(w, r->due);
    bytes_put(w, r->open);
    save_corruptions(r, w);
    save_round(r, w);
    for (raft_set rest = peers_of(r); rest != 0; rest &= rest - 1)
        save_progress(&r->peers[__builtin_ctzll(rest)], w);
}

static void load_leader(struct raft *r, struct bytes_reader *in) {
    uint64_t flags = bytes_get(in, 3);
    r->is_news = flags & 1;
    r->is_lease_lost = flags & 2;
    r->ticks = (uint8_t)bytes_get(in, UINT8_MAX);
    r->awaited = get_write(in);
    r->heard = bytes_get(in, UINT64_MAX);
    r->due = bytes_get(in, UINT64_MAX);
    r->open = bytes_get(in, UINT64_MAX);
    load_corruptions(r, in);
    load_round(r, in);
    for (raft_set rest = peers_of(r); rest != 0; rest &= rest - 1)
        load_progress(&r->peers[__builtin_ctzll(rest)], in);
}

static void save_transfer(const struct raft *r, struct bytes_writer *w) {
    bytes_put(w, r->transfer);
    if (r->transfer == 0) return;
    bytes_put(w, r->transfer_ticks);
    bytes_put(w, r->is_transfer_sent);
}

static void load_transfer(struct raft *r, struct bytes_reader *in) {
    r->transfer = (raft_id)bytes_get(in, RAFT_NODES_MAX);
    if (r->transfer == 0) return;
    r->transfer_ticks = (uint8_t)bytes_get(in, UINT8_MAX);
    r->is_transfer_sent = bytes_get_bool(in);
}

/* ---- the node ---- */

static bool is_asking(const struct raft *r) {
    return r->role == RAFT_PRECANDIDATE || r->role == RAFT_CANDIDATE;
}

static bool is_loyal(const struct raft *r) { return r->config.check_quorum && r->has_live_leader; }

void raft_bytes_save(const struct raft *r, struct bytes_writer *w) {
    bool has_corruption = r->damages != 0 || r->is_damaged;
    bytes_put(w, (uint32_t)r->role | (uint32_t)r->has_live_leader << 2 |
                     (uint32_t)r->has_better_log << 3 | (uint32_t)has_corruption << 4);
    if (has_corruption) {
        bytes_put(w, r->damages << 1 | r->is_damaged);
        bytes_put(w, r->recovering);
    }
    if (is_loyal(r)) bytes_put_word(w, r->loyal_until_us);
    bytes_put(w, r->term);
    bytes_put(w, r->vote);
    bytes_put(w, r->leader);
    put_write(r, w, r->written);
    put_write(r, w, r->vote_write);
    put_write(r, w, r->snapshot_write);
    if (r->snapshot_write > r->durable) bytes_put(w, r->dropped);
    put_write(r, w, r->hung);
    put_snapshot(w, &r->snapshot);
    put_sessions(w, r->sessions);
    save_log(r, w);
    save_members(r, w);
    save_reads(r, w);
    save_incoming(r, w);
    save_transfer(r, w);
    if (is_asking(r)) bytes_put(w, r->granted);
    if (r->role == RAFT_LEADER) save_leader(r, w);
}

bool raft_bytes_load(struct raft *r, const struct raft_config *config, struct bytes_reader *in) {
    memset(r, 0, offsetof(struct raft, peers));
    r->config = *config;
    uint64_t flags = bytes_get(in, 31);
    r->role = (enum raft_role)(flags & 3);
    r->has_live_leader = flags & 4;
    r->has_better_log = flags & 8;
    if (flags & 16) {
        uint64_t damages = bytes_get(in, NODE_BYTES_MAX);
        r->damages = damages >> 1;
        r->is_damaged = damages & 1;
        r->recovering = bytes_get(in, NODE_BYTES_MAX);
    }
    if (is_loyal(r)) r->loyal_until_us = bytes_get_word(in);
    r->term = bytes_get(in, NODE_BYTES_MAX);
    r->vote = (raft_id)bytes_get(in, RAFT_NODES_MAX);
    r->leader = (raft_id)bytes_get(in, RAFT_NODES_MAX);
    r->written = get_write(in);
    r->vote_write = get_write(in);
    r->snapshot_write = get_write(in);
    if (r->snapshot_write != 0) r->dropped = (uint32_t)bytes_get(in, UINT32_MAX);
    r->hung = get_write(in);
    get_snapshot(in, &r->snapshot);
    get_sessions(in, r->sessions);
    load_log(r, in);
    load_members(r, in);
    load_reads(r, in);
    load_incoming(r, in);
    load_transfer(r, in);
    if (is_asking(r)) r->granted = bytes_get(in, UINT64_MAX);
    if (r->role == RAFT_LEADER) load_leader(r, in);
    return !in->has_failed;
}
