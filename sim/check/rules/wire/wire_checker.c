/* wire_checker.c - gives each sent message to its rules, and notes what arrives and what is synced. */
#include "wire_checker.h"

#include <assert.h>
#include <stdlib.h>

#include "check/properties/commit/wire_commits.h"
#include "check/properties/election/wire_elections.h"
#include "check/properties/log/wire_replication.h"

void wire_checker_reset(struct wire_checker *w, struct findings *found, const struct wire_log *log,
                        bool judges_syncs) {
    *w = (struct wire_checker){.found = found,
                               .log = log,
                               .judges_syncs = judges_syncs,
                               .terms = w->terms,
                               .entries = w->entries,
                               .arrivals = w->arrivals,
                               .ballots = w->ballots,
                               .snapshots = w->snapshots};
    w->terms.records.count = w->snapshots.count = 0;
    key_map_clear(&w->entries);
    key_map_clear(&w->arrivals);
    key_map_clear(&w->ballots);
}

void wire_checker_free(struct wire_checker *w) {
    free(w->terms.records.items);
    free(w->snapshots.items);
    key_map_free(&w->entries);
    key_map_free(&w->arrivals);
    key_map_free(&w->ballots);
}

void wire_checker_set_voters(struct wire_checker *w, uint32_t count, uint32_t least) {
    assert(least <= count);
    if (count == w->voter_count && least == w->least_voters) return;
    w->voter_count = count;
    w->least_voters = least;
    w->unjudged_step = w->found->step;
    w->unjudged_term = w->last_term;
    w->unjudged_index = w->last_index;
}

/* ---- messages ---- */

/* An append without entries changes no log. Its leader may have compacted the previous entry, and guess its term. */
static void send_as_leader(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    if (!wire_judge_leadership(w, id)) return;
    if (m->entry_count > 0 || m->kind == WIRE_SNAPSHOT) wire_judge_entries(w, id);
    wire_judge_commit(w, id);
}

/* If appends are lost within the node, it never catches up, and the earlier moment stays. */
static void note_reply(struct wire_node *n, const struct wire_message *m) {
    if (m->term != n->appends.term || n->appends.unanswered == 0 || --n->appends.unanswered > 0)
        return;
    n->answered.term = m->term;
    n->answered.syncs_begun = n->appends.syncs_begun;
}

static void note_append(struct wire_node *n, const struct wire_message *m) {
    if (m->term < n->appends.term) return;
    if (m->term > n->appends.term) n->appends.unanswered = 0;
    n->appends.term = m->term;
    n->appends.unanswered++;
    n->appends.syncs_begun = n->syncs_begun;
}

/* No leader has created the entries that a candidate has before the first election. They may hold the first
 * configuration, which is committed from the start. */
static void note_request(struct wire_checker *w, const struct wire_message *m) {
    w->asked |= node_bit(m->source) | node_bit(m->target);
    if (w->has_leader || m->index <= w->last_index) return;
    w->unjudged_index = w->last_index = m->index;
}

void wire_checker_send(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    assert(id > w->last);
    w->last = id;
    if (m->is_resent) return;
    if (m->kind == WIRE_VOTE || m->kind == WIRE_PRE_VOTE) note_request(w, m);
    if (m->kind == WIRE_ACCEPTED || m->kind == WIRE_REJECTED) note_reply(&w->nodes[m->source], m);
    if (m->term > w->last_term && (m->kind == WIRE_VOTE || wire_is_of_leader(m)))
        w->last_term = m->term;
    if (wire_is_of_leader(m)) send_as_leader(w, id);
    else if (m->kind == WIRE_VOTE || m->kind == WIRE_PRE_VOTE) wire_judge_request(w, id);
    else if (wire_is_vote(m)) wire_judge_vote(w, id);
    else if (m->kind == WIRE_PRE_VOTE_REPLY && m->is_granted) wire_judge_pre_vote(w, id);
    else if (wire_is_acknowledgement(m)) wire_judge_acknowledgement(w, id);
    else if (m->kind == WIRE_REJECTED) wire_judge_rejection(w, id);
}

