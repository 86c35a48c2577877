/* completeness_report.c - builds the findings of leader-completeness, with their evidence. */
#include "completeness_report.h"

#include "base/common/clue.h"
#include "base/common/text.h"
#include "check/rules/evidence/consequence.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"

void completeness_report_vote(struct checks *k, const struct observation *o, struct log_key log) {
    const struct node_view *after = o->after;
    node_id candidate = after->vote;
    check_fail(&k->found, MESSAGE_VOTE_FOR_STALE_LOG, .node = o->node, .term = after->term,
               .candidate = candidate, .last = log.index, .last_term = log.term,
               .index = after->last, .entry_term = after->last_term);
    check_clue(&k->found, CLUE_ASKED, history_input(k, o)->source == candidate);
    history_cite_candidacy(k, candidate, after->term, log);
    const struct log_shadow *own = &k->nodes[o->node].memory;
    if (own->last > own->base) cite_appended(k, o->node, own->last, shadow_at(own, own->last));
    else if (own->base != 0)
        check_cite(&k->found, 0, o->node, "the log of n%u has no entry after its snapshot",
                   o->node);
    if (own->last == own->base) cite_restore(k, o->node, own->base, own->base);
    history_cite_cause(k, o);
    history_cite(k, o->node, history_vote(k, o->node, after->term, candidate));
    consequence_of_stale_vote(k, o->node, candidate);
}

/* The other nodes that are known to have voted for the leader of that term. */
static node_set known_voters(const struct checks *k, node_id leader, uint64_t term) {
    node_set set = 0;
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct node_view *v = cluster_view(k->cluster, id);
        bool has_voted = v->term == term && v->vote == leader;
        if (has_voted || history_vote(k, id, term, leader) != nullptr) set |= node_bit(id);
    }
    return set & ~node_bit(leader);
}

/* A quorum had the entry, and some voter is in it. That voter has either lost the entry, or voted
 * although it has it, or accepted it after its vote. The order of these steps shows which. */
static void cite_won_election(struct checks *k, node_id leader, uint64_t term, uint64_t index,
                              tree_id record) {
    history_cite_victory(k, leader, term);
    FOR_EACH_NODE (id, known_voters(k, leader, term)) {
        history_cite(k, id, history_vote(k, id, term, leader));
        cite_copy(k, id, index, record);
    }
    cite_copy(k, leader, index, record);
}

void completeness_report_leader(struct checks *k, const struct observation *o, uint64_t index) {
    const struct chain_entry *e = chain_at(&k->chain, index);
    node_set voters = known_voters(k, o->node, o->after->term), holders = 0;
    FOR_EACH_NODE (id, voters)
        if (chain_is_held(&k->chain, &k->nodes[id].memory, index)) holders |= node_bit(id);
    struct node_text reason = missing_copies_text(k, voters | node_bit(o->node), index, e->record);
    if (holders != 0) {
        struct text t = text_begin(reason.text, sizeof reason.text);
        text_add(&t, "%s %s it", nodes_text(holders).text,
                 node_set_count(holders) == 1 ? "has" : "have");
    }
    check_fail(&k->found, MESSAGE_LEADER_LACKS_ENTRY, .node = o->node, .term = o->after->term,
               .index = index, .entry = record_text(k, e->record).text, .commit_term = e->term,
               .other = e->committed.node, .other_step = e->committed.step,
               .reason = voters != 0 ? reason.text : nullptr);
    cite_committed(k, index);
    cite_won_election(k, o->node, o->after->term, index, e->record);
}

void completeness_report_late_commit(struct checks *k, const struct observation *o,
                                     const struct leader_record *r, tree_id record) {
    uint64_t index = o->after->commit;
    check_fail(&k->found, MESSAGE_LATE_COMMIT, .node = o->node, .index = index,
               .entry = record_text(k, record).text, .commit_term = observed_commit_term(o),
               .leader = r->leader, .term = r->term, .other_step = k->has_history ? r->step : 0);
    cite_created(k, record);
    cite_origin(k, origin_now(k, o), "committed %s at index %llu", record_text(k, record).text,
                (unsigned long long)cluster_own_index(k->cluster, index));
    cite_won_election(k, r->leader, r->term, index, record);
}
