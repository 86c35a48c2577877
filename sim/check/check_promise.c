/* check_promise.c - a packet that promises a vote or an entry leaves when the disk holds it. */
#include "rules.h"

#include "durable.h"
#include "history_cite.h"
#include "provenance.h"

/* "Each server will vote for at most one candidate in a given term" (5.2). The votes that have left
 * are compared here, whether they are durable or not. */
static void check_only_vote(struct checks *k, node_id id, const struct promise *p) {
    struct node_shadow *n = &k->nodes[id];
    if (p->term == n->promised_term && p->candidate != n->promised_candidate) {
        check_fail(&k->found, MESSAGE_SECOND_VOTE_SENT, .node = id, .vote = p->candidate,
                   .term = p->term, .previous_vote = n->promised_candidate);
        check_variant(&k->found, history_revote_variant(k, id, p->term, n->promised_candidate));
        history_cite_from(k, id, history_vote(k, id, p->term, n->promised_candidate));
    }
    if (p->term <= n->promised_term) return;
    n->promised_term = p->term;
    n->promised_candidate = p->candidate;
}

/* A node that handles several messages, saves once, and then answers may have replaced the entry
 * by one of a later leader. The disk holds that term, too, so that the node helps the earlier
 * leader no more, and its votes were given by a log that had the entry. */
static bool is_overtaken(struct checks *k, const struct observation *o, const struct promise *p) {
    return !sees(k, SEES_PROMPT_STEPS) && durable_has_term(k, o->cluster, o->node, p->term + 1);
}

/* An acknowledgement is about the log of the leader: what it had when it was elected, and the
 * entries of its term. A follower may hold other entries behind what the leader has sent. */
static bool is_of_leader(const struct checks *k, const struct observation *o,
                         const struct promise *p) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct leader_record *r = leader_of(k, p->term);
    uint64_t term = sees(k, SEES_DISK) ? n->term : o->after->term;
    if (r == NULL || term != p->term || p->index <= k->tree.base) return true;
    if (p->index > r->last) return p->index_term == p->term;
    tree_id of_leader = tree_ancestor(&k->tree, r->record, p->index);
    if (!sees(k, SEES_DISK)) return record_of(k, of_leader)->term == p->index_term;
    return of_leader == chain_record_in(&k->chain, &n->disk, p->index);
}

static void add_gap_variant(struct checks *k, enum durable_gap gap) {
    if (gap == GAP_UNKNOWN) return;
    check_variant(&k->found, gap == GAP_UNSYNCED ? VARIANT_GAP_UNSYNCED : VARIANT_GAP_MISSING);
}

static void report_term(struct checks *k, const struct observation *o, const struct promise *p) {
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

static void report_entry(struct checks *k, const struct observation *o, const struct promise *p) {
    enum durable_gap gap = durable_entry_gap(k, o->node, p->index, p->index_term);
    struct node_text reason = durable_gap_text(gap, "that entry");
    check_fail(&k->found, MESSAGE_ENTRY_NOT_DURABLE, .node = o->node, .index = p->index,
               .entry_term = p->index_term, .term = p->term, .reason = reason.text);
    add_gap_variant(k, gap);
    history_cite_packet(k, o);
    cite_acknowledged(k, o->node, p);
    durable_cite_entry(k, o->node, p->index, p->index_term);
}

/* REQUIRES: is_of_leader() is false, so the leader is known. */
static void report_foreign_entry(struct checks *k, const struct observation *o,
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
                   r->leader, r->last, p->term);
    else
        check_cite(&k->found, r->step, r->leader,
                   "n%u became leader with an entry of term %" PRIu64 " at index %" PRIu64,
                   r->leader, record_of(k, tree_ancestor(&k->tree, r->record, p->index))->term,
                   p->index);
    cite_acknowledged(k, o->node, p);
    history_cite_packet(k, o);
}

static void check_append(struct checks *k, const struct observation *o, const struct promise *p) {
    const struct cluster *c = o->cluster;
    if (!durable_has_term(k, c, o->node, p->term)) {
        report_term(k, o, p);
    } else if (!durable_has_entry(k, c, o->node, p->index, p->index_term, PROOF_ANY) &&
               !is_overtaken(k, o, p)) {
        report_entry(k, o, p);
    } else if (!is_of_leader(k, o, p)) {
        report_foreign_entry(k, o, p);
    }
}

static void report_vote(struct checks *k, const struct observation *o, const struct promise *p) {
    enum durable_gap gap = durable_vote_gap(k, o->node, p->term, p->candidate);
    struct node_text reason = durable_gap_text(gap, "that vote");
    check_fail(&k->found, MESSAGE_VOTE_NOT_DURABLE, .node = o->node, .candidate = p->candidate,
               .term = p->term, .reason = reason.text);
    add_gap_variant(k, gap);
    history_cite_packet(k, o);
    history_cite_from(k, o->node, history_vote(k, o->node, p->term, p->candidate));
    durable_cite_vote(k, o->node, gap);
}

void check_promise_leave(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    if (p->type == PROMISE_APPEND) {
        check_append(k, o, p);
        return;
    }
    check_only_vote(k, o->node, p);
    if (!durable_has_vote(k, o->cluster, o->node, p->term, p->candidate, PROOF_ANY))
        report_vote(k, o, p);
}

/* A leader that forgets its term can win it again, because voters repeat their votes, and then append
 * other entries under the same indexes and term. A node that declares its writes promises its own vote
 * with each request, but one that reports may ask for votes while its own is being written.
 *
 * A leader that has crashed since it sent the entry is skipped, because corruption may have taken a term
 * that was durable. The bug is to send before the sync, which needs no crash and shows in other runs. A
 * follower that restarts is skipped too: it got the entry in an earlier incarnation. */
void check_promise_replicated(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    uint64_t term = o->after->last_term;
    if (term == o->before->last_term || o->before->term == 0) return;
    const struct leader_record *r = leader_of(k, term);
    if (r == NULL || r->leader == o->node) return;
    if (!k->nodes[r->leader].is_alive || cluster_view(c, r->leader)->term < term) return;
    if (node_set_has(c->unrecoverable, r->leader)) return; /* It may crash later in this step. */
    if (durable_has_term(k, c, r->leader, term)) return;
    uint64_t disk_term = durable_term(k, c, r->leader);
    enum durable_gap gap = durable_term_gap(k, r->leader, term);
    struct node_text reason = durable_gap_text(gap, "its term");
    check_fail(&k->found, MESSAGE_LEADER_TERM_NOT_DURABLE, .node = r->leader, .peer = o->node,
               .term = term, .disk_term = disk_term, .reason = reason.text);
    add_gap_variant(k, gap);
    history_cite(k, r->leader, history_role(k, r->leader, term, NODE_CANDIDATE));
    history_cite_victory(k, r->leader, term);
    history_cite_packet(k, o);
    check_cite(&k->found, k->found.step, o->node, "n%u appended entry %" PRIu64 " of term %" PRIu64,
               o->node, o->after->last, term);
    durable_cite_vote(k, r->leader, gap);
}
