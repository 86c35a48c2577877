/* commit_report.c - builds the findings of commit-quorum and of commit indexes, with their evidence. */
#include "commit_report.h"

#include "base/common/clue.h"
#include "check/rules/evidence/consequence.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/shadow_members.h"

typedef unsigned long long ull; /* For printf. */

static bool has_cited_fault(const struct violation *v, node_id id) {
    for (const struct evidence *e = v->evidence; e < v->evidence + v->evidence_count; e++)
        if (e->is_fault && e->node == id) return true;
    return false;
}

/* The first commit after a restart may come from what the node has recovered, unless it has won an
 * election since. */
static void cite_restart(struct checks *k, const struct observation *o) {
    const bool is_first = k->nodes[o->node].provenance.committed.node == 0;
    if (k->found.latest == nullptr || has_cited_fault(k->found.latest, o->node)) return;
    if (o->is_first_of_incarnation || (is_first && o->after->role != NODE_LEADER))
        history_cite_restart(k, o->node, 0);
}

static void cite_commit(struct checks *k, const struct observation *o) {
    cite_restart(k, o);
    if (!sees(k, SEES_COMMIT)) {
        cite_origin(
            k, origin_now(k, o),
            "treated entry %llu as committed; its commit index is unknown, and inferred from that",
            (ull)cluster_own_index(k->cluster, o->after->commit));
        return;
    }
    if (o->is_first_of_incarnation) {
        check_cite(&k->found, k->found.step, o->node,
                   "n%u has commit index %llu in its first status after the start", o->node,
                   (ull)cluster_own_index(k->cluster, o->after->commit));
        return;
    }
    if (o->before->commit == o->after->commit) {
        cite_origin(k, k->nodes[o->node].provenance.committed, "advanced its commit index to %llu",
                    (ull)cluster_own_index(k->cluster, o->after->commit));
        return;
    }
    cite_origin(k, origin_now(k, o), "advanced its commit index from %llu to %llu",
                (ull)cluster_own_index(k->cluster, o->before->commit),
                (ull)cluster_own_index(k->cluster, o->after->commit));
}

/* The node that is blamed for a commit. A follower may be the first to show what its leader has
 * decided. */
struct committer {
    node_id id, follower; /* `follower` is that node, or 0. */
    uint64_t term;
};

static struct committer find_committer(const struct checks *k, const struct observation *o,
                                       tree_id record) {
    const uint64_t own_term = observed_commit_term(o);
    bool has_led = o->after->role == NODE_LEADER || leaders_has(k, own_term, o->node);
    if (sees(k, SEES_COMMIT) && has_led && record_of(k, record)->term <= own_term)
        return (struct committer){o->node, 0, own_term};
    for (uint64_t term = o->after->term; term > 0 && term >= record_of(k, record)->term; term--) {
        const struct leader_record *l = leader_of(k, term);
        if (l != nullptr)
            return (struct committer){l->leader, l->leader != o->node ? o->node : 0, term};
    }
    return (struct committer){o->node, 0, o->after->term};
}

void commit_report_old_term(struct checks *k, const struct observation *o, tree_id record) {
    const struct tree_record *r = record_of(k, record);
    struct committer by = find_committer(k, o, record);
    check_fail(&k->found, MESSAGE_OLD_TERM_ENTRY, .node = by.id, .term = by.term,
               .other = by.follower, .index = r->index, .entry_term = r->term);
    check_clue(&k->found, CLUE_OWN_COMMIT, by.follower == 0 && observed_same_leader(o));
    cite_created(k, record);
    history_cite_victory(k, by.id, by.term);
    cite_commit(k, o);
    consequence_of_commit(k, record, o->before->commit);
}

/* A packet from before the entry was created cannot have acknowledged it. */
static void cite_last_packet(struct checks *k, node_id leader, node_id peer, tree_id record) {
    const struct history_packet *p = history_packet(k, leader, peer);
    if (p == nullptr || p->sent_step == 0) return;
    const struct tree_record *r = record_of(k, record);
    bool is_creation = r->origin.role == NODE_LEADER && r->origin.term == r->term;
    bool is_earlier = is_creation && p->sent_step < r->origin.delivery_step;
    check_cite(&k->found, p->step, leader,
               "n%u received its last packet from n%u, which was sent in step %llu%s", leader, peer,
               (ull)p->sent_step, is_earlier ? ", before the entry existed" : "");
}

/* A node that is still syncing the entry is a bystander, unless the leader has heard from it since it got
 * that entry. With tasks, a status may show an entry later than a packet does. */
