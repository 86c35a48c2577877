/* check_promise.c - a packet that promises a vote or an entry leaves when the disk holds it
 * (promise-durable), and the packets of a term promise one vote (vote-once, 5.2). */
#include "check/rules/rules.h"

#include "check/rules/durable.h"
#include "promise_report.h"

/* ---- votes ---- */

/* A node without a view may have given up in the event that it is handling. */
static bool may_have_withdrawn(const struct checks *k, const struct observation *o, uint64_t term) {
    const struct node_view *v = o->after;
    if (sees(k, SEES_PLAIN_VOTES) || leaders_has(k, term, o->node)) return false;
    if (!unseen_has_view(k, o->node) || v->term > term) return true;
    return v->term == term && v->role < NODE_CANDIDATE && v->vote != o->node;
}

static bool is_for_winner(const struct checks *k, const struct observation *o,
                          enum message_id message, node_id candidate, uint64_t term) {
    return !sees(k, SEES_PLAIN_VOTES) && candidate != o->node &&
           unseen_excuses_vote(k, message, o->node, candidate, term);
}

/* "Each server will vote for at most one candidate in a given term" (5.2). A request for votes promises
 * one for its sender, and may leave after the sender has withdrawn. */
static void check_only_vote(struct checks *k, const struct observation *o,
                            const struct promise *p) {
    struct node_shadow *n = &k->nodes[o->node];
    if (p->term == n->promised_term && p->candidate != n->promised_candidate) {
        bool is_own = p->candidate == o->node || n->promised_candidate == o->node;
        if (is_for_winner(k, o, MESSAGE_SECOND_VOTE_SENT, p->candidate, p->term)) return;
        if (!is_exempt(k, EXEMPTION_WITHDRAWN_CANDIDACY, MESSAGE_SECOND_VOTE_SENT,
                       is_own && may_have_withdrawn(k, o, p->term)))
            promise_report_second_vote(k, o->node, p);
        else if (p->candidate != o->node) n->promised_candidate = p->candidate;
    }
    if (p->term <= n->promised_term) return;
    n->promised_term = p->term;
    n->promised_candidate = p->candidate;
}

/* True if the node's durable vote is for a node that may have won the term without it. */
static bool has_stored_winner(struct checks *k, const struct observation *o, uint64_t term) {
    const struct node_view *durable =
        sees(k, SEES_PROBES) ? durable_view(o->cluster, o->node) : nullptr;
    return durable != nullptr && durable->term == term && durable->vote != 0 &&
           is_for_winner(k, o, MESSAGE_VOTE_NOT_DURABLE, durable->vote, term);
}

/* Only the candidate itself can count its own vote, and check_election.c asks for that vote if it wins. A
 * node without tasks that has finished its event and waits for no sync is writing nothing. */
static bool is_writing_own_vote(const struct checks *k, const struct observation *o,
                                const struct promise *p) {
    const struct cluster *c = o->cluster;
    if (p->candidate != o->node || sees(k, SEES_EFFECTS)) return false;
    if (!unseen_has_view(k, o->node)) return true;
    if (o->after->term == p->term && o->after->vote != o->node) return false;
    return !c->processes[o->node].is_alive || node_has_tasks(c->impl) ||
           c->disks[o->node].pending > 0;
}

/* A packet may wait for a write that a later one replaces, once the election is decided or the node has
 * withdrawn. The term at least must be durable. */
static void check_durable_vote(struct checks *k, const struct observation *o,
                               const struct promise *p) {
    if (durable_has_vote(k, o->cluster, o->node, p->term, p->candidate, PROOF_ANY)) return;
    if (durable_has_term(k, o->cluster, o->node, p->term)) {
        bool is_request = p->candidate == o->node;
        if (is_for_winner(k, o, MESSAGE_VOTE_NOT_DURABLE, p->candidate, p->term)) return;
        if (is_exempt(k, EXEMPTION_WITHDRAWN_CANDIDACY, MESSAGE_VOTE_NOT_DURABLE,
                      is_request && may_have_withdrawn(k, o, p->term)))
            return;
        if (has_stored_winner(k, o, p->term)) return;
    }
    if (!is_writing_own_vote(k, o, p)) promise_report_vote(k, o, p);
}

