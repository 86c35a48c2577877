/* election_report.c - builds the findings of election-safety, with their evidence. */
#include "election_report.h"

#include "base/common/clue.h"
#include "check/rules/durable.h"
#include "check/rules/evidence/consequence.h"
#include "check/rules/evidence/durable_gap.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/hosted/unseen.h"
#include "election_quorum.h"

/* Returns the event in which the new leader has started its election; nullptr: unknown. If no status
 * has shown a candidate, a node without tasks has started and won it in one event. */
static const struct history_event *election_start(const struct checks *k,
                                                  const struct observation *o) {
    const struct history_event *start = history_role(k, o->node, o->after->term, NODE_CANDIDATE);
    if (start != nullptr || !sees(k, SEES_WHOLE_EVENTS)) return start;
    start = history_term(k, o->node, o->after->term);
    return start != nullptr && start->type == HISTORY_CHANGE && start->role == NODE_LEADER
               ? start
               : nullptr;
}

/* Returns a step before which the node has sent no vote for the new leader. */
static uint64_t earliest_vote_step(const struct checks *k, const struct observation *o,
                                   node_id id) {
    uint64_t term = o->after->term;
    const struct history_event *vote = history_vote(k, id, term, o->node);
    if (vote != nullptr) return vote->cause_step;
    const struct history_event *start = election_start(k, o);
    if (start == nullptr || k->nodes[o->node].unseen.interrupted_term >= term) return 0;
    /* If no view and no crash of the node can hide a vote, it can be voting only in its present event. */
    const struct node_view *v = cluster_view(o->cluster, id);
    const struct history_event *crash = history_last_crash(k, id);
    bool lacks_vote = v->term < term || (v->term == term && v->vote == 0);
    bool has_crashed = crash != nullptr && crash->step >= start->cause_step;
    if (!lacks_vote || has_crashed || !unseen_is_behind(k, id)) return start->cause_step;
    /* That event may have waited for earlier ones, whose packets hold no vote of this term. */
    const struct history_event *shown = history_term(k, id, v->term);
    uint64_t input_step = k->nodes[id].history.input.step;
    return shown != nullptr && shown->step >= input_step ? shown->step + 1 : input_step;
}

/* False if no packet has reached the new leader that could hold a vote of that node. */
static bool may_have_arrived(const struct checks *k, const struct observation *o, node_id id) {
    return id == o->node || !k->has_history ||
           o->cluster->stamps.newest_step[o->node][id] >= earliest_vote_step(k, o, id);
}

static node_set arrived_votes(const struct checks *k, const struct observation *o,
                              node_set voters) {
    FOR_EACH_NODE (id, voters)
        if (!may_have_arrived(k, o, id)) voters &= ~node_bit(id);
    return voters;
}

/* Returns a node that has lost its vote for the new leader in a crash, if such votes explain the
 * victory; else 0. */
static node_id find_forgetful_voter(const struct checks *k, const struct observation *o,
                                    node_set votes) {
    node_set lost = 0;
    FOR_EACH_NODE (id, cluster_ids(o->cluster) & ~votes)
        if (history_crash_after(k, id, history_vote(k, id, o->after->term, o->node)) != nullptr)
            lost |= node_bit(id);
    const struct node_members *m = shadow_acting(k, o->node);
    lost = arrived_votes(k, o, lost & members_voting(m));
    bool is_enough = election_would_have_votes(k, o, votes | lost);
    return lost != 0 && is_enough ? node_set_first(lost) : 0;
}

/* The leader may have taken such a packet for a vote: a refusal, or a vote of an earlier term. */
static void cite_other_packet(struct checks *k, const struct observation *o, node_id id,
                              uint64_t since_step) {
    const struct history_packet *p = history_packet(k, o->node, id);
    if (p == nullptr || p->step < since_step || p->step == history_input(k, o)->step) return;
    check_cite(&k->found, p->step, o->node,
               "n%u received a packet that n%u had sent in step %" PRIu64, o->node, id,
               p->sent_step);
}

