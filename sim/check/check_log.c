/* check_log.c - the shadow of the log in memory follows what each step declares. */
#include "rules.h"

#include <assert.h>

#include "history_cite.h"
#include "log_report.h"
#include "provenance.h"
#include "text.h"

typedef unsigned long long ull; /* For printf. */

/* ---- log-matching ---- */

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
static tree_id add_record(struct checks *k, const struct observation *o, tree_id parent,
                          const struct node_entry *entry) {
    tree_id rival = 0, used = k->tree.used, free_first = k->tree.free_first;
    uint64_t top = k->tree.top;
    tree_id record = parent == 0 ? 0 : tree_add(&k->tree, parent, entry, &rival);
    bool is_new = k->tree.used != used || k->tree.free_first != free_first;
    if (is_new) {
        k->tree.records[record].origin = origin_now(k, o);
        k->tree.records[record].origin.is_start = o->is_first_of_incarnation;
    }
    if (is_new && record_of(k, record)->index <= top)
        k->found.reach |=
            REACH_PARTS; /* A checkpoint names the records of other logs by their order. */
    if (record == 0) findings_reach_limit(&k->found, "the entry tree is full");
    else if (rival != 0 && !replaces_lost_entry(k, record, rival))
        log_report_mismatch(k, o, record, rival);
    return record;
}

/* ---- leader-append-only ---- */

/* A leader keeps all entries above its snapshot that it had before the step. */
static void check_append_only(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t from = o->changed_from;
    if (after->last < before->last) log_report_truncation(k, o);
    if (from == 0 || from > before->last) return;
    for (uint64_t i = from; i <= before->last && i <= after->last; i++) {
        if (i <= after->snapshot.index || !shadow_holds(log, i)) continue;
        struct node_entry entry = observed_entry(o, i);
        if (!tree_is_entry(&k->tree, shadow_at(log, i), &entry)) log_report_overwrite(k, o, i);
    }
}

/* ---- snapshots ---- */

/* The image of a snapshot holds the configuration of the committed prefix that it replaces. */
static void check_image(struct checks *k, const struct observation *o, tree_id record) {
    struct node_image image;
    o->cluster->impl->image(observed_node(o), &image);
    if (!same_members(&image.members, &record_of(k, record)->members))
        log_report_members(k, o, record, &image.members);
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
        findings_reach_limit(&k->found, "a snapshot that is older than the entry tree");
        return;
    }
    bool is_applied = snapshot->index <= k->chain.applied && snapshot->index >= log->base;
    tree_id record = is_applied ? chain_at(&k->chain, snapshot->index)->record : 0;
    if (!is_applied || !is_of_chain(k, snapshot)) log_report_wrong_snapshot(k, o);
    else if (!is_continued(log, snapshot, o->step->effects, record)) log_report_conflict(k, o);
    if (!is_applied) k->found.undecided = "a snapshot of what was never applied";
    else check_image(k, o, record);
    log->base = snapshot->index;
    log->base_record = record;
    if (log->last < log->base) log->last = log->base;
}

/* ---- logs that are declared ---- */

static void append_entries(struct checks *k, const struct observation *o) {
    struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t from = o->changed_from, last = o->after->last;
    assert(from > log->base && from <= log->last + 1); /* The contract of node.h. */
    tree_id parent = shadow_at(log, from - 1);
    for (uint64_t i = from; i <= last && k->found.undecided == NULL; i++) {
        struct node_entry entry = observed_entry(o, i);
        parent = add_record(k, o, parent, &entry);
        provenance_append(k, o, i, parent);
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
    provenance_follow_log(k, o);
    if (after->last == log->last && after->snapshot.index == log->base) return;
    check_fail(&k->found, MESSAGE_UNDECLARED_RANGE, .node = o->node,
               .first = after->snapshot.index + 1, .last = after->last,
               .declared_first = log->base + 1, .declared_last = log->last);
    k->found.undecided = "a log that is not what its node declared";
}

/* ---- logs that are reported, not declared ---- */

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
    const struct node_members reported = observed_members(o);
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
    struct node_members members = observed_members(o);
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
    provenance_follow_log(k, o);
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
        parent = add_record(k, o, parent, &d->entries[i]);
        n->disk.records[(i + 1) % NODE_LOG_MAX] = parent;
    }
    /* The entry with the first configuration is committed, as that configuration is. */
    bool is_first = d->entry_count == 1 && d->entries[0].type == NODE_MEMBERS;
    if (is_first) chain_extend(&k->chain, &n->disk, 1, d->term, (struct origin){0});
}

