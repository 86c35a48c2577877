/* check_log.c - the shadow of the log in memory follows what each step declares. */
#include "rules.h"

#include <assert.h>

/* True if the paths to two records of one index and term are the same before that term. */
static bool part_within_term(const struct checks *k, tree_id one, tree_id other) {
    const struct tree_record *a = record_of(k, one), *b = record_of(k, other);
    for (uint64_t term = a->term; a->term == term && b->term == term;) {
        if (a->parent == b->parent) return true;
        if (a->index <= k->tree.base) break;
        a = record_of(k, a->parent);
        b = record_of(k, b->parent);
    }
    return false;
}

/* A leader that reports may lose entries of its term in a crash, lead that term again, and append
 * others in their place. That is harmless while no log has the lost ones. If they are still in flight,
 * they conflict with the leader's log when they arrive. */
static bool replaces_lost_entry(const struct checks *k, tree_id record, tree_id rival) {
    const struct tree_record *r = record_of(k, record);
    if (sees(k, SEES_DISK) || record == 0 || !part_within_term(k, record, rival)) return false;
    for (node_id id = 1; id <= k->node_count; id++) {
        tree_id held = chain_record_in(&k->chain, &k->nodes[id].memory, r->index);
        if (held != 0 && held != record && record_of(k, held)->term == r->term) return false;
    }
    return true;
}

/* Finds or makes the record of an entry that a log now has. "If two logs contain an entry with the
 * same index and term, then the logs are identical in all entries up through the given index"
 * (5.3, Log Matching). */
static tree_id add_record(struct checks *k, node_id id, tree_id parent,
                          const struct node_entry *entry) {
    tree_id rival = 0, used = k->tree.used, free_first = k->tree.free_first;
    uint64_t top = k->tree.top;
    tree_id record = parent == 0 ? 0 : tree_add(&k->tree, parent, entry, &rival);
    bool is_new = k->tree.used != used || k->tree.free_first != free_first;
    if (is_new && record_of(k, record)->index <= top)
        k->found.reach |=
            REACH_PARTS; /* A checkpoint names the records of other logs by their order. */
    if (rival != 0 && !replaces_lost_entry(k, record, rival))
        check_fail(&k->found, MESSAGE_LOGS_DIFFER, .node = id, .index = record_of(k, rival)->index,
                   .entry_term = entry->term);
    if (record == 0) k->found.undecided = "the entry tree is full";
    return record;
}

/* A leader keeps all entries above its snapshot that it had before the step. */
static void check_append_only(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t from = o->changed_from;
    if (after->last < before->last)
        check_fail(&k->found, MESSAGE_LOG_TRUNCATED, .node = o->node, .term = after->term,
                   .index = before->last, .last = after->last);
    if (from == 0 || from > before->last) return;
    for (uint64_t i = from; i <= before->last && i <= after->last; i++) {
        if (i <= after->snapshot.index || !shadow_holds(log, i)) continue;
        struct node_entry entry = observed_entry(o, i);
        if (tree_is_entry(&k->tree, shadow_at(log, i), &entry)) continue;
        check_fail(&k->found, MESSAGE_ENTRY_OVERWRITTEN, .node = o->node, .term = after->term,
                   .index = i);
    }
}

/* The image of a snapshot holds the configuration of the committed prefix that it replaces. */
static void check_image(struct checks *k, const struct observation *o, tree_id record) {
    struct node_image image;
    o->cluster->impl->image(observed_node(o), &image);
    if (same_members(&image.members, &record_of(k, record)->members)) return;
    check_fail(&k->found, MESSAGE_SNAPSHOT_MEMBERS, .node = o->node,
               .index = record_of(k, record)->index);
}

/* The chain has been applied up to the snapshot, and says the same term and state there. */
static bool is_of_chain(const struct checks *k, const struct node_snapshot *snapshot) {
    const struct chain_entry *e = chain_at(&k->chain, snapshot->index);
    return record_of(k, e->record)->term == snapshot->term && e->state == snapshot->state;
}

/* The log goes on from the new snapshot: either the snapshot has replaced the whole log, or the log
 * had the snapshot's last entry, so that the suffix that stays has the same past. */
