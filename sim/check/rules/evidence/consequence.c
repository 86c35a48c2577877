/* consequence.c - asks for the witness of each kind of violation, and puts it into words. */
#include "consequence.h"

#include <inttypes.h>
#include <stdarg.h>

#include "base/common/text.h"
#include "check/rules/shadow_members.h"
#include "check/rules/witness_search.h"
#include "provenance.h"

/* A probe would be wasted on a violation that is not recorded, or is ignored. The model checker shares
 * a result among states that differ in other nodes. */
static bool is_wanted(const struct checks *k) {
    const struct findings *f = &k->found;
    return f->latest != NULL && !findings_ignore_latest(f, f->latest->check) && k->has_history &&
           sees(k, SEES_LOG);
}

__attribute__((format(printf, 3, 4))) static void conclude(struct checks *k, enum witness_kind kind,
                                                           const char *format, ...) {
    struct violation *v = k->found.latest;
    char line[sizeof v->consequence];
    struct text t = text_begin(line, sizeof line);
    va_list arguments;
    va_start(arguments, format);
    if (kind == WITNESS_NONE) text_add(&t, "none in this run, because ");
    text_add_list(&t, format, arguments);
    va_end(arguments);
    v->witness = kind;
    t = text_begin(v->consequence, sizeof v->consequence);
    text_add_printable(&t, line);
}

/* Keeps the election for a continuation of the run. */
static struct witness find_witness(struct checks *k, struct witness_query query) {
    const struct witness w = witness_find(k, query);
    k->found.latest->election = (struct witness_election){w.voters, w.node, query.rival};
    return w;
}

/* ---- entries that could be erased ---- */

/* Returns the last entry with a command on the way to `record` after that index; 0: there is none. */
static tree_id find_last_command(const struct checks *k, tree_id record, uint64_t after) {
    if (after < k->tree.base) after = k->tree.base;
    for (; record_of(k, record)->index > after; record = record_of(k, record)->parent)
        if (record_of(k, record)->command != 0) return record;
    return 0;
}

/* Returns false if there is no witness. */
static bool name_eraser(struct checks *k, struct witness_query query, tree_id record) {
    if (record == 0) return false;
    query.entry = record;
    const struct witness w = find_witness(k, query);
    if (w.node == 0) return false;
    const struct tree_record *r = record_of(k, record);
    conclude(k, r->command != 0 ? WITNESS_OF_HARM : WITNESS_OF_ENTRY,
             "%s could now elect n%u, which lacks entry %" PRIu64
             " (%s), so that committed %s can be lost",
             nodes_text(w.voters).text, w.node, cluster_own_index(k->cluster, r->index),
             record_text(k, record).text, r->command != 0 ? "write" : "entry");
    return true;
}

void consequence_of_commit(struct checks *k, tree_id record, uint64_t after) {
    const struct witness_query all = {.voters = cluster_ids(k->cluster)};
    if (!is_wanted(k) || name_eraser(k, all, find_last_command(k, record, after)) ||
        name_eraser(k, all, record))
        return;
    conclude(k, WITNESS_NONE, "no node that lacks this entry could be elected now");
}

void consequence_of_answer(struct checks *k, uint64_t command) {
    if (!is_wanted(k)) return;
    const struct witness w = find_witness(
        k, (struct witness_query){.voters = cluster_ids(k->cluster), .command = command});
    if (w.node == 0)
        conclude(k, WITNESS_NONE, "no node that lacks this command could be elected now");
    else
        conclude(k, WITNESS_OF_HARM,
                 "%s could now elect n%u, which lacks %s, so that acknowledged write can be lost",
                 nodes_text(w.voters).text, w.node, operation_text(k, command).text);
}

