/* wire_replication.c - adds the entries of leaders to the tree, and compares replies with it. */
#include "wire_replication.h"

#include <assert.h>

#include "check/properties/election/wire_elections.h"

/* ---- entries ---- */

/* The first append that has had an entry. */
struct sent_entry {
    wire_id message;
    uint64_t hash, previous_term;
};

/* "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through
 * the given index" (figure 3). Each node creates the entries of a term without a leader by itself, as its first state. */
static void match_entry(struct wire_checker *w, wire_id id, struct log_key previous,
                        const struct wire_entry *e) {
    const struct log_key entry = {e->term, previous.index + 1};
    terms_note_entry(&w->terms, entry);
    struct term_record *t = terms_find(&w->terms, e->term);
    const bool knows_previous = previous.term != 0 || previous.index == 0;
    if (t == nullptr || !knows_previous) return;
    if (t->has_sent_entry || previous.term > e->term)
        findings_count(w->found, CASE_WIRE_KNOWN_ENTRY);
    t->has_sent_entry = true;
    if (w->entries.keys.count == 0) w->first_hash = e->hash;
    if (e->hash != w->first_hash) w->has_varied_data = true;
    if (t->parent.message == 0 && previous.term < e->term)
        t->parent = (struct shown_entry){previous, id};
    struct sent_entry *sent =
        key_map_at(&w->entries, (struct map_key){{entry.term, entry.index}}, sizeof *sent);
    if (sent->message == 0) *sent = (struct sent_entry){id, e->hash, previous.term};
    else if (w->has_varied_data && t->leader != 0) findings_count(w->found, CASE_WIRE_RESENT_ENTRY);
    const bool has_other_data = sent->hash != e->hash && t->leader != 0;
    const bool has_other_prefix = sent->previous_term != previous.term || previous.term > e->term;
    const bool has_other_start = previous.term < e->term && t->parent.entry.index != previous.index;
    if (!has_other_data && !has_other_prefix && !has_other_start) return;
    check_fail(w->found, MESSAGE_WIRE_ENTRIES_DIFFER, .node = wire_at(w->log, id)->source,
               .index = entry.index, .entry_term = entry.term,
               .reason = has_other_data ? "with other data" : "after other entries");
    const wire_id earlier =
        has_other_start && sent->message == id ? t->parent.message : sent->message;
    if (earlier != id) wire_cite(w, earlier);
    wire_cite(w, id);
}

/* "A leader never overwrites or deletes entries in its log" (figure 3), so one of the two logs has the other's end. */
static void extend_tip(struct wire_checker *w, wire_id id, struct log_key last) {
    const struct wire_message *m = wire_at(w->log, id);
    struct term_record *t = terms_find(&w->terms, m->term);
    const struct shown_entry tip = t->tip;
    const bool is_longer = last.index > tip.entry.index;
    if (is_longer) t->tip = (struct shown_entry){last, id};
    const struct log_key shorter = is_longer ? tip.entry : last;
    if (!terms_lack(&w->terms, t->tip.entry, shorter)) return;
    check_fail(w->found, MESSAGE_WIRE_LEADER_REWRITES, .node = m->source, .term = m->term,
               .index = shorter.index);
    wire_cite(w, tip.message);
    wire_cite(w, id);
}

static void report_later_entry(struct wire_checker *w, wire_id id, struct log_key last) {
    const struct wire_message *m = wire_at(w->log, id);
    check_fail(w->found, MESSAGE_WIRE_LATER_ENTRY, .node = m->source, .term = m->term,
               .index = last.index, .entry_term = last.term);
    wire_cite(w, terms_find(&w->terms, m->term)->first_message);
    wire_cite(w, id);
}

void wire_judge_entries(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    assert(m->kind == WIRE_APPEND || m->kind == WIRE_SNAPSHOT);
    struct log_key last = wire_key(m), previous = last;
    if (m->entry_count > 0)
        last = (struct log_key){wire_entry_at(w->log, m, m->entry_count - 1)->term,
                                m->index + m->entry_count};
    findings_count(w->found, CASE_WIRE_APPEND);
    terms_note_entry(&w->terms, previous);
    for (uint32_t i = 0; i < m->entry_count; i++) {
        const struct wire_entry *e = wire_entry_at(w->log, m, i);
        match_entry(w, id, previous, e);
        previous = (struct log_key){e->term, previous.index + 1};
    }
    if (last.index > w->last_index) w->last_index = last.index;
    wire_note_total(w, DECODED_ENTRIES, last.index);
    if (last.term > m->term) {
        /* A snapshot is committed, so it may be filled in when its sender has left the term. */
        if (m->kind == WIRE_APPEND) report_later_entry(w, id, last);
        /* Its followers may now acknowledge more than its tip. */
        terms_find(&w->terms, m->term)->request = 0;
    } else if (last.term != 0) {
        extend_tip(w, id, last);
    }
}

