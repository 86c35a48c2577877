/* check_config.c - configurations in logs, and the leaders that act on them. */
#include "rules.h"

#include "config_report.h"

/* The least number of common members in a majority of `set`. */
static uint32_t least_common(node_set set, node_set common) {
    uint32_t majority = node_set_count(set) / 2 + 1, others = node_set_count(set & ~common);
    return majority > others ? majority - others : 0;
}

/* Every majority of `a` has a member in common with every majority of `b`. */
static bool majorities_meet(node_set a, node_set b) {
    node_set common = a & b;
    return least_common(a, common) + least_common(b, common) > node_set_count(common);
}

/* A quorum of a joint configuration holds a majority of each of its halves (D 4.3), so two
 * configurations meet if a half of one meets a half of the other. In Raft these are the half that
 * both configurations share, or two that differ by one voter. A configuration without voters has no
 * quorum. */
static bool quorums_meet(const struct node_members *a, const struct node_members *b) {
    if (a->voters == 0 || b->voters == 0) return true;
    const node_set of_a[] = {a->voters, a->outgoing}, of_b[] = {b->voters, b->outgoing};
    for (uint32_t i = 0; i < 2; i++)
        for (uint32_t j = 0; j < 2; j++)
            if (of_a[i] != 0 && of_b[j] != 0 && majorities_meet(of_a[i], of_b[j])) return true;
    return false;
}

/* "A leader must not append a configuration before the last one is committed" (D 4.1). A follower
 * copies the new configuration from a log whose leader had committed the last one before. */
static bool is_committed(const struct checks *k, const struct log_shadow *log, uint64_t index) {
    return index <= k->chain.last && chain_is_held(&k->chain, log, index);
}

static bool changes_voters(const struct checks *k, const struct log_shadow *log, uint64_t index) {
    const struct node_members *now = &record_of(k, shadow_at(log, index))->members;
    const struct node_members *before = &record_of(k, shadow_at(log, index - 1))->members;
    return now->voters != before->voters || now->outgoing != before->outgoing;
}

/* A change of the learners alters no quorum, so it may overlap with any other change. Returns the last
 * configuration up to the one at `past` that may have changed the voters. */
static uint64_t last_change_of_voters(const struct checks *k, const struct log_shadow *log,
                                      uint64_t past) {
    while (past > log->base && !changes_voters(k, log, past))
        past = record_of(k, shadow_at(log, past - 1))->members_index;
    return past;
}

/* The node has appended the configuration at `index`; the one before it is at `past`. A hosted leader
 * may commit one and append the next in a single event, and crash before its view shows either. */
static void check_change(struct checks *k, const struct observation *o, uint64_t index,
                         uint64_t past) {
    node_id id = o->node;
    const struct log_shadow *log = &k->nodes[id].memory;
    const struct tree_record *now = record_of(k, shadow_at(log, index));
    const struct tree_record *before = record_of(k, shadow_at(log, index - 1));
    if (!changes_voters(k, log, index)) return;
    uint64_t pending = last_change_of_voters(k, log, past);
    /* If leaders defer their status, only the one that has appended the entry shows what it knew. */
    bool is_own = o->after->role == NODE_LEADER && now->term == o->after->term;
    bool may_be_committed =
        sees(k, SEES_EVERY_EVENT) ? pending <= o->cluster->reports.unreported_commit : !is_own;
    bool is_unseen = pending > k->chain.last && may_be_committed;
    if (!is_committed(k, log, pending) && !is_unseen) {
        config_report_concurrent(k, o, index, pending);
    }
    if (!quorums_meet(&before->members, &now->members)) {
        config_report_disjoint(k, o, index, past);
    }
}

/* A peer that is removed and added again is a new peer, of which the leader knows nothing yet: its
 * match may begin at 0 again. */
static void forget_peers(struct node_shadow *n, const struct node_members *members) {
    node_set all = node_members_all(members);
    for (node_id peer = 1; peer <= NODE_MAX; peer++)
        if (!node_set_has(all, peer)) n->match[peer] = 0;
}

/* A leader changes the voters directly only once it has committed an entry of its own term:
 * another leader may have begun a change from the same configuration, so that the quorums of the
 * two need not meet (Ongaro's correction of D 4.1, 2015). Joint configurations, those that
 * count once they are applied, and an only voter do not need this. */
static void check_right_to_change(struct checks *k, const struct observation *o, uint64_t index) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    if (view->role != NODE_LEADER || shadow_acts_on_apply(&k->nodes[o->node])) return;
    const struct node_members *now = &record_of(k, shadow_at(log, index))->members;
    const struct node_members *before = &record_of(k, shadow_at(log, index - 1))->members;
    if (now->outgoing != 0 || before->outgoing != 0 || now->voters == before->voters) return;
    if (before->voters == node_bit(o->node)) return;
    if (record_of(k, shadow_at(log, index))->term != view->term) return;
    if (!shadow_holds(log, view->commit)) return;
    if (record_of(k, shadow_at(log, view->commit))->term == view->term) return;
    config_report_early(k, o, index);
}