static bool is_continued(const struct log_shadow *log, const struct node_snapshot *snapshot,
                         const struct node_effects *effects, tree_id record) {
    bool is_replaced = effects->apply_snapshot &&
                       (log->last <= snapshot->index || effects->save_from == snapshot->index + 1);
    return is_replaced ||
           (snapshot->index <= log->last && shadow_at(log, snapshot->index) == record);
}

/* A snapshot is a prefix of the committed chain that some node has applied. */
static void rebase_log(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    struct log_shadow *log = &k->nodes[o->node].memory;
    if (snapshot->index >= log->base && snapshot->index < k->tree.base) {
        k->found.undecided = "a snapshot that is older than the entry tree";
        return;
    }
    bool is_applied = snapshot->index <= k->chain.applied && snapshot->index >= log->base;
    tree_id record = is_applied ? chain_at(&k->chain, snapshot->index)->record : 0;
    if (!is_applied || !is_of_chain(k, snapshot))
        check_fail(&k->found, MESSAGE_SNAPSHOT_UNCOMMITTED, .node = o->node,
                   .index = snapshot->index, .entry_term = snapshot->term);
    else if (!is_continued(log, snapshot, o->step->effects, record))
        check_fail(&k->found, MESSAGE_SNAPSHOT_LOG_CONFLICT, .node = o->node,
                   .index = snapshot->index, .entry_term = snapshot->term);
    if (!is_applied) k->found.undecided = "a snapshot of what was never applied";
    else check_image(k, o, record);
    log->base = snapshot->index;
    log->base_record = record;
    if (log->last < log->base) log->last = log->base;
}

static void append_entries(struct checks *k, const struct observation *o) {
    struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t from = o->changed_from, last = o->after->last;
    assert(from > log->base && from <= log->last + 1); /* The contract of node.h. */
    tree_id parent = shadow_at(log, from - 1);
    for (uint64_t i = from; i <= last && k->found.undecided == NULL; i++) {
        struct node_entry entry = observed_entry(o, i);
        parent = add_record(k, o->node, parent, &entry);
        log->records[i % NODE_LOG_MAX] = parent;
    }
    log->last = last;
}

void check_log_declared(struct checks *k, const struct observation *o) {
    const struct node_effects *e = o->step->effects;
    const struct node_view *after = o->after;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    if (observed_same_leader(o)) check_append_only(k, o);
    if (e->save_snapshot) rebase_log(k, o);
    if (k->found.undecided != NULL) return;
    if (e->save_from != 0) append_entries(k, o);
    if (after->last == log->last && after->snapshot.index == log->base) return;
    check_fail(&k->found, MESSAGE_UNDECLARED_RANGE, .node = o->node,
               .first = after->snapshot.index + 1, .last = after->last,
               .declared_first = log->base + 1, .declared_last = log->last);
    k->found.undecided = "a log that is not what its node declared";
}

/* ---- logs that are reported, not declared ---- */

/* A node may commit and compact in one event, so that its snapshot covers entries which the chain
 * lacks, and which may never have been in its view. */
static void commit_compacted(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    const struct node_view *leader = o->after->role == NODE_LEADER ? o->after : o->before;
    struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t term = leader->term, from = k->chain.last;
    if (leader->role != NODE_LEADER && !leaders_may_have_committed(k, o, snapshot->index, &term))
        return;
    if (snapshot->index - from > NODE_LOG_MAX) {
        k->found.undecided = "a snapshot of more unseen entries than the checks can hold";
        return;
    }
    struct node_members members = observed_members(o);
    tree_id first = chain_at(&k->chain, from)->record;
    tree_id record = tree_reach(&k->tree, first, snapshot->index, snapshot->term, &members);
    if (record == 0) {
        k->found.undecided = "the entry tree is full";
        return;
    }
    *log = (struct log_shadow){.base = from, .last = snapshot->index, .base_record = first};
    for (uint64_t i = log->last; i > from; i--, record = record_of(k, record)->parent)
        log->records[i % NODE_LOG_MAX] = record;
    chain_extend(&k->chain, log, log->last, term);
}