/* ---- acknowledgements ---- */

static void report_unsent(struct wire_checker *w, wire_id id, const struct term_record *t,
                          uint64_t index) {
    const struct wire_message *m = wire_at(w->log, id);
    check_fail(w->found, MESSAGE_WIRE_UNSENT_ENTRY, .node = m->source, .leader = m->target,
               .term = t->term, .index = index);
    wire_cite(w, t->tip.message);
    wire_cite(w, id);
    wire_cite_absence(w, WIRE_SNAPSHOT, "snapshot");
}

/* Returns false if the entries before this one need no judgement. A node has its own entries, and those of a term
 * without a known leader, without any message. */
static bool judge_entry(struct wire_checker *w, wire_id id, const struct term_record *t,
                        uint64_t index) {
    const node_id node = wire_at(w->log, id)->source;
    const uint64_t term = terms_term_at(&w->terms, t->tip.entry, index);
    const node_id author = term != 0 ? terms_find(&w->terms, term)->leader : 0;
    if (author == 0 || author == node) return false;
    struct arrival *entry =
        wire_arrival(w, (struct arrival_name){node, ARRIVED_ENTRY, term, index});
    if (entry->is_acknowledged) return false;
    entry->is_acknowledged = true;
    const struct arrival *snapshot = wire_snapshot_arrival(w, node, index);
    const struct arrival *first =
        snapshot != nullptr && (entry->message == 0 || snapshot->step < entry->step) ? snapshot
                                                                                     : entry;
    if (first->message == 0) {
        report_unsent(w, id, t, index);
        return false;
    }
    wire_require_term(w, id, t->term, first->term_promise);
    if (!w->judges_syncs || wire_judge_sync(w, node, first, CASE_WIRE_SYNCED_ENTRY))
        return snapshot == nullptr;
    check_fail(w->found, MESSAGE_WIRE_UNSYNCED_ENTRY, .node = node, .index = index,
               .entry_term = term);
    const bool has_crashed = first->step <= w->nodes[node].crash_step;
    check_variant(w->found, has_crashed ? VARIANT_UNSYNCED_RESTART : VARIANT_UNSYNCED_OTHER);
    wire_cite_arrival(w, first);
    if (has_crashed) wire_cite_crash(w, node, first->message);
    wire_cite(w, id);
    return false;
}

/* A reply binds its sender only towards a leader that could count it. One of a later term only deposes its target. */
void wire_judge_acknowledgement(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    struct term_record *t = terms_find(&w->terms, m->term);
    if (t == nullptr || t->leader != m->target) return;
    wire_promise_term(w, id);
    struct shown_entry *promise = &t->promises[m->source];
    if (promise->message > w->nodes[m->source].before_loss && m->index <= promise->entry.index)
        return;
    findings_count(w->found, CASE_WIRE_ACKNOWLEDGEMENT);
    if (m->index > t->tip.entry.index && t->request != 0) report_unsent(w, id, t, m->index);
    const uint64_t term = terms_term_at(&w->terms, t->tip.entry, m->index);
    if (term != 0) *promise = (struct shown_entry){{term, m->index}, id};
    for (uint64_t index = m->index; judge_entry(w, id, t, index);) index--;
}

/* ---- rejections ---- */

/* The rejection may answer the first append with that index, so only the promises before its arrival count. The
 * leader's own term is among those that have reached the node, so the entry that it holds matches the leader's log. */
void wire_judge_rejection(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    const struct term_record *t = terms_find(&w->terms, m->term);
    if (t == nullptr || t->leader != m->target || m->hint >= m->index) return;
    const struct arrival append =
        *wire_arrival(w, (struct arrival_name){m->source, ARRIVED_APPEND, m->term, m->index});
    const struct log_key entry = wire_still_held(w, m->source, append.held);
    if (entry.index == 0 || append.held.term > m->term) return;
    /* A node that cannot read its log may ask for it again, as long as it votes as if it still had it. */
    if (wire_at(w->log, append.held.shown.message)->step < w->nodes[m->source].failed_read_step)
        return;
    findings_count(w->found, CASE_WIRE_HELD_ENTRY);
    if (m->hint >= entry.index) return;
    check_fail(w->found, MESSAGE_WIRE_ENTRY_DENIED, .node = m->source, .last = m->hint,
               .index = entry.index, .entry_term = entry.term);
    wire_cite(w, append.held.shown.message);
    wire_cite_crash(w, m->source, append.held.shown.message);
    wire_cite_arrival(w, &append);
    wire_cite(w, id);
}
