/* check_log.c - log-matching and leader-append-only (5.3). */
#include "check_log.h"

#include <assert.h>

#include "check/rules/evidence/provenance.h"
#include "log_report.h"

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
    if (sees(k, SEES_DISK) || !part_within_term(k, record, rival)) return false;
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
    if (rival != 0 || (!is_new && record_of(k, record)->origin.node != o->node))
        count_case(k, CASE_SHARED_ENTRY);
    if (is_new) {
        k->tree.records[record].origin = origin_now(k, o);
        k->tree.records[record].origin.is_start = o->is_first_of_incarnation;
    }
    if (is_new && record_of(k, record)->index <= top)
        k->found.reach |=
            REACH_PARTS; /* A checkpoint names the records of other logs by their order. */
    if (record == 0) findings_reach_limit(&k->found, "the entry tree is full");
    else if (rival != 0 && !is_exempt(k, EXEMPTION_REPLACED_LOST_ENTRY, MESSAGE_LOGS_DIFFER,
                                      replaces_lost_entry(k, record, rival)))
        log_report_mismatch(k, o, record, rival);
    return record;
}

/* ---- leader-append-only ---- */

/* A leader keeps all entries above its snapshot that it had before the step. */
void check_log_append_only(struct checks *k, const struct observation *o) {
    const struct node_view *before = o->before, *after = o->after;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t from = o->changed_from;
    if (from != 0 || after->last < before->last) count_case(k, CASE_LEADER_LOG);
    if (after->last < before->last) log_report_truncation(k, o);
    if (from == 0 || from > before->last) return;
    for (uint64_t i = from; i <= before->last && i <= after->last; i++) {
        if (i <= after->snapshot.index || !shadow_holds(log, i)) continue;
        struct node_entry entry = observed_entry(o, i);
        if (!tree_is_entry(&k->tree, shadow_at(log, i), &entry)) log_report_overwrite(k, o, i);
    }
}

void check_log_append(struct checks *k, const struct observation *o) {
    struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t from = o->changed_from, last = o->after->last;
    assert(from > log->base && from <= log->last + 1); /* The contract of node.h. */
    tree_id parent = shadow_at(log, from - 1);
    for (uint64_t i = from; i <= last && k->found.undecided == nullptr; i++) {
        struct node_entry entry = observed_entry(o, i);
        parent = add_record(k, o, parent, &entry);
        provenance_append(k, o, i, parent);
        log->records[i % NODE_LOG_MAX] = parent;
    }
    log->last = last;
}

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
