/* promise_report.c - builds the findings of promises in packets, with their evidence. */
#include "promise_report.h"

#include "base/common/clue.h"
#include "check/rules/durable.h"
#include "check/rules/evidence/consequence.h"
#include "check/rules/evidence/durable_gap.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"

void promise_report_second_vote(struct checks *k, node_id id, const struct promise *p) {
    const struct node_shadow *n = &k->nodes[id];
    check_fail(&k->found, MESSAGE_SECOND_VOTE_SENT, .node = id, .vote = p->candidate,
               .term = p->term, .previous_vote = n->promised_candidate);
    check_variant(&k->found, history_revote_variant(k, id, p->term, n->promised_candidate));
    history_cite_from(k, id, history_vote(k, id, p->term, n->promised_candidate));
    consequence_of_lost_vote(k, id, n->promised_candidate, p->term);
}

static void add_gap_variant(struct checks *k, enum durable_gap gap) {
    if (gap == GAP_UNKNOWN) return;
    check_clue(&k->found, CLUE_UNSYNCED, gap == GAP_UNSYNCED);
    check_clue(&k->found, CLUE_UNWRITTEN, gap == GAP_UNWRITTEN);
    check_variant(&k->found, gap == GAP_UNSYNCED ? VARIANT_GAP_UNSYNCED : VARIANT_GAP_MISSING);
}

void promise_report_term(struct checks *k, const struct observation *o, const struct promise *p) {
    uint64_t disk_term = durable_term(k, o->cluster, o->node);
    enum durable_gap gap = durable_term_gap(k, o->node, p->term);
    struct node_text reason = durable_gap_text(gap, "the new term");
    check_fail(&k->found, MESSAGE_TERM_NOT_DURABLE, .node = o->node, .term = p->term,
               .disk_term = disk_term, .reason = reason.text);
    add_gap_variant(k, gap);
    history_cite(k, o->node, history_term(k, o->node, p->term));
    history_cite_packet(k, o);
    durable_cite_vote(k, o->node, gap);
}

/* The view of a node that is blocked may not show the entry yet. */
static void cite_acknowledged(struct checks *k, node_id id, const struct promise *p) {
    const struct log_shadow *log = &k->nodes[id].memory;
    if (p->index <= log->base || p->index > log->last) return;
    tree_id record = shadow_at(log, p->index);
    if (record_of(k, record)->term == p->index_term) cite_appended(k, id, p->index, record);
}

void promise_report_entry(struct checks *k, const struct observation *o, const struct promise *p) {
    enum durable_gap gap = durable_entry_gap(k, o->node, p->index, p->index_term);
    struct node_text reason = durable_gap_text(gap, "that entry");
    check_fail(&k->found, MESSAGE_ENTRY_NOT_DURABLE, .node = o->node, .index = p->index,
               .entry_term = p->index_term, .term = p->term, .reason = reason.text);
    add_gap_variant(k, gap);
    history_cite_packet(k, o);
    cite_acknowledged(k, o->node, p);
    durable_cite_entry(k, o->node, p->index, p->index_term);
}

/* REQUIRES: the leader of the promise's term is known. */
void promise_report_foreign_entry(struct checks *k, const struct observation *o,
                                  const struct promise *p) {
    const struct leader_record *r = leader_of(k, p->term);
    check_fail(&k->found, MESSAGE_ENTRY_NOT_OF_LEADER, .node = o->node, .index = p->index,
               .entry_term = p->index_term, .term = p->term, .leader = r->leader);
    check_variant(&k->found,
                  p->index_term > p->term ? VARIANT_FOREIGN_LATER : VARIANT_FOREIGN_STALE);
    if (p->index > r->last)
        check_cite(&k->found, r->step, r->leader,
                   "n%u became leader with a log up to index %" PRIu64
                   ", so its later entries are of term %" PRIu64,
                   r->leader, cluster_own_index(k->cluster, r->last), p->term);
    else
        check_cite(&k->found, r->step, r->leader,
                   "n%u became leader with an entry of term %" PRIu64 " at index %" PRIu64,
                   r->leader, record_of(k, tree_ancestor(&k->tree, r->record, p->index))->term,
                   cluster_own_index(k->cluster, p->index));
    cite_acknowledged(k, o->node, p);
    history_cite_packet(k, o);
}

void promise_report_vote(struct checks *k, const struct observation *o, const struct promise *p) {
    enum durable_gap gap = durable_vote_gap(k, o->node, p->term, p->candidate);
    struct node_text reason = durable_gap_text(gap, "that vote");
    check_fail(&k->found, MESSAGE_VOTE_NOT_DURABLE, .node = o->node, .candidate = p->candidate,
               .term = p->term, .reason = reason.text);
    add_gap_variant(k, gap);
    history_cite_packet(k, o);
    history_cite_from(k, o->node, history_vote(k, o->node, p->term, p->candidate));
    durable_cite_vote(k, o->node, gap);
    consequence_of_lost_vote(k, o->node, p->candidate, p->term);
}

void promise_report_leader_term(struct checks *k, const struct observation *o, node_id leader,
                                uint64_t term) {
    const struct cluster *c = o->cluster;
    uint64_t disk_term = durable_term(k, c, leader);
    enum durable_gap gap = durable_term_gap(k, leader, term);
    struct node_text reason = durable_gap_text(gap, "its term");
    check_fail(&k->found, MESSAGE_LEADER_TERM_NOT_DURABLE, .node = leader, .peer = o->node,
               .term = term, .disk_term = disk_term, .reason = reason.text);
    add_gap_variant(k, gap);
    const struct history_event *start = history_role(k, leader, term, NODE_CANDIDATE);
    history_cite(k, leader, start);
    history_cite_victory(k, leader, term);
    if (start != nullptr) history_cite_crash(k, leader, start->step);
    history_cite_packet(k, o);
    check_cite(&k->found, k->found.step, o->node, "n%u appended entry %" PRIu64 " of term %" PRIu64,
               o->node, cluster_own_index(c, o->after->last), term);
    durable_cite_vote(k, leader, gap);
}