void check_log_start(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    n->memory.base = n->disk.base;
    n->memory.base_record = n->disk.base_record;
    n->memory.last = n->disk.last;
    for (uint64_t i = n->disk.base + 1; i <= n->disk.last; i++) {
        provenance_append(k, o, i, n->disk.records[i % NODE_LOG_MAX]);
        n->memory.records[i % NODE_LOG_MAX] = n->disk.records[i % NODE_LOG_MAX];
    }
    provenance_follow_log(k, o);
    const struct node_view *view = o->after;
    if (view->term < n->term || view->commit < n->disk.base)
        check_fail(&k->found, MESSAGE_START_BELOW_DISK, .node = o->node, .term = view->term,
                   .commit = view->commit, .disk_term = n->term, .snapshot = n->disk.base);
    if (view->commit > n->disk.base) {
        check_fail(&k->found, MESSAGE_COMMIT_AT_START, .node = o->node, .index = view->commit,
                   .snapshot = n->disk.base);
        history_cite_crash(k, o->node, 0);
        cite_origin(k, origin_now(k, o), "started with commit index %llu", (ull)view->commit);
    }
    check_log_compare(k, o);
}

/* Returns false if the log is as declared, and otherwise adds the first difference. */
static bool find_undeclared(const struct checks *k, const struct observation *o, struct text *t) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    if (view->snapshot.index != log->base || view->last != log->last) {
        text_add(t, "it holds %llu..%llu", (ull)view->snapshot.index + 1, (ull)view->last);
        return true;
    }
    for (uint64_t i = log->base + 1; i <= log->last; i++) {
        struct node_entry entry = observed_entry(o, i);
        if (tree_is_entry(&k->tree, shadow_at(log, i), &entry)) continue;
        text_add(t, "entry %llu is %s, but was declared as %s", (ull)i, entry_text(k, &entry).text,
                 record_text(k, shadow_at(log, i)).text);
        return true;
    }
    struct node_image image;
    o->cluster->impl->image(observed_node(o), &image);
    const struct node_members *members = shadow_members_at(k, o->node, log, log->base);
    uint64_t last_term = shadow_key(&k->tree, log).term;
    uint64_t base_term = record_of(k, log->base_record)->term;
    if (view->last_term != last_term)
        text_add(t, "its last term is %llu instead of %llu", (ull)view->last_term, (ull)last_term);
    else if (view->snapshot.term != base_term)
        text_add(t, "its snapshot has term %llu instead of %llu", (ull)view->snapshot.term,
                 (ull)base_term);
    else if (view->snapshot.state != (log->base == 0 ? 0 : chain_at(&k->chain, log->base)->state))
        text_add(t, "its snapshot has another state");
    else if (!same_members(&image.members, members))
        text_add(t, "its snapshot has the configuration %s instead of %s",
                 members_text(&image.members).text, members_text(members).text);
    else return false;
    return true;
}

void check_log_compare(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    char reason[VIOLATION_TEXT_SIZE];
    struct text t = text_begin(reason, sizeof reason);
    if (!find_undeclared(k, o, &t)) return;
    check_fail(&k->found, MESSAGE_UNDECLARED_CONTENT, .node = o->node, .first = log->base + 1,
               .last = log->last, .reason = reason);
    k->found.undecided = "a log that is not what its node declared";
}