/* A node that is no voter may have to campaign (D 4.2.2). Its own vote would not count, so it need cast none. */
static bool is_request_of_non_voter(const struct checks *k, const struct observation *o,
                                    const struct promise *p) {
    return p->candidate == o->node && !sees(k, SEES_PLAIN_VOTES) && o->after->vote != o->node &&
           !node_set_has(members_voting(shadow_acting(k, o->node)), o->node);
}

/* ---- entries ---- */

/* An acknowledgement is about the log of the leader: what it had when it was elected, and the
 * entries of its term. A follower may hold other entries after those that the leader has sent. */
static bool is_of_leader(const struct checks *k, const struct observation *o,
                         const struct promise *p) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct leader_record *r = leader_of(k, p->term);
    uint64_t term = sees(k, SEES_DISK) ? n->term : o->after->term;
    if (r == nullptr || term != p->term || p->index <= k->tree.base) return true;
    if (p->index > r->last) return p->index_term == p->term;
    tree_id of_leader = tree_ancestor(&k->tree, r->record, p->index);
    if (!sees(k, SEES_DISK)) return record_of(k, of_leader)->term == p->index_term;
    return of_leader == chain_record_in(&k->chain, &n->disk, p->index);
}

static bool has_entry(struct checks *k, const struct observation *o, const struct promise *p) {
    const struct cluster *c = o->cluster;
    if (durable_has_entry(k, c, o->node, p->index, p->index_term, PROOF_ANY)) return true;
    return is_exempt(k, EXEMPTION_OVERTAKEN_ACKNOWLEDGEMENT, MESSAGE_ENTRY_NOT_DURABLE,
                     !sees(k, SEES_PROMPT_STEPS) && durable_has_term(k, c, o->node, p->term + 1));
}

/* A leader commits only by the acknowledgements of its own entries (5.4.2), so only these need a term
 * that keeps an earlier leader from replacing them. node.h requires it of all. */
static void check_append(struct checks *k, const struct observation *o, const struct promise *p) {
    bool needs_term = p->index_term >= p->term || sees(k, SEES_EFFECTS);
    count_case(k, CASE_SENT_ACKNOWLEDGEMENT);
    if (needs_term && !durable_has_term(k, o->cluster, o->node, p->term))
        promise_report_term(k, o, p);
    else if (!has_entry(k, o, p)) promise_report_entry(k, o, p);
    else if (!is_of_leader(k, o, p)) promise_report_foreign_entry(k, o, p);
}

void check_promise_leave(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    if (p->type == PROMISE_APPEND) {
        check_append(k, o, p);
        return;
    }
    if (is_request_of_non_voter(k, o, p)) return;
    count_case(k, CASE_SENT_VOTE);
    check_only_vote(k, o, p);
    check_durable_vote(k, o, p);
}

/* Returns the node that has won the term in the event in which it is blocked, or 0. */
static node_id find_blocked_winner(const struct checks *k, uint64_t term) {
    FOR_EACH_NODE (id, cluster_ids(k->cluster))
        if (unseen_still_leads(k, id, term)) return id;
    return 0;
}

/* A leader that forgets its term can win it again, because voters repeat their votes, and then append
 * other entries under the same indexes and term. A stepped node promises its own vote
 * with each request, but one that reports may ask for votes while its own is being written. The rule
 * applies when a follower gets its first entry of that term, unless it has left the term before. */
void check_promise_replicated(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    uint64_t term = o->after->last_term;
    if (term == o->before->last_term || term < o->before->term || o->is_first_of_incarnation)
        return;
    const struct leader_record *r = leader_of(k, term);
    const node_id leader = r != nullptr ? r->leader : find_blocked_winner(k, term);
    if (leader == 0 || leader == o->node) return;
    count_case(k, CASE_REPLICATED_TERM);
    /* A node that cannot recover leads no term again. */
    if (node_set_has(c->unrecoverable, leader) || durable_has_term(k, c, leader, term)) return;
    bool has_crashed =
        r != nullptr && (!k->nodes[leader].is_alive || cluster_view(c, leader)->term < term);
    if (!is_exempt(k, EXEMPTION_CORRUPTED_TERM, MESSAGE_LEADER_TERM_NOT_DURABLE,
                   has_crashed && c->config.file_corruption != 0))
        promise_report_leader_term(k, o, leader, term);
}
