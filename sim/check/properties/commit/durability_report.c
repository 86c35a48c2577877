/* durability_report.c - builds the findings of committed-durability and log-retention, with their evidence. */
#include "durability_report.h"

#include "base/common/text.h"
#include "check/rules/durable.h"
#include "check/rules/evidence/consequence.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/shadow_members.h"

/* One lost copy may be all that the node needs, so a loss comes before any other kind. */
static enum variant_id classify_durable_copies(const struct checks *k, node_set missing,
                                               uint64_t index) {
    enum variant_id first = VARIANT_COPIES_ABSENT;
    FOR_EACH_NODE (id, missing) {
        enum variant_id kind =
            missing_copy_variant(k, id, index, chain_at(&k->chain, index)->record);
        if (kind < first) first = kind;
    }
    return first;
}

/* The electable node has done nothing wrong by lacking the entry. The fault is with a voter that has
 * lost it, or with the leader that committed it, so the evidence follows each voter's copy. */
void durability_report_electable(struct checks *k, node_id id, const struct log_shadow *log) {
    uint64_t index = k->chain.last;
    const struct chain_entry *e = chain_at(&k->chain, index);
    const struct node_members *members = shadow_members(k, id, log);
    struct log_key key = shadow_key(&k->tree, log);
    node_set voters = members_voting(members) & cluster_ids(k->cluster);
    node_set supporters = 0, missing = 0, losers = 0;
    FOR_EACH_NODE (voter, voters) {
        const struct log_shadow *its = durable_log_of_voter(k, voter);
        if (its == nullptr || is_below(key, shadow_key(&k->tree, its))) continue;
        supporters |= node_bit(voter);
        if (chain_is_held(&k->chain, its, index)) continue;
        missing |= node_bit(voter);
        if (provenance_loss(k, voter, index, e->record) != nullptr) losers |= node_bit(voter);
    }
    struct node_text lacking = missing_copies_text(k, missing, index, e->record);
    char reason[2 * sizeof lacking.text];
    struct text t = text_begin(reason, sizeof reason);
    text_add(&t, "%s", lacking.text);
    if (supporters != missing)
        text_add(&t, "%s%s %s it, but no entry of so late a term", missing != 0 ? "; " : "",
                 nodes_text(supporters & ~missing).text,
                 node_set_count(supporters & ~missing) == 1 ? "has" : "have");
    check_fail(&k->found, MESSAGE_ELECTABLE, .node = id, .index = index, .last = key.index,
               .last_term = key.term, .entry = record_text(k, e->record).text,
               .other = e->committed.node, .other_step = e->committed.step, .reason = reason);
    check_variant(&k->found, classify_durable_copies(k, missing, index));
    cite_created(k, e->record);
    cite_committed(k, index);
    check_cite(&k->found, 0, id, "no log of %s is ahead of that of n%u, whose configuration is %s",
               nodes_text(supporters).text, id, members_text(members).text);
    if (supporters != missing && leader_of(k, key.term) != nullptr) {
        history_cite_victory(k, leader_of(k, key.term)->leader, key.term);
        history_cite_voters(k, leader_of(k, key.term)->leader, key.term);
    }
    if (supporters != missing) cite_created(k, shadow_at(log, log->last));
    FOR_EACH_NODE (voter, losers) cite_missing_copy(k, voter, index, e->record);
    FOR_EACH_NODE (voter, missing & ~losers) cite_missing_copy(k, voter, index, e->record);
    if (!node_set_has(missing, id)) cite_copy(k, id, index, e->record);
    consequence_of_commit(k, e->record, k->tree.base);
}

void durability_report_witness(struct checks *k, struct witness w) {
    uint64_t index = k->chain.last;
    const struct chain_entry *e = chain_at(&k->chain, index);
    node_set missing = w.voters & ~durable_copies(k, w.voters, e->record);
    check_fail(&k->found, MESSAGE_ELECTABLE, .node = w.node, .index = index, .last = w.log.index,
               .last_term = w.log.term, .entry = record_text(k, e->record).text,
               .other = e->committed.node, .other_step = e->committed.step,
               .reason = missing_copies_text(k, missing | node_bit(w.node), index, e->record).text);
    check_variant(&k->found, classify_durable_copies(k, missing, index));
    cite_created(k, e->record);
    cite_committed(k, index);
    FOR_EACH_NODE (voter, missing) cite_missing_copy(k, voter, index, e->record);
    consequence_of_commit(k, e->record, k->tree.base);
}

void durability_report_deletion(struct checks *k, const struct observation *o, uint64_t index) {
    const struct chain_entry *e = chain_at(&k->chain, index);
    check_fail(&k->found, MESSAGE_COMMITTED_DROPPED, .node = o->node, .index = index,
               .entry = record_text(k, e->record).text, .commit_term = e->term,
               .other = e->committed.node, .other_step = e->committed.step,
               .last = k->nodes[o->node].memory.last);
    check_variant(&k->found, step_variant(k, o));
    cite_committed(k, index);
    cite_copy(k, o->node, index, e->record);
}