static struct arrival *arrive(struct wire_checker *w, wire_id id, struct arrival_name name) {
    struct arrival *a = wire_arrival(w, name);
    if (a->message != 0) return a;
    wire_note_arrival(w, a, id);
    if (name.type == ARRIVED_PRE_VOTE || name.type == ARRIVED_APPEND)
        a->held = wire_promised(w, name.node, UINT64_MAX);
    return a;
}

static void arrive_from_leader(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    terms_find(&w->terms, m->term)->reached |= node_bit(m->target);
    if (m->commit > w->commit_heard) w->commit_heard = m->commit;
    if (m->kind == WIRE_SNAPSHOT) wire_note_snapshot(w, id);
    note_append(&w->nodes[m->target], m);
    if (m->kind != WIRE_APPEND) return;
    arrive(w, id, (struct arrival_name){m->target, ARRIVED_APPEND, m->term, m->index});
    for (uint32_t i = 0; i < m->entry_count; i++)
        arrive(w, id,
               (struct arrival_name){m->target, ARRIVED_ENTRY, wire_entry_at(w->log, m, i)->term,
                                     m->index + 1 + i});
}

static void arrive_from_candidate(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    const enum arrival_type type = m->kind == WIRE_VOTE ? ARRIVED_VOTE : ARRIVED_PRE_VOTE;
    struct arrival *a = arrive(w, id, (struct arrival_name){m->target, type, m->term, m->source});
    if (a->best == 0 || is_below(wire_key(wire_at(w->log, a->best)), wire_key(m))) a->best = id;
    if (m->kind == WIRE_VOTE) wire_note_asker(w, id);
}

void wire_checker_arrive(struct wire_checker *w, wire_id id) {
    const struct wire_message *m = wire_at(w->log, id);
    struct wire_node *n = &w->nodes[m->target];
    assert(id <= w->last);
    if (m->term > n->term_seen && m->kind != WIRE_PRE_VOTE) n->term_seen = m->term;
    if (wire_is_of_leader(m)) arrive_from_leader(w, id);
    else if (m->kind == WIRE_VOTE || m->kind == WIRE_PRE_VOTE) arrive_from_candidate(w, id);
    else if (wire_is_vote(m)) wire_ballot(w, m->target, m->term)->grants |= node_bit(m->source);
    else if (wire_is_acknowledgement(m)) wire_count_acknowledgement(w, id);
}

void wire_checker_acknowledge(struct wire_checker *w, node_id node, uint64_t request_step) {
    wire_judge_write(w, node, request_step);
}

/* ---- disks ---- */

void wire_checker_begin_sync(struct wire_checker *w, node_id id) { w->nodes[id].syncs_begun++; }

void wire_checker_end_sync(struct wire_checker *w, node_id id, uint64_t data_syncs) {
    struct wire_node *n = &w->nodes[id];
    assert(n->syncs_over < n->syncs_begun);
    n->last_synced = ++n->syncs_over;
    n->synced_step = w->found->step;
    if (data_syncs == n->data_syncs) return;
    n->data_syncs = data_syncs;
    n->last_data_sync = n->last_synced;
    n->data_sync_step = n->synced_step;
}

void wire_checker_set_failed_read(struct wire_checker *w, node_id id, uint64_t step) {
    w->nodes[id].failed_read_step = step;
}

/* Whatever has survived a power loss is durable, as after a sync. */
void wire_checker_crash(struct wire_checker *w, node_id id, enum crashed_disk disk) {
    struct wire_node *n = &w->nodes[id];
    if (disk == DISK_IS_WIPED) *n = (struct wire_node){.disk = n->disk + 1};
    if (disk == DISK_IS_WIPED) w->asked = 0;
    if (disk >= DISK_MAY_BE_CORRUPT) n->before_loss = w->last;
    if (disk != DISK_HAS_UNSYNCED) {
        n->last_synced = ++n->syncs_begun;
        n->synced_step = w->found->step;
    }
    n->syncs_over = n->syncs_begun;
    n->crash_step = w->found->step;
    n->before_crash = w->last;
    n->at_crash.term_promise = n->term_promise;
    n->at_crash.term_seen = n->term_seen;
    n->at_crash.last_choice = n->last_choice;
    n->at_crash.held = wire_promised(w, id, UINT64_MAX);
}
