/* snapshot.c - log compaction (7). The caller keeps the bytes of a snapshot: a chunk only names a
 * range of them. */
#include <assert.h>
#include <string.h>

#include "mark.h"
#include "members.h"
#include "session.h"
#include "state.h"

void raft_snapshot_send(struct raft *r, raft_id target, struct raft_effects *out) {
    assert(r->role == RAFT_LEADER);
    struct raft_message *m = raft_send(r, RAFT_CHUNK, target, 0, out);
    uint64_t offset = r->peers[target].offset;
    uint64_t left = offset < r->snapshot.size ? r->snapshot.size - offset : 0;
    m->index = r->snapshot.index;
    m->index_term = r->snapshot.term;
    m->tag = r->round;
    m->chunk.offset = offset;
    m->chunk.length = left < r->config.chunk_max ? left : r->config.chunk_max;
    m->chunk.snapshot = r->snapshot;
}

/* ---- compaction ----
 *
 * A peer that catches up through a snapshot needs all chunks of the same snapshot, and then the
 * entries above it. If the leader compacted meanwhile, the peer would have to start over, and under
 * steady writes it would never finish. So the leader delays compaction while such a peer advances.
 * The log is bounded, so clients may have to slow down:
 *
 *     0                  RAFT_LOG_MAX / 2                       RAFT_LEADER_LENGTH_MAX
 *     |--- full speed ---|--- in step with the confirmed chunks ---|-|
 *
 * The last slot stays free. If the peer fails, the leader can then accept another command, and
 * applying that makes the server offer its snapshot again. */

bool raft_snapshot_is_throttling(const struct raft *r) {
    enum { HALF = RAFT_LOG_MAX / 2, SLOTS = RAFT_LEADER_LENGTH_MAX - 1 - HALF };
    raft_index length = r->last - r->snapshot.index;
    if (length < HALF) return false;
    uint64_t chunks = r->snapshot.size / r->config.chunk_max + 1;
    for (raft_set rest = raft_peers(r); rest != 0; rest &= rest - 1) {
        const struct raft_progress *p = &r->peers[__builtin_ctzll(rest)];
        uint64_t slots = p->flow == RAFT_INSTALL ? (uint64_t)SLOTS * p->chunks / chunks : SLOTS;
        if (p->grace > 0 && length >= HALF + slots) return true;
    }
    return false;
}

/* A peer that has not answered yet delays compaction only while that costs clients nothing. */
static bool is_needed_by_peer(const struct raft *r, raft_index index) {
    raft_index length = r->last - r->snapshot.index;
    if (r->role != RAFT_LEADER || length >= RAFT_LEADER_LENGTH_MAX) return false;
    for (raft_set rest = raft_peers(r); rest != 0; rest &= rest - 1) {
        const struct raft_progress *p = &r->peers[__builtin_ctzll(rest)];
        if (p->flow == RAFT_INSTALL && length < RAFT_LOG_MAX / 2) return true;
        if (p->grace > 0 && (p->flow == RAFT_INSTALL || p->match < index)) return true;
    }
    return false;
}

static void sessions_at(const struct raft *r, raft_index index, struct raft_session *out) {
    const struct raft_session *from = index == r->commit ? r->sessions : r->snapshot.sessions;
    memcpy(out, from, sizeof r->sessions);
    if (index == r->commit) return;
    for (raft_index i = r->snapshot.index + 1; i <= index; i++)
        raft_session_apply(out, raft_entry_at(r, i), i);
}

/* Only durable entries are dropped, so that `saved` never depends on the pending write of a
 * snapshot. */
void raft_snapshot_take(struct raft *r, const struct raft_event *event, struct raft_effects *out) {
    raft_index index = event->u.compact.index;
    assert(event->u.compact.size >= 1);
    if (index <= r->snapshot.index || index > r->commit || index > r->saved) return;
    if (is_needed_by_peer(r, index) && RAFT_MARK(snapshot_in_flight_is_kept)) return;
    struct raft_snapshot snapshot = {.index = index,
                                     .term = raft_log_term(r, index),
                                     .state = event->u.compact.state,
                                     .size = event->u.compact.size};
    raft_log_members(r, index, &snapshot.members);
    if (snapshot.members.voters == 0) return; /* A node that installs it would know no members. */
    sessions_at(r, index, snapshot.sessions);
    raft_log_compact(r, &snapshot, out);
}

