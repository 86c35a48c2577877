/* append.c - log replication (5.3), the follower's side. */
#include <assert.h>

#include "mark.h"
#include "members.h"
#include "state.h"

static raft_index min_index(raft_index a, raft_index b) { return a < b ? a : b; }

/* A leader counts its rounds from 1 in each term, and a reply carries the receiver's term. A
 * message of an older term must not answer a round of the newer one:
 *   1. A leads term 1, and its message to B in round 2 is delayed. A is deposed, and leads term 3.
 *   2. B, in term 3 by now, receives that message. B's reply says term 3, and is delayed, too.
 *   3. C is elected in term 4 by the vote of B, and commits an entry.
 *   4. A, which has not heard of term 4, begins round 2 of term 3 for a read, and receives the
 *      reply of step 2. If the reply answered that round, A would serve the read without the
 *      entry. */
static uint64_t reply_round(const struct raft *r, const struct raft_message *m) {
    return m->term != r->term && RAFT_MARK(old_term_answers_no_round) ? 0 : m->tag;
}

struct raft_message *raft_reply(struct raft *r, const struct raft_message *m, raft_write after,
                                struct raft_effects *out) {
    enum raft_message_type type = m->type == RAFT_APPEND ? RAFT_APPEND_REPLY : RAFT_CHUNK_REPLY;
    struct raft_message *reply = raft_send(r, type, m->source, after, out);
    reply->is_recovering = r->recovering != 0;
    reply->damages = r->damages;
    reply->tag = reply_round(r, m);
    return reply;
}

/* Rejects an AppendEntries of an older term, or one whose previous entry the log does not have. */
static void reject_append(struct raft *r, const struct raft_message *m, struct raft_effects *out) {
    struct raft_message *reply = raft_reply(r, m, r->vote_write, out);
    reply->index = m->index;
    if (m->term < r->term) return; /* The term alone tells a stale leader to step down. */
    reply->hint =
        raft_log_match_hint(r, r->commit, min_index(m->index - 1, r->last), m->index_term);
    reply->index_term = raft_log_term(r, reply->hint);
}

struct raft_message *raft_accept(struct raft *r, const struct raft_message *m, raft_index index,
                                 raft_term term, struct raft_effects *out) {
    if (r->recovering != 0) raft_recovery_advance(r, m, out);
    raft_write after = r->vote_write, entry_write = raft_log_write(r, index);
    if (entry_write > after && RAFT_MARK(acknowledgement_waits_for_disk)) after = entry_write;
    struct raft_message *reply = raft_reply(r, m, after, out);
    reply->accepted = true;
    reply->index = RAFT_MARK(acknowledgement_is_verified) ? index : r->last;
    reply->index_term = term;
    return reply;
}

/* A follower leaves RAFT_TAIL_MAX slots free of client entries, even if the leader, which may have
 * compacted further, sends more. After a restart a node with a full log does not know what is
 * committed, so it can neither compact the log nor start an election. */
static bool has_room(const struct raft *r, const struct raft_message *m, raft_index index) {
    uint64_t type = m->entries[index - m->index - 1].type;
    if (type != RAFT_COMMAND && type != RAFT_SESSION) return raft_log_has_reserve(r, index, m->tag);
    return raft_log_length(r, index) <= RAFT_FOLLOWER_LENGTH_MAX;
}

/* "If an existing entry conflicts with a new one (same index but different terms), delete the
 * existing entry and all that follow it; append any new entries not already in the log" (figure 2).
 * Entries that the log already has stay, and so do those after them: the message may be an old one.
 * `verified` is the last entry that the message is known to share with the log. The result is false
 * for a message that would rewrite a committed entry, which no leader sends. */
static bool append_entries(struct raft *r, const struct raft_message *m, raft_index *verified,
                           struct raft_effects *out) {
    *verified = m->index;
    for (uint32_t i = 0; i < m->entry_count; i++) {
        raft_index index = m->index + 1 + i;
        bool matches = raft_log_matches(r, index, m->entries[i].term);
        bool has_it = index <= r->snapshot.index || (matches && RAFT_MARK(matching_entry_stays));
        if (!has_it && index <= r->commit) return false;
        if (!has_it && !has_room(r, m, index)) return true;
        if (!has_it) raft_log_put(r, &m->entries[i], index, out);
        *verified = index;
    }
    return true;
}

static bool entries_are_valid(const struct raft_message *m) {
    for (uint32_t i = 0; i < m->entry_count; i++) {
        const struct raft_entry *e = &m->entries[i];
        if (e->type > RAFT_MEMBERS) return false;
        if (e->type == RAFT_MEMBERS && !raft_members_are_valid(&e->members)) return false;
    }
    return true;
}

void raft_receive_append(struct raft *r, const struct raft_message *m, struct raft_effects *out) {
    if (!entries_are_valid(m)) return;
    if (m->term < r->term && RAFT_MARK(stale_term_is_rejected)) {
        reject_append(r, m, out);
        return;
    }
    if (!raft_accept_leader(r, m, out)) return;
    bool matches = m->index < r->snapshot.index || raft_log_matches(r, m->index, m->index_term);
    if (!matches && RAFT_MARK(previous_entry_must_match)) {
        if (m->index > r->commit)
            reject_append(r, m, out); /* No leader contradicts a committed entry. */
        return;
    }
    raft_index verified;
    if (!append_entries(r, m, &verified, out)) return;
    raft_index bound = RAFT_MARK(commit_is_verified) ? verified : r->last;
    raft_log_commit(r, min_index(m->commit, bound), out);
    raft_term term =
        verified == m->index ? m->index_term : m->entries[verified - m->index - 1].term;
    struct raft_message *reply = raft_accept(r, m, verified, term, out);
    if (verified < m->index + m->entry_count) reply->hint = r->snapshot.index + 1;
}