static bool may_have_acknowledged_entry(const struct checks *k, node_id leader, node_id id,
                                        tree_id record) {
    const struct tree_record *r = record_of(k, record);
    const struct node_shadow *n = &k->nodes[id];
    if (id == leader || !k->has_history || !sees(k, SEES_DIRECT_REPLIES)) return true;
    uint64_t since = r->origin.role == NODE_LEADER ? r->origin.delivery_step : 0;
    if (sees(k, SEES_WHOLE_EVENTS) && provenance_loss(k, id, r->index, record) == nullptr) {
        const bool is_shown = chain_record_in(&k->chain, &n->memory, r->index) == record;
        since = is_shown ? n->provenance.appended[r->index % NODE_LOG_MAX].delivery_step
                         : n->history.input.step;
    }
    return k->cluster->stamps.newest_step[leader][id] >= since;
}

/* Returns the first kind of missing copies that, with the earlier kinds, would complete the quorum. */
static enum variant_id classify_copies(const struct checks *k, node_id leader, uint64_t index,
                                       tree_id record, const struct node_members *members,
                                       node_set durable) {
    node_set missing = members_voting(members) & ~durable;
    for (enum variant_id kind = VARIANT_COPIES_CRASHED; kind < VARIANT_COPIES_ABSENT; kind++) {
        FOR_EACH_NODE (id, missing)
            if (missing_copy_variant(k, id, index, record) == kind &&
                (kind != VARIANT_COPIES_UNSYNCED ||
                 may_have_acknowledged_entry(k, leader, id, record)))
                durable |= node_bit(id);
        if (cluster_is_quorum(k->cluster, QUORUM_COMMIT, members, durable)) return kind;
    }
    return VARIANT_COPIES_ABSENT;
}

/* The copy of a learner explains the commit only if it would complete the quorum. Any other node may have
 * been a voter until this very commit. */
static void cite_non_voter(struct checks *k, node_id id, uint64_t index, tree_id record,
                           const struct node_members *members, node_set durable) {
    if (id == 0 || node_set_has(members_voting(members), id)) return;
    const bool is_learner = node_set_has(members->learners, id);
    check_clue(&k->found, CLUE_NON_VOTER,
               is_learner && members->outgoing == 0 &&
                   chain_record_in(&k->chain, &k->nodes[id].memory, index) == record &&
                   shadow_is_majority_with_others(members, durable | node_bit(id)));
    check_cite(&k->found, 0, id,
               "n%u, whose packet has led to the commit, is %s of that configuration", id,
               is_learner ? "a learner" : "no member");
}

/* The facts do not tell whether the leader has miscounted, or a follower has replied too early. So the
 * message says whose packet led to the commit, and what that node has. */
void commit_report_too_few_copies(struct checks *k, const struct observation *o, uint64_t index,
                                  const struct node_members *members, node_set durable) {
    tree_id record = shadow_at(&k->nodes[o->node].memory, index);
    struct minority lacking = shadow_minority(members, durable);
    node_set voters = members_voting(members), missing = voters & ~durable;
    struct committer by = find_committer(k, o, record);
    node_id source =
        by.follower == 0 && o->before->commit != o->after->commit ? origin_now(k, o).source : 0;
    check_fail(&k->found, MESSAGE_TOO_FEW_COPIES, .node = by.id, .term = by.term,
               .other = by.follower, .index = index, .entry = record_text(k, record).text,
               .peer = source, .count = lacking.count, .size = lacking.size, .group = lacking.kind,
               .reason = missing_copies_text(k, missing, index, record).text);
    const enum variant_id variant = classify_copies(k, by.id, index, record, members, durable);
    check_variant(&k->found, variant);
    cite_created(k, record);
    cite_commit(k, o);
    check_cite(&k->found, 0, 0, "entry %llu is durable on %s of %s",
               (ull)cluster_own_index(k->cluster, index), nodes_text(voters & durable).text,
               members_text(members).text);
    cite_non_voter(k, source, index, record, members, durable);
    if (variant != VARIANT_COPIES_UNSYNCED) history_cite_reelection(k, by.id, by.term);
    if (node_set_has(missing, source)) cite_missing_copy(k, source, index, record);
    FOR_EACH_NODE (id, missing)
        if (id != source) cite_missing_copy(k, id, index, record);
    FOR_EACH_NODE (id, missing & ~node_bit(by.id))
        if (id != source && (variant == VARIANT_COPIES_ABSENT ||
                             missing_copy_variant(k, id, index, record) == variant))
            cite_last_packet(k, by.id, id, record);
    consequence_of_commit(k, record,
                          o->before->commit < k->chain.last ? o->before->commit : k->chain.last);
}