/* The entries from save_from on are new. Those that hold configurations are visited from the last one
 * back. */
static void check_changes(struct checks *k, const struct observation *o) {
    node_id id = o->node;
    uint64_t from = o->changed_from;
    struct node_shadow *n = &k->nodes[id];
    const struct log_shadow *log = &n->memory;
    uint64_t index = record_of(k, shadow_at(log, log->last))->members_index;
    while (index >= from) {
        uint64_t past = record_of(k, shadow_at(log, index - 1))->members_index;
        /* A cluster that reports may be born with configurations that no leader has appended. */
        if (sees(k, SEES_EVERY_STEP) || !is_committed(k, log, index)) {
            check_change(k, o, index, past);
            check_right_to_change(k, o, index);
        }
        forget_peers(n, &record_of(k, shadow_at(log, index))->members);
        index = past;
    }
}

/* "The leader steps down once it has committed the C_new log entry" (6). A non-voter may be elected
 * because its log is the best; it leads until an entry of its term is committed, since from then on
 * a voter can be elected. A node without a configuration never leads. */
static void check_outsider(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    if (view->role != NODE_LEADER) return;
    const struct node_members *members = shadow_acting(k, o->node);
    uint64_t acts_at = shadow_acts_at(&k->nodes[o->node]);
    uint64_t index = record_of(k, shadow_at(log, acts_at))->members_index;
    if (o->fact->type == FACT_STEP && o->step->effects->shut_down)
        return; /* That ends its leadership, too. */
    if (members_voting(members) >> o->node & 1) return;
    if (!shadow_holds(log, view->commit) || cluster_may_stall(o->cluster, o->node)) return;
    bool is_ready = record_of(k, shadow_at(log, view->commit))->term == view->term;
    if (members->voters != 0 && (view->commit < index || !is_ready)) return;
    config_report_outsider(k, o, index);
}

/* A follower whose library waits for its disk before it acts on a new configuration. */
static bool stores_members(const struct observation *o) {
    bool may_wait = (o->supports & NODE_STORES_MEMBERS) != 0;
    return may_wait && o->after->role == NODE_FOLLOWER;
}

/* True if the node has asked for a further step, in which it may hear of a write that is durable. */
static bool has_more_work(const struct observation *o) {
    bool is_step = o->fact != NULL && o->fact->type == FACT_STEP;
    return o->cluster->processes[o->node].has_more || (is_step && o->step->effects->has_more);
}

/* The last configuration of the part of its log that is durable; while it installs a snapshot,
 * that of the log before. */
static const struct node_members *shadow_stored(const struct checks *k, node_id id) {
    const struct log_shadow *log = &k->nodes[id].memory, *disk = &k->nodes[id].disk;
    if (log->last == log->base) return shadow_members_at(k, id, disk, disk->last);
    uint64_t index = log->last < disk->last ? log->last : disk->last;
    while (index > log->base && shadow_at(log, index) != shadow_at(disk, index)) index--;
    return shadow_members_at(k, id, log, index > log->base ? index : log->base);
}

/* Until its log has a configuration, a library may know the first one or none. Once it has known the
 * first one, it must keep it, unless it has lost its whole log: it may store it before index 1. */
static bool may_lack_members(struct checks *k, const struct observation *o,
                             const struct node_members *members) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct tree_record *r = record_of(k, shadow_at(&n->memory, shadow_acts_at(n)));
    if (r->members_index != 0) return false;
    if (n->memory.last == 0) n->has_known_voters = false;
    if (members->voters == 0) return !n->has_known_voters;
    n->has_known_voters = true;
    return same_members(members, &r->members);
}

void check_config_compare(struct checks *k, const struct observation *o) {
    if (k->found.undecided != NULL) return;
    struct node_members members = cluster_members(o->cluster, o->node);
    if (sees(k, SEES_REPORTS) && may_lack_members(k, o, &members)) return;
    if (same_members(&members, shadow_acting(k, o->node))) return;
    if (stores_members(o) && (!sees(k, SEES_DISK) || has_more_work(o))) return;
    if (stores_members(o) && same_members(&members, shadow_stored(k, o->node))) return;
    config_report_members(k, o, &members);
}

/* True if the configuration in force may have changed. Votes are counted by it, so it is also compared
 * when the node asks for votes, and when it has won. */
static bool is_comparison_due(const struct checks *k, const struct observation *o) {
    const struct node_effects *e = o->step->effects;
    if (!sees(k, SEES_EVERY_STEP) || o->changed_from != 0 || e->save_snapshot) return true;
    if (e->apply_to != 0 && shadow_acts_on_apply(&k->nodes[o->node])) return true;
    bool is_new = o->before->role != o->after->role || o->before->term != o->after->term;
    return is_new && o->after->role != NODE_FOLLOWER;
}

void check_config_step(struct checks *k, const struct observation *o) {
    if (o->changed_from != 0) check_changes(k, o);
    if (is_comparison_due(k, o)) check_config_compare(k, o);
    check_outsider(k, o);
}