/* ---- receiving ---- */

/* A chunk of the snapshot that is being received continues where the last chunk ended, even if
 * another leader sends it. A chunk of another snapshot discards what was received; the new snapshot
 * starts at offset 0. The result is true if the snapshot is complete. */
static bool take_chunk(struct raft *r, const struct raft_message *m, struct raft_effects *out) {
    const struct raft_snapshot *s = &m->chunk.snapshot;
    bool is_same = r->incoming.index == s->index && r->incoming.term == s->term &&
                   r->incoming.state == s->state && r->incoming.size == s->size;
    if (!is_same && RAFT_MARK(new_snapshot_starts_over)) {
        r->incoming.index = s->index;
        r->incoming.term = s->term;
        r->incoming.state = s->state;
        r->incoming.size = s->size;
        r->incoming.offset = 0;
    }
    uint64_t left = s->size - r->incoming.offset;
    if (m->chunk.length > left) return false;
    if (m->chunk.offset != r->incoming.offset && RAFT_MARK(chunks_come_in_order)) return false;
    out->save_chunk = true;
    r->incoming.offset += m->chunk.length;
    return r->incoming.offset == s->size;
}

static void install_snapshot(struct raft *r, const struct raft_message *m,
                             struct raft_effects *out) {
    raft_log_install(r, &m->chunk.snapshot, out);
    out->apply_snapshot = true;
}

static bool chunk_is_valid(const struct raft_message *m) {
    const struct raft_snapshot *s = &m->chunk.snapshot;
    return s->index == m->index && s->term == m->index_term && s->index > 0 && s->size >= 1 &&
           m->chunk.length >= 1 && raft_members_are_valid(&s->members);
}

static void reply_wants(struct raft *r, const struct raft_message *m, struct raft_effects *out) {
    struct raft_message *reply = raft_reply(r, m, r->vote_write, out);
    reply->index = m->index;
    reply->hint = RAFT_MARK(receiver_names_next_chunk) ? r->incoming.offset : 0;
}

/* The log holds the snapshot's last entry, but is too long to accept more, so it needs the snapshot
 * for compaction (see peer_is_full in replication.c). */
static bool makes_room(const struct raft *r, const struct raft_message *m) {
    if (raft_log_length(r, r->last) < RAFT_FOLLOWER_LENGTH_MAX) return false;
    return m->index > r->snapshot.index && m->index <= r->saved &&
           raft_log_matches(r, m->index, m->index_term);
}

/* "If existing log entry has same index and term as snapshot's last included entry, retain log
 * entries following it and reply" (figure 13): the entries up to there are committed, so they are
 * applied from the log. A snapshot at or below the commit index contains nothing new. */
void raft_receive_chunk(struct raft *r, const struct raft_message *m, struct raft_effects *out) {
    if (!chunk_is_valid(m)) return;
    if (m->term < r->term && RAFT_MARK(stale_term_is_rejected)) {
        reply_wants(r, m, out); /* The term alone tells a stale leader to step down. */
        return;
    }
    if (!raft_accept_leader(r, m, out)) return;
    if (makes_room(r, m)) {
        if (!take_chunk(r, m, out)) {
            reply_wants(r, m, out);
            return;
        }
        raft_log_rebase(r, &m->chunk.snapshot, out);
    } else if (m->index > r->commit || !RAFT_MARK(old_snapshot_is_ignored)) {
        bool matches = raft_log_matches(r, m->index, m->index_term);
        if (matches && RAFT_MARK(snapshot_keeps_matching_log)) {
            raft_log_commit(r, m->index, out);
        } else if (take_chunk(r, m, out)) {
            install_snapshot(r, m, out);
        } else {
            reply_wants(r, m, out);
            return;
        }
    }
    raft_accept(r, m, m->index, m->index_term, out);
}