void consequence_of_stale_vote(struct checks *k, node_id voter, node_id candidate) {
    const struct witness_query query = {
        .voters = cluster_ids(k->cluster), .candidate = candidate, .careless = voter};
    const tree_id last =
        k->chain.last > k->tree.base ? chain_at(&k->chain, k->chain.last)->record : 0;
    if (!is_wanted(k)) return;
    if (last != 0 &&
        (name_eraser(k, query, find_last_command(k, last, 0)) || name_eraser(k, query, last)))
        return;
    conclude(k, WITNESS_NONE,
             "n%u has all committed entries, or too few other nodes would vote for it", candidate);
}

/* ---- other leaders ---- */

void consequence_of_read(struct checks *k, node_set confirming) {
    if (!is_wanted(k)) return;
    const struct witness w =
        find_witness(k, (struct witness_query){.voters = cluster_ids(k->cluster) & ~confirming});
    assert(w.node != 0); /* The rule has fired because of it. */
    conclude(k, WITNESS_OF_HARM,
             "%s could have elected n%u before the read began, and the read would miss its writes",
             nodes_text(w.voters).text, w.node);
}

void consequence_of_transfer(struct checks *k, node_id successor) {
    if (!is_wanted(k)) return;
    const struct witness w = find_witness(
        k, (struct witness_query){.voters = cluster_ids(k->cluster), .candidate = successor});
    if (w.node == 0) conclude(k, WITNESS_NONE, "n%u could not be elected now", successor);
    else
        conclude(k, WITNESS_OF_HARM,
                 "%s could elect n%u in spite of the lease, and the read would miss its writes",
                 nodes_text(w.voters).text, successor);
}

void consequence_of_newer_leader(struct checks *k, const struct leader_record *newer) {
    if (!is_wanted(k)) return;
    k->found.latest->election =
        (struct witness_election){.voters = cluster_ids(k->cluster), .winner = newer->leader};
    conclude(k, WITNESS_OF_HARM, "such a read misses the writes that n%u commits in term %" PRIu64,
             newer->leader, newer->term);
}

static void name_second_leader(struct checks *k, struct witness_query query) {
    query.voters = cluster_ids(k->cluster);
    const struct witness w = find_witness(k, query);
    if (w.node == 0)
        conclude(k, WITNESS_NONE, "no other node than n%u could now be elected in term %" PRIu64,
                 query.rival, query.term);
    else
        conclude(k, WITNESS_OF_HARM,
                 "%s could now elect n%u, so that both n%u and n%u lead term %" PRIu64,
                 nodes_text(w.voters).text, w.node, query.rival, w.node, query.term);
}

void consequence_of_victory(struct checks *k, node_id leader, uint64_t term) {
    if (is_wanted(k)) name_second_leader(k, (struct witness_query){.term = term, .rival = leader});
}

/* True if the candidate has won, or wins once the votes that were cast for it arrive. */
static bool is_winning(const struct checks *k, node_id candidate, uint64_t term, node_id voter) {
    const struct node_view *own = cluster_view(k->cluster, candidate);
    if (leader_of(k, term) != NULL) return leaders_has(k, term, candidate);
    if (own->role == NODE_LEADER && own->term == term) return true; /* In this very step. */
    if (!unseen_has_view(k, candidate) || own->role != NODE_CANDIDATE || own->term != term)
        return false;
    node_set votes = node_bit(candidate) | node_bit(voter);
    FOR_EACH_NODE (id, cluster_ids(k->cluster))
        if (cluster_view(k->cluster, id)->term == term &&
            cluster_view(k->cluster, id)->vote == candidate)
            votes |= node_bit(id);
    return cluster_is_quorum(k->cluster, QUORUM_ELECTION, shadow_acting(k, candidate), votes);
}

void consequence_of_lost_vote(struct checks *k, node_id voter, node_id candidate, uint64_t term) {
    if (!is_wanted(k)) return;
    if (is_winning(k, candidate, term, voter))
        name_second_leader(
            k, (struct witness_query){.term = term, .rival = candidate, .forgetful = voter});
    else
        conclude(k, WITNESS_NONE, "the vote %s made n%u the winner of term %" PRIu64,
                 unseen_is_behind(k, candidate) ? "is not known to have" : "has not", candidate,
                 term);
}
