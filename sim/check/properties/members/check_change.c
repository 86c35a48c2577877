/* check_change.c - configuration (D 4.1): a membership change is appended only when that is safe,
 * and no election ignores two of them. */
#include "check/rules/rules.h"

#include "check/properties/commit/inferred_commit.h"
#include "config_report.h"

/* ---- quorums that overlap ---- */

/* The least number of common members in a quorum of `set`. A commit quorum may be declared smaller than
 * a majority, but commit-quorum and committed-durability then check how it is used during a change. */
static uint32_t least_common(const struct cluster *c, node_set set, node_set common) {
    uint32_t size = cluster_quorum_size(c, QUORUM_ELECTION, set);
    uint32_t commit_size = cluster_quorum_size(c, QUORUM_COMMIT, set);
    uint32_t others = node_set_count(set & ~common);
    if (commit_size < size && commit_size > node_set_count(set) / 2) size = commit_size;
    return size > others ? size - others : 0;
}

static bool halves_meet(const struct cluster *c, node_set a, node_set b) {
    node_set common = a & b;
    return least_common(c, a, common) + least_common(c, b, common) > node_set_count(common);
}

/* A quorum of a joint configuration holds a quorum of each of its halves (D 4.3), so two
 * configurations meet if a half of one meets a half of the other. In Raft these are the half that
 * both configurations share, or two that differ by one voter. A configuration without voters has no
 * quorum. */
static bool quorums_meet(const struct cluster *c, const struct node_members *a,
                         const struct node_members *b) {
    if (a->voters == 0 || b->voters == 0) return true;
    const node_set of_a[] = {a->voters, a->outgoing}, of_b[] = {b->voters, b->outgoing};
    for (uint32_t i = 0; i < 2; i++)
        for (uint32_t j = 0; j < 2; j++)
            if (of_a[i] != 0 && of_b[j] != 0 && halves_meet(c, of_a[i], of_b[j])) return true;
    return false;
}

/* ---- one change at a time ---- */

static bool is_committed(const struct checks *k, const struct log_shadow *log, uint64_t index) {
    return index <= k->chain.last && chain_is_held(&k->chain, log, index);
}

static bool changes_voters(const struct checks *k, const struct log_shadow *log, uint64_t index) {
    const struct node_members *now = &record_of(k, shadow_at(log, index))->members;
    const struct node_members *before = &record_of(k, shadow_at(log, index - 1))->members;
    return now->voters != before->voters || now->outgoing != before->outgoing;
}

/* Returns the last configuration up to the one at `past` that may have changed the voters. */
static uint64_t last_change_of_voters(const struct checks *k, const struct log_shadow *log,
                                      uint64_t past) {
    while (past > log->base && !changes_voters(k, log, past))
        past = record_of(k, shadow_at(log, past - 1))->members_index;
    return past;
}

/* The leader that has appended the entry shows what it knew, even if another one defers its status.
 * One that has recovered the entry from its disk has forgotten that. */
static bool may_be_committed(struct checks *k, const struct observation *o, uint64_t pending,
                             uint64_t index) {
    uint64_t term = record_of(k, shadow_at(&k->nodes[o->node].memory, index))->term;
    bool is_own =
        o->after->role == NODE_LEADER && term == o->after->term && !o->is_first_of_incarnation;
    if (pending <= k->chain.last ||
        (is_own && sees(k, SEES_COMMIT) && unseen_may_have_deferred_commit(k, o, pending)))
        return false;
    if (is_exempt(k, EXEMPTION_FIRST_ENTRIES, MESSAGE_CONCURRENT_CHANGE, unseen_is_creation(k, o)))
        return true;
    return (!sees(k, SEES_COMMIT) ||
            is_exempt(k, EXEMPTION_UNSEEN_COMMIT, MESSAGE_CONCURRENT_CHANGE,
                      unseen_may_have_committed(k, o, pending, &term))) &&
           inferred_commit_is_possible(k, (struct inferred_commit){o->node, pending, index});
}

/* Once the joint configuration of A and B is committed, every leader needs a quorum of B, until the next joint one
 * is committed. So that of B and C need not wait for the commit of B alone. */
static bool chains_joint_changes(const struct checks *k, const struct observation *o,
                                 uint64_t index, uint64_t pending) {
    const struct node_shadow *n = &k->nodes[o->node];
    if (sees(k, SEES_SERIAL_CHANGES) || shadow_acts_on_apply(n) || pending <= n->memory.base)
        return false;
    const struct node_members *first = &record_of(k, shadow_at(&n->memory, pending - 1))->members;
    const struct node_members *between = &record_of(k, shadow_at(&n->memory, pending))->members;
    const struct node_members *next = &record_of(k, shadow_at(&n->memory, index))->members;
    return first->outgoing != 0 && between->outgoing == 0 && first->voters == between->voters &&
           next->outgoing == between->voters;
}

/* "A leader must not append a configuration before the last one is committed" (D 4.1). A follower
 * copies the new one at `index` from a log whose leader had committed the one at `past`. */
