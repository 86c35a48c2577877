/* stepped_log.c - follows declared changes, and checks snapshots and the check `shadow`. */
#include "stepped_log.h"

#include "base/common/text.h"
#include "check/properties/log/check_log.h"
#include "check/properties/log/log_report.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/shadow_members.h"

typedef unsigned long long ull; /* For printf. */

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

/* The log continues from the new snapshot: either the snapshot has replaced the whole log, or the log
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
    count_case(k, CASE_SNAPSHOT);
    if (!is_applied || !is_of_chain(k, snapshot)) log_report_wrong_snapshot(k, o);
    else if (!is_continued(log, snapshot, o->step->effects, record)) log_report_conflict(k, o);
    if (!is_applied) k->found.undecided = "a snapshot of what was never applied";
    else check_image(k, o, record);
    log->base = snapshot->index;
    log->base_record = record;
    if (log->last < log->base) log->last = log->base;
}

void stepped_log_step(struct checks *k, const struct observation *o) {
    const struct node_effects *e = o->step->effects;
    const struct node_view *after = o->after;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    if (observed_same_leader(o)) check_log_append_only(k, o);
    if (e->save_snapshot) rebase_log(k, o);
    if (k->found.undecided != nullptr) return;
    if (e->save_from != 0) check_log_append(k, o);
    provenance_follow_log(k, o);
    if (after->last == log->last && after->snapshot.index == log->base) return;
    check_fail(&k->found, MESSAGE_UNDECLARED_RANGE, .node = o->node,
               .first = after->snapshot.index + 1, .last = after->last,
               .declared_first = log->base + 1, .declared_last = log->last);
    k->found.undecided = "a log that is not what its node declared";
}

void stepped_log_start(struct checks *k, const struct observation *o) {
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
    stepped_log_compare(k, o);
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

void stepped_log_compare(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    char reason[VIOLATION_TEXT_SIZE];
    struct text t = text_begin(reason, sizeof reason);
    if (!find_undeclared(k, o, &t)) return;
    check_fail(&k->found, MESSAGE_UNDECLARED_CONTENT, .node = o->node, .first = log->base + 1,
               .last = log->last, .reason = reason);
    k->found.undecided = "a log that is not what its node declared";
}
