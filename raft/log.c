/* log.c - the log above the snapshot.
 *
 *     snapshot.index                commit        saved           last
 *     ------|---------------------------|-------------|---------------|
 *      gone | log[0] ...                                              |
 *           | log_write[0] <= ...     <= durable      |  > durable    |
 *
 * Each entry remembers the write that holds it, and is durable when that write is. It would not be
 * enough that the disk has held an entry of the same index and term:
 *   1. Entry 6 of term 2 is written (write 1). A leader of term 4 overwrites it (write 2). A leader
 *      of term 5, which has the old entry, writes 6 of term 2 once more (write 3).
 *   2. Write 1 is reported. The entry on the disk has the index and term of the entry in the log,
 *      but write 2 is about to remove it.
 *   3. log_write of entry 6 is 3, so the entry does not count before write 3 is reported. */
#include <assert.h>
#include <string.h>

#include "mark.h"
#include "members.h"
#include "progress.h"
#include "session.h"
#include "state.h"

static_assert(RAFT_TAIL_MAX >= 2, "a leader needs room for its no-op and a command");

static uint32_t log_slot(const struct raft *r, raft_index index) {
    raft_index i = index - r->snapshot.index - 1; /* An index below the log wraps around. */
    assert(i < RAFT_LOG_MAX);
    return (uint32_t)i;
}

const struct raft_entry *raft_entry_at(const struct raft *r, raft_index index) {
    assert(index <= r->last);
    return &r->log[log_slot(r, index)];
}

raft_term raft_log_term(const struct raft *r, raft_index index) {
    if (index == r->snapshot.index) return r->snapshot.term;
    return raft_entry_at(r, index)->term;
}

bool raft_log_matches(const struct raft *r, raft_index index, raft_term term) {
    if (index < r->snapshot.index || index > r->last) return false;
    return raft_log_term(r, index) == term;
}

/* Compaction makes room only when its snapshot is durable. Where snapshot and log are separate
 * files, a crash may lose the snapshot and keep entries that were appended after it. The node would
 * then restart from the old snapshot with more entries than it can hold. */
raft_index raft_log_length(const struct raft *r, raft_index last) {
    return last - r->snapshot.index + r->dropped;
}

bool raft_log_full(const struct raft *r) { return raft_log_length(r, r->last) >= RAFT_LOG_MAX; }

/* A log that is full of no-ops stops the cluster for good, so the last slots are spent slowly.
 * Failures come in bursts: a leader that a quorum has answered for many election timeouts, at one
 * round for each heartbeat, will most likely also commit and compact. But no leader may ever last
 * that long, for example while a removed node keeps deposing it until its removal is committed. So
 * one leader in many terms may try, too. A follower that waits asks for the leader's snapshot, which
 * often makes room at once. */
bool raft_log_has_reserve(const struct raft *r, raft_index index, uint64_t round) {
    enum { LAST_SLOTS = 2, STABLE_TIMEOUTS = 16, SPARING_TERMS = 64 };
    raft_index length = raft_log_length(r, index);
    if (length <= RAFT_LOG_MAX - LAST_SLOTS) return true;
    if (length > RAFT_LOG_MAX) return false;
    return round > (uint64_t)STABLE_TIMEOUTS * r->config.patience ||
           r->term > raft_log_term(r, index - 1) + SPARING_TERMS;
}

/* Committed entries count, too: after a restart the commit index is unknown, and the next leader
 * needs a free slot for the no-op that establishes it again. */
bool raft_log_is_tail_full(const struct raft *r) {
    return raft_log_length(r, r->last) >= RAFT_LEADER_LENGTH_MAX ||
           r->last - r->commit >= RAFT_TAIL_MAX;
}

bool raft_log_is_ready(const struct raft *r) { return raft_log_term(r, r->commit) == r->term; }

enum raft_verdict raft_verdict_at(const struct raft *r, raft_index index) {
    assert(index <= r->commit);
    return (enum raft_verdict)r->log_verdict[log_slot(r, index)];
}

raft_index raft_log_match_hint(const struct raft *r, raft_index floor, raft_index index,
                               raft_term term) {
    assert(floor >= r->snapshot.index);
    assert(index <= r->last);
    while (index > floor && raft_log_term(r, index) > term && RAFT_MARK(back_off_skips_terms))
        index--;
    return index;
}

/* ---- the configuration in force ----
 *
 * "A server always uses the latest configuration in its log, regardless of whether the entry is
 * committed" (6): the configuration of an entry is in force from its append until its truncation.
 */

raft_index raft_log_members(const struct raft *r, raft_index index, struct raft_members *out) {
    for (raft_index i = index; i > r->snapshot.index; i--) {
        const struct raft_entry *entry = raft_entry_at(r, i);
        if (entry->type != RAFT_MEMBERS) continue;
        *out = entry->members;
        return i;
    }
    *out = r->snapshot.members;
    return r->snapshot.index;
}

/* Puts the configuration of the entry at `index`, the last of its kind in the log, in force. A
 * leader begins to send to the new peers. */
