/* restarts.c - dialects that start with more than the core stores. */
#include "hooks.h"

/* ---- the first entry ---- */

/* Each first voter begins with this entry, and appends it again if a crash has taken it. If the term has survived,
 * a probe does not append it, like the probe of a library that opens only its storage. */
static void append_first_members(struct layer *l, const struct item *event) {
    const struct raft *r = raft_of(l);
    const bool has_only_term = r->term == 1 && r->last == 0 && r->recovering == 0;
    const bool is_new = r->term == 0 || (has_only_term && !config_of(l)->is_probe);
    if (event->type != EVENT_START || !is_new || r->members.voters == 0) return;
    struct raft_entry entry = {.term = 1, .type = RAFT_MEMBERS, .members = r->members};
    layer_inject_append(
        l, (struct raft_message){.entry_count = 1, .term = 1, .commit = 1, .entries = {entry}});
}
const struct hooks bootstrap_entry = {.take = layer_drops_injected, .after = append_first_members};

/* ---- the commit index ---- */

struct commit_note {
    uint64_t index, term;
};

/* The entry may not have been durable when it was committed, so the log may have another one there. */
static void load_commit(struct layer *l) {
    const struct raft *r = raft_of(l);
    struct commit_note note;
    if (!layer_load_note(l, "commit", &note, sizeof note) || r->recovering != 0) return;
    if (note.index <= r->commit || note.index > r->last || term_at(r, note.index) != note.term)
        return;
    layer_commit(l, note.index);
}

/* Any note that was ever written is true, and a torn one is ignored, so it is overwritten in place. The
 * occasional sync bounds the unsynced writes. */
static void keep_commit(struct layer *l, const struct item *event) {
    constexpr int WRITES_PER_SYNC = 8;
    const struct raft *r = raft_of(l);
    if (event->type == EVENT_START) load_commit(l);
    if (event->type != EVENT_START && r->commit > l->index) {
        const struct commit_note note = {r->commit, term_at(r, r->commit)};
        int result =
            record_log_write(&l->note, l->note.file, 0, &(struct record){&note, sizeof note}, 1);
        if (result == 0 && ++l->count % WRITES_PER_SYNC == 0) result = record_log_sync(&l->note);
        raftsim_check(&l->wrapper->sim, result, "write the commit index");
    }
    l->index = r->commit;
}
const struct hooks durable_commit = {.take = layer_drops_injected, .after = keep_commit};

/* ---- the term ----
 *
 * A corrupt note could lose a term or bring back an old one, so these dialects behave like the core
 * in runs with file corruption. */

/* The record that follows has the vote, and the term once more. */
static bool store_term_first(struct layer *l, struct item *item) {
    if (item->type != CALL_WRITE || !l->flag || raft_of(l)->term <= l->term) return false;
    l->term = raft_of(l)->term;
    layer_store_note(l, &l->term, sizeof l->term);
    return false;
}

/* The vote stays, although it is of an earlier term. */
static void load_term(struct layer *l, const struct item *event) {
    if (event->type != EVENT_START || config_of(l)->file_corruption) return;
    l->flag = true;
    layer_load_note(l, "term", &l->term, sizeof l->term);
    if (l->term > raft_of(l)->term) raft_of(l)->term = l->wrapper->core->saved.term = l->term;
}
const struct hooks two_writes = {.take = store_term_first, .after = load_term};

struct vote_note {
    uint64_t term, vote;
};

/* `term` and `peer` are those of the note, and `index` is the end of the log before this event. A
 * repeated request gets a log that no other one exceeds. */