/* Entries that stay behind a snapshot of another log get new records, which shows the mismatch. */
static void follow_base(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    struct log_shadow *log = &k->nodes[o->node].memory;
    if (snapshot->index > k->chain.last) commit_compacted(k, o);
    if (snapshot->index != 0 && snapshot->index < k->tree.base)
        k->found.undecided = "a snapshot that is older than the entry tree";
    if (k->found.undecided != NULL) return;
    tree_id record = snapshot->index == 0 ? TREE_ROOT
                     : snapshot->index <= k->chain.last
                         ? chain_at(&k->chain, snapshot->index)->record
                         : 0;
    if (record == 0 || record_of(k, record)->term != snapshot->term) {
        check_fail(&k->found, MESSAGE_SNAPSHOT_UNCOMMITTED, .node = o->node,
                   .index = snapshot->index, .entry_term = snapshot->term);
        k->found.undecided = "a snapshot of what was never committed";
        return;
    }
    if (!shadow_holds(log, snapshot->index) || shadow_at(log, snapshot->index) != record)
        log->last = snapshot->index;
    log->base = snapshot->index;
    log->base_record = record;
}

void check_log_reported(struct checks *k, struct observation *o) {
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
    if (observed_same_leader(o)) check_append_only(k, o);
    if (o->changed_from != 0) append_entries(k, o);
}

/* ---- starts and comparisons ---- */

void check_log_fill(struct checks *k, const struct observation *o) {
    const struct disk *d = &o->cluster->disks[o->node];
    struct node_shadow *n = &k->nodes[o->node];
    tree_id parent = TREE_ROOT;
    n->term = d->term;
    n->vote = d->vote;
    n->disk.last = d->entry_count;
    for (uint32_t i = 0; i < d->entry_count; i++) {
        parent = add_record(k, o->node, parent, &d->entries[i]);
        n->disk.records[(i + 1) % NODE_LOG_MAX] = parent;
    }
    /* The entry with the first configuration is committed, as that configuration is. */
    bool is_first = d->entry_count == 1 && d->entries[0].type == NODE_MEMBERS;
    if (is_first) chain_extend(&k->chain, &n->disk, 1, d->term);
}

void check_log_start(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    n->memory.base = n->disk.base;
    n->memory.base_record = n->disk.base_record;
    n->memory.last = n->disk.last;
    for (uint64_t i = n->disk.base + 1; i <= n->disk.last; i++)
        n->memory.records[i % NODE_LOG_MAX] = n->disk.records[i % NODE_LOG_MAX];
    const struct node_view *view = o->after;
    if (view->term < n->term || view->commit < n->disk.base)
        check_fail(&k->found, MESSAGE_START_BELOW_DISK, .node = o->node, .term = view->term,
                   .commit = view->commit, .disk_term = n->term, .snapshot = n->disk.base);
    if (view->commit > n->disk.base)
        check_fail(&k->found, MESSAGE_COMMIT_AT_START, .node = o->node, .index = view->commit,
                   .snapshot = n->disk.base);
    check_log_compare(k, o);
}

static bool is_shadow_of(const struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    uint64_t state = log->base == 0 ? 0 : chain_at(&k->chain, log->base)->state;
    if (view->snapshot.index != log->base || view->last != log->last) return false;
    if (view->last_term != record_of(k, shadow_at(log, log->last))->term) return false;
    if (view->snapshot.term != record_of(k, log->base_record)->term) return false;
    if (view->snapshot.state != state) return false;
    for (uint64_t i = log->base + 1; i <= log->last; i++) {
        struct node_entry entry = observed_entry(o, i);
        if (!tree_is_entry(&k->tree, shadow_at(log, i), &entry)) return false;
    }
    struct node_image image;
    o->cluster->impl->image(observed_node(o), &image);
    return same_members(&image.members, shadow_members_at(k, o->node, log, log->base));
}

void check_log_compare(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    if (is_shadow_of(k, o)) return;
    check_fail(&k->found, MESSAGE_UNDECLARED_CONTENT, .node = o->node, .first = log->base + 1,
               .last = log->last);
    k->found.undecided = "a log that is not what its node declared";
}