/* Says what a node has done in the election of the new leader. */
static void cite_voter(struct checks *k, const struct observation *o, node_id id, bool is_counted) {
    uint64_t term = o->after->term;
    const struct history_event *vote = history_vote(k, id, term, o->node);
    const struct history_event *start = history_role(k, o->node, term, NODE_CANDIDATE);
    const struct node_view *v = cluster_view(o->cluster, id);
    const struct history_event *other = history_vote(k, id, term, v->vote);
    bool is_lost = history_crash_after(k, id, vote) != nullptr;
    bool is_unsent = !is_counted && sees(k, SEES_REPLICATION) && k->nodes[id].promised_term < term;
    if (vote != nullptr && is_lost && !is_counted) {
        history_cite_from(k, id, vote);
    } else if (vote != nullptr && (is_unsent || !may_have_arrived(k, o, id))) {
        check_cite(&k->found, vote->step, id,
                   "n%u voted for n%u, but that vote has not reached n%u", id, o->node, o->node);
    } else if (vote != nullptr) {
        history_cite(k, id, vote);
    } else if (is_counted) {
        check_cite(&k->found, 0, id, "n%u is counted, because it may have voted for n%u unobserved",
                   id, o->node);
    } else {
        if (other != nullptr) history_cite(k, id, other);
        else history_cite_state(k, id);
        if (start == nullptr) return;
        cite_other_packet(k, o, id, start->step);
        history_cite_crash(k, id, start->step);
    }
}

/* The vote of a node that is no voter is cited too, because the leader may have counted it. */
static void cite_voters(struct checks *k, const struct observation *o, node_set nodes,
                        node_set counted) {
    const struct node_members *m = shadow_acting(k, o->node);
    FOR_EACH_NODE (id, nodes & cluster_ids(o->cluster) & ~node_bit(o->node)) {
        const struct history_event *vote = history_vote(k, id, o->after->term, o->node);
        if (node_set_has(members_voting(m), id)) cite_voter(k, o, id, node_set_has(counted, id));
        else if (vote != nullptr)
            check_cite(&k->found, vote->step, id,
                       "n%u voted for n%u, but is no voter in the configuration of n%u", id,
                       o->node, o->node);
    }
}

/* Only a packet that was sent after the election began can answer its request. */
static void cite_replies(struct checks *k, const struct observation *o) {
    const struct history_event *start = election_start(k, o);
    const uint64_t term = o->after->term;
    if (start == nullptr || start->cause_step == 0 || !sees(k, SEES_DIRECT_REPLIES) ||
        k->nodes[o->node].unseen.interrupted_term >= term)
        return;
    node_set replied = node_bit(o->node);
    FOR_EACH_NODE (id, cluster_ids(o->cluster) & ~node_bit(o->node)) {
        const struct history_packet *p = history_packet(k, o->node, id);
        if (o->cluster->stamps.newest_step[o->node][id] >= start->cause_step)
            replied |= node_bit(id);
        const bool is_earlier = unseen_has_view(k, id) &&
                                cluster_view(o->cluster, id)->term < term &&
                                history_crash_since(k, id, start->cause_step) == nullptr;
        if (p != nullptr && p->echo_step >= start->step && is_earlier &&
            id == history_input(k, o)->source)
            check_cite(&k->found, p->sent_step, id,
                       "n%u sent a packet to n%u without entering term %" PRIu64, id, o->node,
                       term);
    }
    check_clue(&k->found, CLUE_FEW_REPLIES,
               !o->cluster->has_changed && history_missing_members(k, o->node) == nullptr &&
                   !election_would_have_votes(k, o, replied));
}

/* The winner may still count a vote that it has got in an earlier election. */
static void cite_earlier_votes(struct checks *k, const struct observation *o) {
    if (k->found.latest == nullptr || !clue_is_in(k->found.latest, CLUE_FEW_REPLIES)) return;
    FOR_EACH_NODE (id, cluster_ids(o->cluster) & ~node_bit(o->node)) {
        const struct history_event *vote = history_last_vote(k, id, o->node, o->after->term);
        if (vote != nullptr && vote->term < o->after->term) history_cite(k, id, vote);
    }
}

static void cite_election(struct checks *k, const struct observation *o) {
    history_cite(k, o->node, election_start(k, o));
    history_cite_packet(k, o);
    history_cite_members(k, o->node);
    const bool has_kept_role =
        o->before != nullptr && o->before->role == NODE_LEADER && o->after->vote != o->node;
    check_clue(&k->found, CLUE_KEPT_ROLE, has_kept_role);
    if (!has_kept_role) cite_replies(k, o);
}

