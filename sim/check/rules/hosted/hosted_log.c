/* hosted_log.c - finds the changes of a hosted node's log. */
#include "hosted_log.h"

#include "check/properties/commit/compacted_commit.h"
#include "check/properties/log/check_log.h"
#include "check/properties/log/log_report.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/shadow_members.h"

/* Entries that stay behind a snapshot of another log get new records, which shows the mismatch. */
static void follow_base(struct checks *k, struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    struct log_shadow *log = &k->nodes[o->node].memory;
    if (!o->is_first_of_incarnation)
        k->nodes[o->node].compacted_members = *shadow_acting(k, o->node);
    if (snapshot->index > k->chain.last) compacted_commit_follow(k, o);
    if (snapshot->index != 0 && snapshot->index < k->tree.base)
        findings_lose_track(&k->found, "a snapshot that is older than the entry tree");
    if (k->found.undecided != nullptr) return;
    tree_id record = snapshot->index == 0 ? TREE_ROOT
                     : snapshot->index <= k->chain.last
                         ? chain_at(&k->chain, snapshot->index)->record
                         : 0;
    count_case(k, CASE_SNAPSHOT);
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

void hosted_log_step(struct checks *k, struct observation *o) {
    const struct node_view *after = o->after;
    struct log_shadow *log = &k->nodes[o->node].memory;
    if (after->snapshot.index != log->base) follow_base(k, o);
    if (k->found.undecided != nullptr) return;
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