static void adopt_members(struct raft *r, const struct raft_members *members, raft_index index) {
    raft_set added = raft_members_all(members) & ~raft_members_all(&r->members);
    r->members = *members;
    r->members_index = index;
    if (r->role != RAFT_LEADER) return;
    for (raft_set rest = added; rest != 0; rest &= rest - 1)
        raft_progress_reset(&r->peers[__builtin_ctzll(rest)], r->last + 1);
    r->due |= added;
    r->is_news = true; /* Entries may already be on a quorum of fewer voters. */
}

void raft_log_restore_members(struct raft *r, raft_index last) {
    assert(r->role != RAFT_LEADER);
    r->members_index = raft_log_members(r, last, &r->members);
}

/* ---- changes of the log ---- */

void raft_log_put(struct raft *r, const struct raft_entry *entry, raft_index index,
                  struct raft_effects *out) {
    assert(index > r->commit); /* A committed entry is never rewritten. */
    assert(index <= r->last + 1);
    if (index <= r->last) assert(r->role != RAFT_LEADER); /* Leader Append-Only (5.3). */
    if (index <= r->members_index && RAFT_MARK(members_are_rolled_back))
        raft_log_restore_members(r, index - 1);
    uint32_t i = log_slot(r, index);
    r->log[i] = *entry;
    r->log_write[i] = raft_write_open(r, out);
    if (index >= r->last || RAFT_MARK(append_conflict_truncates)) r->last = index;
    if (r->saved >= index) r->saved = index - 1;
    if (out->save_from == 0 || out->save_from > index) out->save_from = index;
    if (entry->type == RAFT_MEMBERS && RAFT_MARK(members_count_from_append))
        adopt_members(r, &entry->members, index);
    r->open = ~(raft_set)0;
}

void raft_log_commit(struct raft *r, raft_index index, struct raft_effects *out) {
    assert(index <= r->last);
    if (index <= r->commit && RAFT_MARK(commit_never_falls)) return;
    raft_index from = r->commit + 1;
    if (from <= r->applied && RAFT_MARK(stored_entry_is_not_applied)) from = r->applied + 1;
    if (from <= index) {
        out->apply_from = from;
        out->apply_to = index;
    }
    for (raft_index i = r->commit + 1; i <= index; i++)
        r->log_verdict[log_slot(r, i)] =
            (uint8_t)raft_session_apply(r->sessions, raft_entry_at(r, i), i);
    r->commit = index;
}

static void save_snapshot(struct raft *r, const struct raft_snapshot *snapshot,
                          struct raft_effects *out) {
    r->snapshot = *snapshot;
    r->snapshot_write = raft_write_open(r, out);
    out->save_snapshot = true;
}

void raft_log_compact(struct raft *r, const struct raft_snapshot *snapshot,
                      struct raft_effects *out) {
    assert(snapshot->index <= r->saved && snapshot->index <= r->commit);
    r->open = ~(raft_set)0; /* Some peers may need the snapshot now. */
    uint32_t from = log_slot(r, snapshot->index) + 1;
    raft_index kept = r->last - snapshot->index;
    memmove(r->log, r->log + from, kept * sizeof r->log[0]);
    memmove(r->log_write, r->log_write + from, kept * sizeof r->log_write[0]);
    memmove(r->log_verdict, r->log_verdict + from, kept * sizeof r->log_verdict[0]);
    r->dropped += from;
    save_snapshot(r, snapshot, out);
}

/* The server has only one way to receive a snapshot, and that replaces its state machine. Committed
 * entries above the snapshot are therefore applied again, in the same step. */
void raft_log_rebase(struct raft *r, const struct raft_snapshot *snapshot,
                     struct raft_effects *out) {
    raft_index commit = r->commit;
    r->commit = snapshot->index;
    r->applied = 0;
    memcpy(r->sessions, snapshot->sessions, sizeof r->sessions);
    raft_log_compact(r, snapshot, out);
    raft_log_restore_members(r, r->last); /* A node that has just joined may have known none. */
    out->apply_snapshot = true;
    if (commit > snapshot->index) raft_log_commit(r, commit, out);
}

void raft_log_install(struct raft *r, const struct raft_snapshot *snapshot,
                      struct raft_effects *out) {
    assert(snapshot->index > r->commit);
    r->last = snapshot->index;
    r->saved = snapshot->index;
    r->commit = snapshot->index;
    r->applied = 0; /* The snapshot replaces a state machine that was ahead of it, too. */
    if (RAFT_MARK(snapshot_carries_sessions))
        memcpy(r->sessions, snapshot->sessions, sizeof r->sessions);
    save_snapshot(r, snapshot, out);
    out->save_from = snapshot->index + 1;
    if (RAFT_MARK(snapshot_carries_members)) raft_log_restore_members(r, r->last);
}

raft_write raft_log_write(const struct raft *r, raft_index index) {
    assert(index <= r->last);
    if (index <= r->snapshot.index) return r->snapshot_write;
    return r->log_write[log_slot(r, index)];
}

void raft_log_saved(struct raft *r) {
    if (r->snapshot_write <= r->durable) r->dropped = 0;
    while (r->saved < r->last && raft_log_write(r, r->saved + 1) <= r->durable) r->saved++;
}