/* No view shows an entry that the leader has appended in the same event. */
void commit_report_applied(struct checks *k, const struct observation *o, node_set durable) {
    const struct held_status *held = &o->cluster->processes[o->node].held;
    const struct node_members *members = shadow_acting(k, o->node);
    const uint64_t index = o->fact->u.applied.index;
    const struct node_entry *entry = &o->fact->u.applied.entry;
    tree_id record = chain_record_in(&k->chain, &k->nodes[o->node].memory, index);
    if (record != 0 && record_of(k, record)->command != entry->command) record = 0;
    const struct minority lacking = shadow_minority(members, durable);
    const node_set voters = members_voting(members), missing = voters & ~durable;
    char reason[EVIDENCE_TEXT_SIZE];
    struct text t = text_begin(reason, sizeof reason);
    text_add(&t, "n%u has applied it, although %s would restart without it", o->node,
             nodes_text(missing).text);
    check_fail(&k->found, MESSAGE_TOO_FEW_COPIES, .node = o->node,
               .term = held->is_known ? held->term : o->after->term, .index = index,
               .entry = entry_text(k, entry).text, .peer = origin_now(k, o).source,
               .count = lacking.count, .size = lacking.size, .group = lacking.kind,
               .reason = reason);
    if (record != 0)
        check_variant(&k->found, classify_copies(k, o->node, index, record, members, durable));
    else if (cluster_is_quorum(o->cluster, QUORUM_COMMIT, members, durable | node_bit(o->node)))
        check_variant(&k->found, VARIANT_COPIES_UNSYNCED);
    else check_variant(&k->found, VARIANT_COPIES_ABSENT);
    cite_created(k, record);
    cite_origin(k, origin_now(k, o), "applied entry %llu",
                (ull)cluster_own_index(k->cluster, index));
    check_cite(&k->found, 0, 0, "entry %llu is durable on %s of %s",
               (ull)cluster_own_index(k->cluster, index), nodes_text(voters & durable).text,
               members_text(members).text);
    if (record != 0) consequence_of_commit(k, record, k->chain.last);
}

void commit_report_decrease(struct checks *k, const struct observation *o) {
    struct origin raised = k->nodes[o->node].provenance.committed;
    check_fail(&k->found, MESSAGE_COMMIT_DECREASED, .node = o->node, .previous = o->before->commit,
               .node_step = raised.step, .value = o->after->commit);
    check_variant(&k->found, step_variant(k, o));
    cite_origin(k, raised, "advanced its commit index to %llu",
                (ull)cluster_own_index(k->cluster, o->before->commit));
    cite_origin(k, origin_now(k, o), "lowered its commit index to %llu",
                (ull)cluster_own_index(k->cluster, o->after->commit));
}

void commit_report_ahead(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t index = o->after->commit;
    check_fail(&k->found, MESSAGE_COMMIT_AHEAD, .node = o->node, .index = index,
               .leader_commit = k->chain.last);
    cite_committed(k, index);
    const bool is_in_log = index > log->base && index <= log->last;
    if (is_in_log) cite_appended(k, o->node, index, shadow_at(log, index));
    cite_commit(k, o);
    if (is_in_log) consequence_of_commit(k, shadow_at(log, index), o->before->commit);
}

static enum variant_id classify_wrong_entry(const struct observation *o, uint64_t index,
                                            tree_id own, bool is_same_term) {
    if (own == 0) return VARIANT_WRONG_BEYOND_LOG;
    if (is_same_term) return VARIANT_WRONG_RIVALS;
    if (index <= o->before->commit) return VARIANT_WRONG_REWRITTEN;
    return o->after->role == NODE_LEADER ? VARIANT_WRONG_LEADER : VARIANT_WRONG_STALE;
}

/* The node's log differs from the chain at `index` or before, or ends before it. If its
 * entry has the term of the committed one, the node had no means to notice the conflict. */
void commit_report_wrong_entry(struct checks *k, const struct observation *o, uint64_t index) {
    const struct node_shadow *n = &k->nodes[o->node];
    uint64_t first = n->memory.base + 1;
    while (first < index && chain_is_held(&k->chain, &n->memory, first)) first++;
    const struct chain_entry *e = chain_at(&k->chain, first);
    tree_id own = chain_record_in(&k->chain, &n->memory, first);
    uint64_t term = record_of(k, e->record)->term;
    bool is_same_term = own != 0 && record_of(k, own)->term == term;
    check_fail(&k->found, MESSAGE_COMMIT_WRONG_ENTRY, .node = o->node, .index = index,
               .entry_term = is_same_term ? term : 0, .first = first,
               .entry = record_text(k, own).text, .other_entry = record_text(k, e->record).text,
               .other = e->committed.node, .other_step = e->committed.step);
    check_variant(&k->found, classify_wrong_entry(o, first, own, is_same_term));
    cite_copy(k, o->node, first, e->record);
    cite_created(k, e->record);
    cite_committed(k, first);
    cite_rival_entries(k, own, e->record);
    if (o->after->commit > o->before->commit) cite_commit(k, o);
    else
        cite_origin(k, n->provenance.committed, "advanced its commit index to %llu",
                    (ull)cluster_own_index(k->cluster, o->before->commit));
}