static bool store_vote_apart(struct layer *l, struct item *item) {
    if (!l->flag) return false;
    const struct raft *r = raft_of(l);
    const struct raft_message *request = message_of(item, EVENT_PACKET, RAFT_VOTE);
    if (request != nullptr && request->term == l->term && request->source == l->peer) {
        struct raft_message repeated = *request;
        repeated.index_term = repeated.term;
        layer_inject(l, repeated);
        return true;
    }
    if (item->type < CALL_SEND) l->index = r->last;
    if (item->type == CALL_SYNC_ASYNC) {
        raft_index from = l->wrapper->core->effects.save_from;
        layer_release(l, UINT64_MAX);
        item->result = 0;
        return from != 0 && from <= l->index && layer_delay(l, item, layer_short_us(l));
    }
    if (item->type != CALL_WRITE) return false;
    if (r->term > l->term && r->vote != 0 && r->vote != r->config.self) {
        l->term = r->term;
        l->peer = r->vote;
        layer_store_note(l, &(struct vote_note){l->term, l->peer}, sizeof(struct vote_note));
    }
    layer_release(l, UINT64_MAX);
    return false;
}

static void load_vote(struct layer *l, const struct item *event) {
    struct vote_note note;
    if (event->type != EVENT_START || config_of(l)->file_corruption) return;
    l->flag = true;
    if (!layer_load_note(l, "vote", &note, sizeof note)) return;
    struct raft *r = raft_of(l);
    l->term = note.term;
    l->peer = (uint32_t)note.vote;
    if (note.term < r->term || (note.term == r->term && r->vote != 0)) return;
    r->term = l->wrapper->core->saved.term = note.term;
    l->wrapper->core->saved.vote = r->vote = (raft_id)note.vote;
}
const struct hooks separate_vote = {.take = store_vote_apart, .after = load_vote};

struct office_note {
    uint64_t term, resumptions;
};

/* A reply to an earlier incarnation must not answer a round of this one, and that incarnation may have
 * begun a transfer, which ends the leases of the term. */
static void resume(struct layer *l) {
    constexpr int ROUND_BITS = 32;
    struct raft *r = raft_of(l);
    struct office_note note;
    if (!layer_load_note(l, "office", &note, sizeof note) || config_of(l)->is_probe) return;
    if (note.term != r->term || r->role != RAFT_FOLLOWER) return;
    if (!(r->members.voters & bit_of(r->config.self))) return;
    if (r->last - r->snapshot.index >= RAFT_LOG_MAX / 2) return;
    note.resumptions++;
    layer_store_note(l, &note, sizeof note);
    l->term = r->term;
    l->index = r->last;
    layer_take_office(l);
    r->round = note.resumptions << ROUND_BITS;
    r->answered = bit_of(r->config.self);
    r->is_lease_lost = true;
}

static void keep_office(struct layer *l, const struct item *event) {
    const struct raft *r = raft_of(l);
    if (config_of(l)->file_corruption) return;
    if (event->type == EVENT_START) resume(l);
    if (r->role != RAFT_LEADER || r->term == l->term || r->vote_write > r->durable) return;
    l->term = r->term;
    l->index = 0;
    layer_store_note(l, &(struct office_note){r->term, 0}, sizeof(struct office_note));
}

/* The earlier incarnation may have committed all entries up to `index`. The core takes any committed
 * entry of its term as proof that it knows the commit index, which reads and changes need. */
static bool refuse_until_caught_up(struct layer *l, struct item *item) {
    bool needs_commit = item->type == EVENT_READ || item->type == EVENT_CHANGE;
    const struct raft_message *m = message_of(item, EVENT_PACKET, RAFT_READ_REQUEST);
    if (!needs_commit && m == nullptr) return false;
    const struct raft *r = raft_of(l);
    if (r->role != RAFT_LEADER || r->term != l->term || r->commit >= l->index) return false;
    if (m != nullptr)
        layer_send(l,
                   (struct raft_message){RAFT_READ_REPLY, .target = m->source, .term = r->term,
                                         .tag = m->tag},
                   nullptr, 0);
    else
        layer_pass(l, &(struct item){CALL_REPLY, .id = item->id, .outcome = HOST_REFUSED,
                                     .is_read = item->type == EVENT_READ});
    return true;
}
const struct hooks resumes_term = {.take = refuse_until_caught_up, .after = keep_office};
