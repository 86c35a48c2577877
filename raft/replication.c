/* replication.c - log replication (5.3), the leader's side. */
#include <assert.h>
#include <string.h>

#include "mark.h"
#include "progress.h"
#include "quorum.h"
#include "state.h"

/* ---- sending ---- */

static void send_append(struct raft *r, raft_id target, raft_index previous, uint32_t count,
                        struct raft_effects *out) {
    assert(count <= r->config.batch_max);
    struct raft_message *m = raft_send(r, RAFT_APPEND, target, 0, out);
    m->index = previous;
    m->index_term = raft_log_term(r, previous);
    m->commit = r->commit;
    m->hint = r->peer_damages[target];
    m->tag = r->round;
    m->entry_count = (uint8_t)count;
    if (count > 0) memcpy(m->entries, raft_entry_at(r, previous + 1), count * sizeof m->entries[0]);
}

/* The number of entries from `next` on that go into the next message. */
static uint32_t batch_size(const struct raft *r, const struct raft_progress *p) {
    uint32_t count = raft_progress_room(p, r->config.window);
    if (count > r->config.batch_max) count = r->config.batch_max;
    raft_index left = r->last + 1 - p->next;
    return left < count ? (uint32_t)left : count;
}

/* Sends new entries, at most two messages of them: each reply then opens the window for two more,
 * so that the rate can grow. */
static bool send_entries(struct raft *r, raft_id target, struct raft_effects *out) {
    enum { MESSAGES = 2 };
    struct raft_progress *p = &r->peers[target];
    uint32_t sent = 0;
    for (uint32_t count; sent < MESSAGES && (count = batch_size(r, p)) > 0; sent++) {
        send_append(r, target, p->next - 1, count, out);
        raft_progress_sent(p, count);
    }
    return sent > 0;
}

/* Sends an AppendEntries without entries. A probe names the entry before `next`. Otherwise the
 * heartbeat names an entry that the peer is known to have, since entries in flight may be late. */
static void send_heartbeat(struct raft *r, raft_id target, struct raft_effects *out) {
    struct raft_progress *p = &r->peers[target];
    raft_index previous = p->flow == RAFT_PROBE ? p->next - 1 : p->match;
    if (previous < r->snapshot.index) previous = r->snapshot.index;
    send_append(r, target, previous, 0, out);
    if (p->flow == RAFT_PROBE) raft_progress_sent(p, 0);
}

static void send_chunk(struct raft *r, raft_id target, struct raft_effects *out) {
    struct raft_progress *p = &r->peers[target];
    if (p->flow != RAFT_INSTALL || p->snapshot != r->snapshot.index)
        raft_progress_install(p, r->snapshot.index);
    if (p->is_paused) return;
    raft_snapshot_send(r, target, out);
    raft_progress_sent(p, 0);
}

static void send_due(struct raft *r, raft_id target, struct raft_effects *out) {
    struct raft_progress *p = &r->peers[target];
    bool is_due = r->due >> target & 1;
    assert(p->next >= 1);
    bool is_behind = p->flow == RAFT_INSTALL || p->next <= r->snapshot.index;
    if (is_behind && RAFT_MARK(snapshot_replaces_entries)) send_chunk(r, target, out);
    else if (!send_entries(r, target, out) && is_due) send_heartbeat(r, target, out);
}

void raft_replicate_send(struct raft *r, struct raft_effects *out) {
    raft_set rest = raft_peers(r) & (r->due | r->open);
    for (; rest != 0; rest &= rest - 1) send_due(r, (raft_id)__builtin_ctzll(rest), out);
    r->due = 0;
    r->open = 0;
}

/* ---- replies ---- */

/* A peer that is catching up through a snapshot has advanced, so compaction waits for it for two
 * more election timeouts (snapshot.c). That outlasts several lost messages in a row, and bounds the
 * time for which a peer that has failed throttles clients. */
static void extend_grace(const struct raft *r, struct raft_progress *p) {
    uint32_t heartbeats = 2u * r->config.patience + 1; /* The first one may be imminent. */
    p->grace = heartbeats < UINT8_MAX ? (uint8_t)heartbeats : UINT8_MAX;
}

/* A short transfer can simply be repeated if the leader compacts again: the peer stays close behind,
 * and no client notices. */
static bool is_long_transfer(const struct raft *r, const struct raft_progress *p) {
    enum { SHORT_CHUNKS_MAX = 8 };
    return p->chunks >= SHORT_CHUNKS_MAX || r->last - r->snapshot.index >= RAFT_LOG_MAX / 2;
}