static enum variant_id classify_votes(const struct checks *k, node_id leader, node_set votes,
                                      node_id forgetful) {
    const struct node_members *m = shadow_acting(k, leader);
    if (history_missing_members(k, leader) != nullptr) return VARIANT_VOTES_NO_MEMBERS;
    if (forgetful != 0) return VARIANT_VOTES_FORGOTTEN;
    return shadow_is_majority_with_others(m, votes) ? VARIANT_VOTES_NON_VOTERS
                                                    : VARIANT_VOTES_TOO_FEW;
}

void election_report_too_few(struct checks *k, const struct observation *o, node_set votes) {
    struct minority lacking = shadow_minority(shadow_acting(k, o->node), votes);
    node_id voter = find_forgetful_voter(k, o, votes);
    check_fail(&k->found, MESSAGE_TOO_FEW_VOTES, .node = o->node, .term = o->after->term,
               .count = lacking.count, .size = lacking.size, .group = lacking.kind, .voter = voter,
               .rule = history_missing_members(k, o->node));
    check_variant(&k->found, classify_votes(k, o->node, votes, voter));
    if (voter != 0) cite_voter(k, o, voter, false);
    cite_election(k, o);
    cite_voters(k, o, ~node_bit(voter), votes);
    cite_earlier_votes(k, o);
    consequence_of_victory(k, o->node, o->after->term);
}

/* A voter that is still writing its vote, and has not sent it, has done nothing wrong. */
static void report_early_victory(struct checks *k, const struct observation *o, node_set possible,
                                 node_set durable, node_set arrived) {
    const struct node_members *m = shadow_acting(k, o->node);
    struct minority lacking = shadow_minority(m, durable);
    check_fail(&k->found, MESSAGE_VOTES_NOT_DURABLE, .node = o->node, .term = o->after->term,
               .count = lacking.count, .size = lacking.size, .group = lacking.kind,
               .voters = nodes_text(arrived & members_voting(m)).text);
    check_variant(&k->found, VARIANT_VICTORY_EARLY);
    cite_election(k, o);
    cite_voters(k, o, arrived | ~possible, possible);
    FOR_EACH_NODE (id, possible & ~arrived & members_voting(m))
        check_cite(&k->found, 0, id,
                   "no packet that could hold a vote of n%u in this term has reached n%u", id,
                   o->node);
    cite_earlier_votes(k, o);
    consequence_of_victory(k, o->node, o->after->term);
}

/* The message names one of the nodes whose vote is not durable: another one than the leader, if there
 * is one, because that node has also let the leader rely on its vote. */
static void report_volatile(struct checks *k, const struct observation *o, node_set arrived,
                            node_set durable) {
    const struct node_members *m = shadow_acting(k, o->node);
    uint64_t term = o->after->term;
    enum durable_gap gaps[NODE_MAX + 1] = {0};
    node_set lost = 0;
    FOR_EACH_NODE (id, arrived & ~durable & members_voting(m)) {
        gaps[id] = durable_vote_gap(k, id, term, o->node);
        if (gaps[id] != GAP_ABSENT || id == o->node) lost |= node_bit(id);
    }
    const bool is_safe = election_would_have_votes(k, o, durable | node_bit(o->node)) &&
                         durable_has_entry_of(k, o->node, term);
    if (is_safe) lost = node_bit(o->node);
    node_set others = lost & ~node_bit(o->node);
    node_id voter = lost == 0 ? 0 : node_set_first(others != 0 ? others : lost);
    const char *what = voter == o->node ? "a vote for itself" : "its vote";
    struct minority lacking = shadow_minority(m, durable);
    check_fail(&k->found, MESSAGE_VOTES_NOT_DURABLE, .node = o->node, .term = term,
               .count = lacking.count, .size = lacking.size, .group = lacking.kind, .voter = voter,
               .reason = voter != 0 ? durable_gap_text(gaps[voter], what).text : nullptr);
    if (is_safe) check_variant(&k->found, VARIANT_VICTORY_HAS_ENTRY);
    check_clue(&k->found, CLUE_UNWRITTEN, !is_safe && voter != 0 && gaps[voter] == GAP_UNWRITTEN);
    check_clue(&k->found, CLUE_UNSYNCED,
               others != 0 && gaps[voter] == GAP_UNSYNCED &&
                   history_vote(k, voter, term, o->node) != nullptr);
    history_cite(k, o->node, history_role(k, o->node, term, NODE_CANDIDATE));
    history_cite_packet(k, o);
    FOR_EACH_NODE (id, lost) {
        const struct history_event *vote =
            id != o->node ? history_vote(k, id, term, o->node) : nullptr;
        if (gaps[id] == GAP_FORGOTTEN) history_cite_from(k, id, vote);
        else history_cite(k, id, vote);
        durable_cite_vote(k, id, gaps[id]);
    }
    cite_voters(k, o, ~lost, durable);
    consequence_of_victory(k, o->node, term);
}

