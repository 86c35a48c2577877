/* check_promise.c - a packet that promises a vote or an entry leaves when the disk holds it. */
#include "rules.h"

#include "durable.h"
#include "promise_report.h"

/* "Each server will vote for at most one candidate in a given term" (5.2). The votes that have left
 * are compared here, whether they are durable or not. */
static void check_only_vote(struct checks *k, node_id id, const struct promise *p) {
    struct node_shadow *n = &k->nodes[id];
    if (p->term == n->promised_term && p->candidate != n->promised_candidate) {
        promise_report_second_vote(k, id, p);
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

static void check_append(struct checks *k, const struct observation *o, const struct promise *p) {
    const struct cluster *c = o->cluster;
    if (!durable_has_term(k, c, o->node, p->term)) {
        promise_report_term(k, o, p);
    } else if (!durable_has_entry(k, c, o->node, p->index, p->index_term, PROOF_ANY) &&
               !is_overtaken(k, o, p)) {
        promise_report_entry(k, o, p);
    } else if (!is_of_leader(k, o, p)) {
        promise_report_foreign_entry(k, o, p);
    }
}

void check_promise_leave(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    if (p->type == PROMISE_APPEND) {
        check_append(k, o, p);
        return;
    }
    check_only_vote(k, o->node, p);
    if (!durable_has_vote(k, o->cluster, o->node, p->term, p->candidate, PROOF_ANY))
        promise_report_vote(k, o, p);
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
    promise_report_leader_term(k, o, r);
}
