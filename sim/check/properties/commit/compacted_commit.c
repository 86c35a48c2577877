/* compacted_commit.c - finds the entries that a snapshot covers, and adds them to the chain. */
#include "compacted_commit.h"

#include <assert.h>

#include "check/rules/evidence/provenance.h"
#include "check/rules/shadow_members.h"
#include "inferred_commit.h"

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
    if (o->is_first_of_incarnation) return unseen_may_have_stood(k, o->node, seen->term + 1);
    return is_leader &&
           (!shadow_holds(&n->memory, seen->index) || shadow_at(&n->memory, seen->index) != record);
}

/* True if the entries that views have shown on the way to `record` are those that the node's snapshot
 * covers. If nodes defer their status, a leader that nobody has seen may have replaced them, unless
 * the last one is of the snapshot's term, or a sole voter holds it. A membership change among
 * several unseen entries could be at any index, which matters only if it changes the voters. */
static bool is_path_certain(const struct checks *k, const struct observation *o, tree_id record) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    record = find_last_seen(k, record);
    const struct tree_record *seen = record_of(k, record);
    const struct node_members reported = cluster_members(o->cluster, o->node);
    const struct node_snapshot *snapshot = &o->after->snapshot;
    bool is_committed = seen->index <= k->chain.last;
    bool is_alone =
        shadow_is_sole_voter(&seen->members, o->node) &&
        (is_committed || (shadow_holds(log, seen->index) && shadow_at(log, seen->index) == record));
    bool has_one_unseen = seen->index + 1 == snapshot->index && o->after->last == snapshot->index;
    bool has_change = seen->index < snapshot->index && reported.voters != 0 &&
                      !same_members(&reported, &seen->members);
    if (has_change && !has_one_unseen && !(is_alone && shadow_is_sole_voter(&reported, o->node)))
        return false;
    return seen->term == snapshot->term || is_alone || (is_committed && has_one_unseen);
}

/* A later configuration in the log hides that of a snapshot which ends with an unseen entry. */
static bool hides_members(const struct checks *k, const struct observation *o, tree_id record) {
    return find_last_seen(k, record) != record &&
           o->cluster->processes[o->node].members_index > o->after->snapshot.index;
}

/* Returns the snapshot's last entry if the node's log has held it after `first`, or else 0. The tree may
 * have a second entry with that index and term, which a leader has lost before it resumed its term. */
static tree_id find_in_own_log(const struct checks *k, const struct observation *o, tree_id first) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    if (!shadow_holds(log, k->chain.last) || shadow_at(log, k->chain.last) != first) return 0;
    tree_id record = shadow_holds(log, snapshot->index) ? shadow_at(log, snapshot->index) : 0;
    return record != 0 && record_of(k, record)->term == snapshot->term ? record : 0;
}

/* True if such a second entry could be meant instead of one on the way to `record`. */
static bool is_ambiguous(const struct checks *k, tree_id record) {
    for (; record_of(k, record)->index > k->chain.last; record = record_of(k, record)->parent)
        if (tree_has_rival(&k->tree, record)) return true;
    return false;
}

/* Returns the record of the snapshot's last entry, or 0 if the rules cannot follow it. */
static tree_id find_last_entry(struct checks *k, const struct observation *o, bool is_leader) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    if (snapshot->index - k->chain.last > NODE_LOG_MAX) {
        findings_lose_track(&k->found,
                            "a snapshot of more unseen entries than the checks can hold");
        return 0;
    }
    bool is_deferred =
        unseen_spans_events(k, o->node) || unseen_may_have_deferred_commit(k, o, k->chain.last);
    struct node_members members = cluster_members(o->cluster, o->node);
    tree_id first = chain_at(&k->chain, k->chain.last)->record;
    tree_id record = find_in_own_log(k, o, first);
    bool is_guess = record == 0;
    if (is_guess) record = tree_reach(&k->tree, first, snapshot->index, snapshot->term, &members);
    if (record == 0) {
        findings_reach_limit(&k->found, "the entry tree is full");
        return 0;
    }
    if (is_guess && is_ambiguous(k, record)) {
        findings_lose_track(&k->found, "a snapshot of one of two entries of an index and term");
        return 0;
    }
    bool is_certain = is_deferred ? is_path_certain(k, o, record)
                                  : !may_have_replaced_unseen(k, o, record, is_leader);
    if (is_certain && !hides_members(k, o, record)) return record;
    findings_lose_track(&k->found, "a snapshot of a term or a change that no status has shown");
    return 0;
}

static void extend_chain(struct checks *k, tree_id last, uint64_t term, struct origin origin) {
    struct log_shadow path = {.base = k->chain.last,
                              .base_record = chain_at(&k->chain, k->chain.last)->record,
                              .last = record_of(k, last)->index};
    for (uint64_t i = path.last; i > path.base; i--, last = record_of(k, last)->parent)
        path.records[i % NODE_LOG_MAX] = last;
    chain_extend(&k->chain, &path, path.last, term, origin);
}

/* A follower may conclude by itself that an entry is committed, and compact it in the same event. */
static bool is_safe_to_commit(struct checks *k, const struct node_snapshot *snapshot) {
    FOR_EACH_NODE (id, cluster_ids(k->cluster)) {
        const struct log_shadow *log = &k->nodes[id].memory;
        if (shadow_holds(log, snapshot->index) &&
            record_of(k, shadow_at(log, snapshot->index))->term == snapshot->term)
            return inferred_commit_is_possible(k, (struct inferred_commit){id, snapshot->index, 0});
    }
    return false;
}

/* Returns false if no node can have committed what the snapshot of this follower covers. */
static bool find_commit_term(struct checks *k, const struct observation *o, uint64_t *term) {
    *term = 0;
    if (is_exempt(k, EXEMPTION_FIRST_ENTRIES, MESSAGE_SNAPSHOT_UNCOMMITTED,
                  unseen_is_creation(k, o)))
        return true;
    if (is_exempt(k, EXEMPTION_UNSEEN_COMMIT, MESSAGE_SNAPSHOT_UNCOMMITTED,
                  unseen_may_have_committed(k, o, o->after->snapshot.index, term)))
        return true;
    *term = o->after->term;
    return is_safe_to_commit(k, &o->after->snapshot);
}

/* A leader may have stepped down in the event in which it has committed. If a commit may be hidden,
 * it may also have learned of this one from its successor. */
void compacted_commit_follow(struct checks *k, struct observation *o) {
    const uint64_t index = o->after->snapshot.index;
    assert(index > k->chain.last);
    bool may_have_left = o->after->role != NODE_LEADER && !unseen_spans_events(k, o->node) &&
                         !unseen_may_hide_commit(k, o, index);
    const struct node_view *committer = may_have_left ? o->before : o->after;
    bool is_leader = committer->role == NODE_LEADER;
    uint64_t term = committer->term;
    if (!is_leader && !find_commit_term(k, o, &term)) return;
    tree_id last = find_last_entry(k, o, is_leader);
    if (last == 0) return;
    extend_chain(k, last, term, is_leader ? origin_now(k, o) : origin_of_leader(k, term));
    o->has_compacted_commit = !unseen_is_creation(k, o);
}