void election_report_undurable(struct checks *k, const struct observation *o, node_set possible,
                               node_set durable) {
    node_set arrived = arrived_votes(k, o, possible | durable);
    if (!election_would_have_votes(k, o, possible | durable))
        election_report_too_few(k, o, possible);
    else if (election_would_have_votes(k, o, arrived)) report_volatile(k, o, arrived, durable);
    else report_early_victory(k, o, possible | durable, durable, arrived);
}

/* Returns a node that has voted for both candidates; 0: none is known. */
static node_id find_double_voter(const struct checks *k, uint64_t term, node_id a, node_id b) {
    for (node_id id = 1; id <= k->node_count; id++)
        if (history_vote(k, id, term, a) != nullptr && history_vote(k, id, term, b) != nullptr)
            return id;
    return 0;
}

/* Without a double vote, the leaders may have counted their votes in different configurations. */
static void cite_both_elections(struct checks *k, const struct observation *o, node_id first) {
    uint64_t term = o->after->term;
    const struct history_event *victory = history_role(k, first, term, NODE_LEADER);
    bool is_known = victory != nullptr && victory->type == HISTORY_CHANGE && shadow_knows_voters(k);
    if (is_known && !same_members(&victory->members, shadow_acting(k, o->node)))
        check_cite(&k->found, victory->step, first, "n%u had the configuration %s", first,
                   members_text(&victory->members).text);
    if (shadow_knows_voters(k)) history_cite_members(k, o->node);
    history_cite_voters(k, first, term);
    history_cite_voters(k, o->node, term);
    history_cite_packet(k, o);
    const struct history_event *start = history_role(k, first, term, NODE_CANDIDATE);
    for (node_id id = 1; start != nullptr && id <= k->node_count; id++)
        history_cite_crash(k, id, start->step);
}

/* True if the new leader cannot have had a quorum, even with all votes that crashes may have hidden. */
static bool lacks_votes(const struct checks *k, const struct observation *o) {
    uint64_t term = o->after->term;
    node_set votes = unseen_may_have_voted(k, o->node, term);
    for (node_id id = 1; id <= k->node_count; id++)
        if (history_vote(k, id, term, o->node) != nullptr || unseen_may_have_acted(k, id, term))
            votes |= node_bit(id);
    return k->has_history && shadow_knows_voters(k) && !election_would_have_votes(k, o, votes);
}

void election_report_two_leaders(struct checks *k, const struct observation *o, node_id first) {
    uint64_t term = o->after->term;
    node_id voter = find_double_voter(k, term, first, o->node);
    bool lacks_quorum = lacks_votes(k, o);
    check_fail(&k->found, MESSAGE_TWO_LEADERS, .other = first, .node = o->node, .term = term,
               .voter = voter, .rule = history_missing_members(k, o->node),
               .candidate = lacks_quorum ? o->node : 0);
    check_variant(&k->found, voter != 0     ? VARIANT_LEADERS_DOUBLE_VOTE
                             : lacks_quorum ? VARIANT_LEADERS_NO_QUORUM
                                            : VARIANT_LEADERS_OTHER);
    history_cite_victory(k, first, term);
    history_cite_victory(k, o->node, term);
    if (voter == 0) {
        cite_both_elections(k, o, first);
        if (lacks_quorum) cite_replies(k, o);
        return;
    }
    const struct history_event *a = history_vote(k, voter, term, first);
    const struct history_event *b = history_vote(k, voter, term, o->node);
    history_cite_from(k, voter, a->step <= b->step ? a : b);
}
