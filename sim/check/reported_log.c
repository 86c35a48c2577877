/* reported_log.c - finds the changes of a reported log. */
#include "reported_log.h"

#include "check_log.h"
#include "log_report.h"
#include "provenance.h"
#include "shadow_members.h"

/* Returns the last entry on the way to `record` that is committed, or that a view has shown. */
static tree_id find_last_seen(const struct checks *k, tree_id record) {
    while (record_of(k, record)->index > k->chain.last &&
           record_of(k, record)->body == TREE_UNKNOWN)
        record = record_of(k, record)->parent;
    return record;
}

/* A node that starts may have lost uncommitted entries, and have replaced them as the leader of a later
 * term, in an event that a crash has cut short. A leader may have replaced them in this event, if its
 * log lacked them before. Entries of the snapshot's own term are not in doubt. */
static bool may_have_replaced_unseen(const struct checks *k, const struct observation *o,
                                     tree_id record, bool is_leader) {
    const struct node_shadow *n = &k->nodes[o->node];
    record = find_last_seen(k, record);
    const struct tree_record *seen = record_of(k, record);
    if (seen->index <= k->chain.last || seen->term >= o->after->snapshot.term) return false;
    if (o->is_first_of_incarnation) return seen->term < n->votes.stood_term;
    return is_leader &&
           (!shadow_holds(&n->memory, seen->index) || shadow_at(&n->memory, seen->index) != record);
}

/* True if the entries that views have shown on the way to `record` are those that the node's snapshot
 * covers. If nodes defer their status, a leader that nobody has seen may have replaced them, unless
 * the last one is of the snapshot's term, or is in the log of a sole voter. A membership change
 * among the unseen entries could be at any index. */
static bool is_path_certain(const struct checks *k, const struct observation *o, tree_id record) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    record = find_last_seen(k, record);
    const struct tree_record *seen = record_of(k, record);
    const struct node_members reported = cluster_members(o->cluster, o->node);
    bool has_unseen = seen->index < o->after->snapshot.index;
    if (has_unseen && reported.voters != 0 && !same_members(&reported, &seen->members))
        return false;
    if (seen->term == o->after->snapshot.term) return true;
    const struct node_members *members = shadow_acting(k, o->node);
    return members->voters == node_bit(o->node) && members->outgoing == 0 &&
           shadow_holds(log, seen->index) && shadow_at(log, seen->index) == record;
}

/* A node may commit and compact in one event, so that its snapshot covers entries which the chain
 * lacks, and which may never have been in its view. */
static void commit_compacted(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    bool has_led = o->after->role != NODE_LEADER && sees(k, SEES_EVERY_EVENT);
    const struct node_view *leader = has_led ? o->before : o->after;
    struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t term = leader->term, from = k->chain.last;
    if (leader->role != NODE_LEADER && !leaders_may_have_committed(k, o, snapshot->index, &term))
        return;
    if (snapshot->index - from > NODE_LOG_MAX) {
        findings_reach_limit(&k->found,
                             "a snapshot of more unseen entries than the checks can hold");
        return;
    }
    struct node_members members = cluster_members(o->cluster, o->node);
    tree_id first = chain_at(&k->chain, from)->record;
    tree_id record = tree_reach(&k->tree, first, snapshot->index, snapshot->term, &members);
    if (record == 0) {
        findings_reach_limit(&k->found, "the entry tree is full");
        return;
    }
    bool is_certain = sees(k, SEES_EVERY_EVENT)
                          ? !may_have_replaced_unseen(k, o, record, leader->role == NODE_LEADER)
                          : is_path_certain(k, o, record);
    if (!is_certain) {
        findings_reach_limit(&k->found,
                             "a snapshot of a term or a change that no status has shown");
        return;
    }
    *log = (struct log_shadow){.base = from, .last = snapshot->index, .base_record = first};
    for (uint64_t i = log->last; i > from; i--, record = record_of(k, record)->parent)
        log->records[i % NODE_LOG_MAX] = record;
    chain_extend(&k->chain, log, log->last, term,
                 leader->role == NODE_LEADER ? origin_now(k, o) : origin_of_leader(k, term));
}

/* Entries that stay behind a snapshot of another log get new records, which shows the mismatch. */
static void follow_base(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    struct log_shadow *log = &k->nodes[o->node].memory;
    if (snapshot->index > k->chain.last) commit_compacted(k, o);
    if (snapshot->index != 0 && snapshot->index < k->tree.base)
        findings_reach_limit(&k->found, "a snapshot that is older than the entry tree");
    if (k->found.undecided != NULL) return;
    tree_id record = snapshot->index == 0 ? TREE_ROOT
                     : snapshot->index <= k->chain.last
                         ? chain_at(&k->chain, snapshot->index)->record
                         : 0;
    if (record == 0 || record_of(k, record)->term != snapshot->term) {
        log_report_wrong_snapshot(k, o);
        k->found.undecided = "a snapshot of what was never committed";
        return;
    }
    if (!shadow_holds(log, snapshot->index) || shadow_at(log, snapshot->index) != record)
        log->last = snapshot->index;
    log->base = snapshot->index;
    log->base_record = record;
}

void reported_log_step(struct checks *k, struct observation *o) {
    const struct node_view *after = o->after;
    struct log_shadow *log = &k->nodes[o->node].memory;
    if (after->snapshot.index != log->base) follow_base(k, o);
    if (k->found.undecided != NULL) return;
    uint64_t same = log->last < after->last ? log->last : after->last;
    if (o->changed_from != 0 && o->changed_from <= same)
        same = o->changed_from > log->base ? o->changed_from - 1 : log->base;
    for (; same > log->base; same--) {
        struct node_entry entry = observed_entry(o, same);
        if (tree_is_entry(&k->tree, shadow_at(log, same), &entry)) break;
    }
    o->changed_from = same < log->last || same < after->last ? same + 1 : 0;
    if (observed_same_leader(o)) check_log_append_only(k, o);
    if (o->changed_from != 0) check_log_append(k, o);
    provenance_follow_log(k, o);
}