static void peer_matches(struct raft *r, const struct raft_message *m) {
    struct raft_progress *p = &r->peers[m->source];
    bool is_catching_up = p->flow == RAFT_INSTALL ? is_long_transfer(r, p) : p->grace > 0;
    if (!raft_progress_accepted(p, m->index)) return;
    p->round = r->round;
    r->is_news = true;
    if (is_catching_up && p->match < r->commit) extend_grace(r, p);
    else p->grace = 0;
}

/* The peer's log has no room for the next entry, and the peer may be unable to compact it:
 *   1. B was down while A and C committed entries up to 230 and compacted up to 110. C fails.
 *   2. A restarts and is elected again. It only knows that the entries up to 110 are committed.
 *   3. B takes entries until its log is full, at 224. A cannot commit without B.
 *   4. B has applied too few entries for its server to take a snapshot, or it has a durable state
 *      machine that is ahead of the commit index. So B waits for a commit, and A waits for B.
 * A's snapshot breaks the cycle: whatever fits above it in A's log also fits in B's. */
static void peer_is_full(struct raft *r, const struct raft_message *m) {
    struct raft_progress *p = &r->peers[m->source];
    if (p->flow == RAFT_INSTALL || m->index != p->match || m->hint > r->snapshot.index) return;
    raft_progress_install(p, r->snapshot.index);
}

static void peer_accepts(struct raft *r, const struct raft_message *m) {
    peer_matches(r, m);
    if (m->type == RAFT_CHUNK_REPLY) raft_progress_installed(&r->peers[m->source], m->index);
    else if (m->hint != 0) peer_is_full(r, m);
}

/* Only a chunk that the peer never confirmed before counts as an advance. Otherwise a peer that
 * keeps restarting the transfer would throttle clients for ever. */
static void peer_wants_chunk(struct raft *r, const struct raft_message *m) {
    struct raft_progress *p = &r->peers[m->source];
    if (m->hint >= r->snapshot.size) return;
    raft_progress_wants(p, m->index, m->hint);
    uint32_t chunks = (uint32_t)(p->offset / r->config.chunk_max);
    if (p->flow != RAFT_INSTALL || chunks <= p->chunks) return;
    p->chunks = chunks;
    extend_grace(r, p);
}

/* The peer lacks an entry that it has acknowledged.
 *   1. A log that equals the leader's up to `match` rejects no message at or below `match`. If it
 *      rejects one above, its hint is not below `match`: the terms up to `match` are not higher
 * than that of the entry which the message named. A lower hint therefore shows a loss, or is late.
 *   2. A late rejection answers a message that was sent before the acknowledgement arrived, and so
 *      in no later round than the acknowledgement.
 *   3. A peer may rightly drop entries that it acknowledged in an earlier term or to another
 *      leader. But `match` belongs to this term, and so does the round, or the round is 0
 *      (raft_reply). */
static bool peer_has_lost(const struct raft_progress *p, const struct raft_message *m) {
    return m->hint < p->match && m->tag > p->round;
}

/* "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (5.3). The
 * leader skips whole terms at a time: the peer's hint skips entries of the peer whose terms are
 * above that of the entry in the message, and the leader skips its own entries whose terms are
 * above that of the hint. */
static void peer_conflicts(struct raft *r, const struct raft_message *m, struct raft_effects *out) {
    struct raft_progress *p = &r->peers[m->source];
    if (peer_has_lost(p, m) && RAFT_MARK(lost_disk_is_reported)) out->lost_peer = m->source;
    if (m->hint >= m->index) return;
    if (!raft_progress_is_rejected(p, m->index) && RAFT_MARK(late_rejection_is_ignored)) return;
    raft_index hint = m->hint, floor = r->snapshot.index;
    if (hint > floor) hint = raft_log_match_hint(r, floor, hint, m->index_term);
    raft_progress_back_off(p, hint);
}

/* The peer is alive and follows this leader. */
static void note_contact(struct raft *r, const struct raft_message *m) {
    r->heard |= raft_set_of(m->source);
    if (m->tag != r->round && RAFT_MARK(read_needs_new_round)) return;
    r->answered |= raft_set_of(m->source);
}

void raft_receive_append_reply(struct raft *r, const struct raft_message *m,
                               struct raft_effects *out) {
    if (m->term > r->term && RAFT_MARK(higher_term_deposes_leader))
        raft_become_follower(r, m->term, out);
    if (r->role != RAFT_LEADER || m->index > r->last) return;
    if (m->term < r->term && RAFT_MARK(stale_acknowledgement_is_ignored)) return;
    if (!(raft_peers(r) >> m->source & 1) || raft_recovery_is_late(r, m)) return;
    note_contact(r, m);
    r->open |= raft_set_of(m->source);
    if (m->accepted) peer_accepts(r, m);
    else if (m->type == RAFT_APPEND_REPLY) peer_conflicts(r, m, out);
    else peer_wants_chunk(r, m);
}
