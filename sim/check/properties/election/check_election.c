/* check_election.c - election-safety (5.2): a term has one leader, which a quorum has elected. */
#include "check/rules/rules.h"

#include "check/properties/contract/failure_report.h"
#include "check/rules/durable.h"
#include "election_quorum.h"
#include "election_report.h"

/* A term can get two leaders only if two nodes stand in it. The second may do so after the victory of the first. */
void check_election_candidate(struct checks *k, const struct observation *o) {
    const struct leader_record *r = leader_of(k, o->after->term);
    k->nodes[o->node].votes.stood_term = o->after->term;
    if (r != nullptr && r->leader != o->node) count_case(k, CASE_RIVAL);
}

static bool has_rival(const struct checks *k, const struct observation *o) {
    for (node_id id = 1; id <= k->node_count; id++)
        if (id != o->node && k->nodes[id].votes.stood_term == o->after->term) return true;
    return false;
}

void check_election_unique(struct checks *k, const struct observation *o) {
    const struct leader_record *r = leader_of(k, o->after->term);
    const bool is_second = r != nullptr && r->leader != o->node;
    count_case(k, CASE_VICTORY);
    if (is_second || (o->after->term > 0 && has_rival(k, o))) count_case(k, CASE_RIVAL);
    if (is_second) election_report_two_leaders(k, o, r->leader);
}

void check_election_named(struct checks *k, const struct observation *o) {
    const struct named_leader *named = &o->cluster->processes[o->node].named;
    if (named->id == 0 || named->term == 0) return;
    const struct leader_record *r = leader_of(k, named->term);
    const struct leader_record *previous = r != nullptr ? r : leader_of(k, k->term_max);
    if (previous != nullptr && previous->leader != named->id) count_case(k, CASE_RIVAL);
    if (r == nullptr) leaders_add_named(k, named);
    else if (r->leader != named->id) failure_report_named_leaders(k, o, r);
}

/* "A candidate wins an election if it receives votes from a majority of the servers" (5.2). These are
 * the votes that have left in packets. */
void check_election_sent_votes(struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    node_set votes = node_bit(o->node), later = 0;
    bool has_promises = false;
    k->found.reach |= REACH_PROJECTIONS;
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct node_shadow *n = &k->nodes[id];
        if (n->promised_term == term && n->promised_candidate == o->node) votes |= node_bit(id);
        if (n->promised_term > term) later |= node_bit(id);
        if (n->promised_term != 0 && n->promised_candidate != id) has_promises = true;
    }
    if (election_has_votes(k, o, MESSAGE_TOO_FEW_VOTES, votes)) return;
    votes |= later;
    if (is_exempt(k, EXEMPTION_VOTE_IN_LATER_TERM, MESSAGE_TOO_FEW_VOTES,
                  election_has_votes(k, o, MESSAGE_TOO_FEW_VOTES, votes)))
        return;
    if (is_exempt(k, EXEMPTION_VOTES_WITHOUT_PROMISES, MESSAGE_TOO_FEW_VOTES, !has_promises))
        return;
    election_report_too_few(k, o, votes);
}

/* These are the votes that would survive a power loss. The views only select the nodes that are probed,
 * so a node that is down or behind gains nothing from being a possible voter. */
void check_election_durable_votes(struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    if (is_exempt(k, EXEMPTION_UNKNOWN_VOTERS, MESSAGE_VOTES_NOT_DURABLE, !shadow_knows_voters(k)))
        return;
    if (is_exempt(k, EXEMPTION_SOLE_VOTER, MESSAGE_VOTES_NOT_DURABLE,
                  shadow_has_votes(k, o, MESSAGE_VOTES_NOT_DURABLE, node_bit(o->node))))
        return;
    node_set possible = unseen_may_have_voted(k, o->node, term);
    node_set durable = 0;
    FOR_EACH_NODE (id, possible & ~durable_excusable(k)) {
        if (durable_has_vote(k, o->cluster, id, term, o->node, PROOF_PROBE)) {
            durable |= node_bit(id);
            if (durable_is_probed(o->cluster)) k->nodes[id].votes.durable_term = term;
        }
        if (election_has_votes(k, o, MESSAGE_VOTES_NOT_DURABLE, durable)) return;
    }
    durable |= durable_excused(k, MESSAGE_VOTES_NOT_DURABLE);
    if (!election_has_votes(k, o, MESSAGE_VOTES_NOT_DURABLE, durable))
        election_report_undurable(k, o, possible, durable);
}