static void check_one_at_a_time(struct checks *k, const struct observation *o, uint64_t index,
                                uint64_t past) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    count_case(k, CASE_CHANGE);
    if (is_committed(k, log, past)) return;
    uint64_t pending = last_change_of_voters(k, log, past);
    if (is_exempt(k, EXEMPTION_LEARNER_CHANGE, MESSAGE_CONCURRENT_CHANGE,
                  !changes_voters(k, log, index) || is_committed(k, log, pending)))
        return;
    if (is_exempt(k, EXEMPTION_SAFE_EARLY_CHANGE, MESSAGE_CONCURRENT_CHANGE,
                  chains_joint_changes(k, o, index, pending)))
        return;
    if (!may_be_committed(k, o, pending, index)) config_report_concurrent(k, o, index, pending);
}

/* True if the leader has committed an entry of its term before `index`, or may have. */
static bool has_committed_in_term(struct checks *k, const struct observation *o, uint64_t index) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t first = o->after->commit;
    if (record_of(k, shadow_at(log, first))->term == o->after->term) return true;
    if (sees(k, SEES_COMMIT)) return false;
    while (record_of(k, shadow_at(log, first))->term != o->after->term && first < index) first++;
    return first < index &&
           inferred_commit_is_possible(k, (struct inferred_commit){o->node, first, index});
}

/* A leader changes the voters directly only once it has committed an entry of its own term: another
 * leader may have begun a change from the same configuration, so that the quorums of the two need not
 * meet (Ongaro's correction of D 4.1, 2015). */
static void check_right_to_change(struct checks *k, const struct observation *o, uint64_t index) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    const struct tree_record *now = record_of(k, shadow_at(log, index));
    const struct node_members *before = &record_of(k, shadow_at(log, index - 1))->members;
    if (view->role != NODE_LEADER || now->term != view->term || o->is_first_of_incarnation) return;
    if (now->members.voters == before->voters || !shadow_holds(log, view->commit)) return;
    count_case(k, CASE_CHANGE_OF_VOTERS);
    if (has_committed_in_term(k, o, index)) return;
    bool is_safe = now->members.outgoing != 0 || before->outgoing != 0 ||
                   shadow_acts_on_apply(&k->nodes[o->node]) || before->voters == node_bit(o->node);
    if (!is_exempt(k, EXEMPTION_SAFE_EARLY_CHANGE, MESSAGE_EARLY_CHANGE, is_safe))
        config_report_early(k, o, index);
}

static void check_overlap(struct checks *k, const struct observation *o, uint64_t index,
                          uint64_t past) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    if (quorums_meet(o->cluster, &record_of(k, shadow_at(log, index - 1))->members,
                     &record_of(k, shadow_at(log, index))->members))
        return;
    /* Any other entry was checked before it was committed. */
    if (is_exempt(k, EXEMPTION_FIRST_ENTRIES, MESSAGE_DISJOINT_QUORUMS,
                  !sees(k, SEES_EVERY_STEP) && is_committed(k, log, index)))
        return;
    config_report_disjoint(k, o, index, past);
}

static void forget_peers(struct checks *k, struct node_shadow *n,
                         const struct node_members *members) {
    FOR_EACH_NODE (peer, cluster_ids(k->cluster) & ~node_members_all(members))
        if (is_exempt(k, EXEMPTION_READDED_PEER, MESSAGE_MATCH_DECREASED, n->match[peer] != 0))
            n->match[peer] = 0;
}

/* The new entries that hold configurations are visited from the last one back. A snapshot may already
 * cover the one that has removed a peer. */
void check_change_step(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct log_shadow *log = &n->memory;
    uint64_t index = record_of(k, shadow_at(log, log->last))->members_index;
    if (index <= log->base) forget_peers(k, n, shadow_members(k, o->node, log));
    while (o->changed_from != 0 && index >= o->changed_from) {
        uint64_t past = record_of(k, shadow_at(log, index - 1))->members_index;
        check_one_at_a_time(k, o, index, past);
        check_overlap(k, o, index, past);
        check_right_to_change(k, o, index);
        forget_peers(k, n, &record_of(k, shadow_at(log, index))->members);
        index = past;
    }
}

/* ---- elections by an applied configuration ---- */

/* Such a node has not applied the later configurations of its log, but others may have. One change is
 * harmless, because consecutive quorums overlap. After two, its quorum can miss that of the leader.
 * If the log has its configuration more than once, the last occurrence counts. */
void check_change_election(struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    if (!shadow_acts_on_apply(n)) return;
    const struct log_shadow *log = &n->memory;
    uint64_t index = record_of(k, shadow_at(log, log->last))->members_index;
    while (index > log->base && index > shadow_config_index(n)) {
        const struct node_members *later = &record_of(k, shadow_at(log, index))->members;
        count_case(k, CASE_UNAPPLIED_CHANGE);
        if (same_members(shadow_acting(k, o->node), later)) return;
        if (!quorums_meet(o->cluster, shadow_acting(k, o->node), later)) {
            config_report_election(k, o, index);
            return;
        }
        index = record_of(k, shadow_at(log, index - 1))->members_index;
    }
}
