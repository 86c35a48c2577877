/* wire_commits.c - derives what each leader may commit from the replies that have reached it. */
#include "wire_commits.h"
#include "check/describe/node_text.h"

#include <assert.h>

static uint64_t match_of(const struct wire_checker *w, const struct term_record *t, node_id id) {
    return t->matches[id] != 0 ? wire_at(w->log, t->matches[id])->index : 0;
}

/* Returns the voters whose acknowledgement of the index has reached the leader, which counts as well. */
static node_set counted(const struct wire_checker *w, const struct term_record *t, uint64_t index) {
    node_set voters = node_bit(t->leader);
    FOR_EACH_NODE (id, node_set_up_to(w->voter_count))
        if (match_of(w, t, id) >= index) voters |= node_bit(id);
    return voters;
}

/* Half of an even number of voters meets every majority. If a new member may not vote yet, the half is that of all nodes:
 * otherwise a leader of three could commit alone after each replacement. */
static uint32_t copies_needed(const struct wire_checker *w) {
    const uint32_t half = (w->voter_count + 1) / 2;
    return half < wire_majority(w) ? half : wire_majority(w);
}

static void note_copies(struct wire_checker *w, uint32_t count) {
    if (count >= copies_needed(w) && count < wire_majority(w))
        w->has_commit_without_majority = true;
}

/* "Only log entries from the leader's current term are committed by counting replicas", although an older entry is
 * safe if it "is stored on every server" (5.4.2). An entry whose term is unknown may be of the current one. */
static bool may_commit(const struct wire_checker *w, const struct term_record *t, uint64_t index) {
    const uint32_t count = node_set_count(counted(w, t, index));
    const uint64_t term = terms_term_at(&w->terms, t->tip.entry, index);
    return count == w->voter_count || (count >= copies_needed(w) && (term == 0 || term == t->term));
}

void wire_count_acknowledgement(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    struct term_record *t = terms_find(&w->terms, m->term);
    if (t == nullptr || t->leader != m->target || m->index <= match_of(w, t, m->source)) return;
    t->matches[m->source] = id;
    uint64_t *proven = &w->nodes[t->leader].commit_proven;
    FOR_EACH_NODE (peer, node_set_up_to(w->voter_count))
        if (match_of(w, t, peer) > *proven && may_commit(w, t, match_of(w, t, peer)))
            *proven = match_of(w, t, peer);
}

/* Returns the most nodes that have stored an entry at that index or later in the entry's own term, even if its leader
 * has not heard of that. */
static uint32_t most_copies(const struct wire_checker *w, struct log_key log, uint64_t index) {
    const struct log_key entry = {terms_term_at(&w->terms, log, index), index};
    uint32_t most = 0;
    for (uint32_t position = 0; position < w->terms.records.count; position++) {
        const struct term_record *t = terms_at(&w->terms, position);
        uint32_t copies = 1;
        FOR_EACH_NODE (id, node_set_up_to(w->voter_count) & ~node_bit(t->leader)) {
            const struct log_key promised = t->promises[id].entry;
            copies += promised.term == t->term && !terms_lack(&w->terms, promised, entry);
        }
        if (copies > most) most = copies;
    }
    return most;
}

/* Some designs safely commit with copies that the leader has not heard of. A commit gets the variant of such a design
 * only if those copies exist. */
static enum variant_id select_variant(const struct wire_checker *w, const struct term_record *t,
                                      uint64_t index) {
    const uint32_t copies = most_copies(w, t->tip.entry, index);
    if (copies >= wire_majority(w)) return VARIANT_ANNOUNCED_UNSEEN;
    return copies >= copies_needed(w) ? VARIANT_ANNOUNCED_HALF : VARIANT_ANNOUNCED_OTHER;
}

static void report(struct wire_checker *w, wire_id id, const struct term_record *t) {
    const struct wire_message *m = wire_at(w->log, id);
    const node_set voters = counted(w, t, m->commit);
    if (node_set_count(voters) >= copies_needed(w))
        check_fail(w->found, MESSAGE_WIRE_OLD_TERM_COMMIT, .node = m->source, .term = m->term,
                   .index = m->commit,
                   .entry_term = terms_term_at(&w->terms, t->tip.entry, m->commit));
    else
        check_fail(w->found, MESSAGE_WIRE_EARLY_COMMIT, .node = m->source, .term = m->term,
                   .index = m->commit, .count = node_set_count(voters), .size = w->voter_count);
    check_variant(w->found, select_variant(w, t, m->commit));
    wire_cite(w, id);
    wire_cite(w, t->request);
    wire_cite_absence(w, WIRE_ACCEPTED, "acceptance of an append");
    FOR_EACH_NODE (peer, node_set_up_to(w->voter_count)) wire_cite(w, t->matches[peer]);
}

/* A commit index that has arrived at any node was judged when it was sent, and may have come back to this leader. */
void wire_judge_commit(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    struct term_record *t = terms_find(&w->terms, m->term);
    assert(t != nullptr && t->leader == m->source);
    if (m->commit > w->last_index) w->last_index = m->commit;
    wire_note_total(w, DECODED_COMMITS, m->commit);
    if (m->commit <= w->commit_heard || m->commit <= t->committed.entry.index) return;
    const bool is_judged = w->voter_count > 1 && m->commit > w->unjudged_index;
    const uint32_t copies = node_set_count(counted(w, t, m->commit));
    if (is_judged) note_copies(w, copies);
    /* The other one of two voters needs the leader's vote, so it cannot win without any entry of the leader. */
    if (is_judged && copies_needed(w) > 1) {
        findings_count(w->found, CASE_WIRE_COMMIT);
        if (m->commit > w->nodes[m->source].commit_proven) report(w, id, t);
    }
    const struct log_key entry = {terms_term_at(&w->terms, t->tip.entry, m->commit), m->commit};
    if (entry.term == 0 || (m->kind == WIRE_SNAPSHOT && m->index_term != entry.term)) return;
    t->committed = (struct shown_entry){entry, id};
    /* Without its own copy, the leader would have had too few, so it has promised that copy. */
    if (is_judged && entry.term == t->term && copies == copies_needed(w))
        t->promises[m->source] = t->committed;
}

/* A leader may count its own copy only once that is durable (D 10.2.1). No message shows when it has appended an entry,
 * but the entry of a write cannot be older than its request. */
void wire_judge_write(struct wire_checker *w, node_id node, uint64_t request_step) {
    if (!w->judges_syncs || w->voter_count <= 1 || request_step <= w->unjudged_step) return;
    node_set synced = 0;
    uint32_t with_data = 0;
    FOR_EACH_NODE (id, node_set_up_to(w->voter_count)) {
        if (w->nodes[id].synced_step >= request_step) synced |= node_bit(id);
        with_data += w->nodes[id].data_sync_step >= request_step;
    }
    const bool is_synced = node_set_count(synced) >= copies_needed(w);
    note_copies(w, node_set_count(synced));
    if (!is_synced || with_data >= copies_needed(w)) findings_count(w->found, CASE_WIRE_WRITE);
    if (is_synced) return;
    check_fail(w->found, MESSAGE_WIRE_UNSYNCED_WRITE, .node = node, .count = node_set_count(synced),
               .size = w->voter_count, .voters = synced != 0 ? nodes_text(synced).text : nullptr);
    check_cite(w->found, request_step, node, "n%u got the write", node);
}
