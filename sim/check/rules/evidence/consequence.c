/* consequence.c - asks for the witness of each kind of early warning. */
#include "consequence.h"

#include "check/rules/hosted/unseen.h"
#include "check/rules/leaders.h"
#include "check/rules/shadow_members.h"
#include "check/rules/witness_search.h"

/* A probe would be wasted on a violation that is not recorded, is ignored, or is no early warning. The model checker
 * shares a result among states that differ in other nodes. */
static bool is_wanted(const struct checks *k) {
    const struct findings *f = &k->found;
    return f->latest != nullptr && message_warns_early(f->latest->message) &&
           !findings_ignore_latest(f, f->latest->check) && k->has_history && sees(k, SEES_LOG);
}

/* Keeps the election for a continuation of the run. Returns false if there is no witness. */
static bool find_witness(struct checks *k, struct witness_query query) {
    const struct witness w = witness_find(k, query);
    k->found.latest->election = (struct witness_election){w.voters, w.node, query.rival};
    return w.node != 0;
}

/* ---- entries that could be erased ---- */

/* Returns the last entry with a command on the way to `record` after that index; 0: there is none. */
static tree_id find_last_command(const struct checks *k, tree_id record, uint64_t after) {
    if (after < k->tree.base) after = k->tree.base;
    for (; record_of(k, record)->index > after; record = record_of(k, record)->parent)
        if (record_of(k, record)->command != 0) return record;
    return 0;
}

/* A lost command is more convincing than another lost entry. */
static void find_eraser(struct checks *k, struct witness_query query, tree_id record,
                        uint64_t after) {
    query.entry = find_last_command(k, record, after);
    if (query.entry != 0 && find_witness(k, query)) return;
    query.entry = record;
    find_witness(k, query);
}

void consequence_of_commit(struct checks *k, tree_id record, uint64_t after) {
    if (is_wanted(k))
        find_eraser(k, (struct witness_query){.voters = cluster_ids(k->cluster)}, record, after);
}

void consequence_of_stale_vote(struct checks *k, node_id voter, node_id candidate) {
    const struct witness_query query = {
        .voters = cluster_ids(k->cluster), .candidate = candidate, .careless = voter};
    if (is_wanted(k) && k->chain.last > k->tree.base)
        find_eraser(k, query, chain_at(&k->chain, k->chain.last)->record, 0);
}

/* ---- other leaders ---- */

void consequence_of_read(struct checks *k, node_set confirming) {
    if (is_wanted(k))
        find_witness(k, (struct witness_query){.voters = cluster_ids(k->cluster) & ~confirming});
}

void consequence_of_transfer(struct checks *k, node_id successor) {
    if (is_wanted(k))
        find_witness(
            k, (struct witness_query){.voters = cluster_ids(k->cluster), .candidate = successor});
}

void consequence_of_newer_leader(struct checks *k, const struct leader_record *newer) {
    if (is_wanted(k))
        k->found.latest->election =
            (struct witness_election){.voters = cluster_ids(k->cluster), .winner = newer->leader};
}

void consequence_of_victory(struct checks *k, node_id leader, uint64_t term) {
    if (is_wanted(k))
        find_witness(k, (struct witness_query){
                            .voters = cluster_ids(k->cluster), .term = term, .rival = leader});
}

/* True if the candidate has won, or wins once the votes that were cast for it arrive. */
static bool is_winning(const struct checks *k, node_id candidate, uint64_t term, node_id voter) {
    const struct node_view *own = cluster_view(k->cluster, candidate);
    if (leader_of(k, term) != nullptr) return leaders_has(k, term, candidate);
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
    const struct witness_query query = {
        .voters = cluster_ids(k->cluster), .term = term, .rival = candidate, .forgetful = voter};
    if (is_wanted(k) && is_winning(k, candidate, term, voter)) find_witness(k, query);
}
