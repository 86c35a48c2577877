/* log_report.c - finds the other side of each contradiction between logs. */
#include "log_report.h"

#include "base/common/clue.h"
#include "base/common/text.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"

typedef unsigned long long ull; /* For printf. */

/* ---- log-matching ---- */

/* "If existing log entry has same index and term as snapshot's last included entry, retain log entries
 * following it", and otherwise "discard the entire log" (figure 13). */
static void report_kept_suffix(struct checks *k, const struct observation *o, tree_id record,
                               tree_id rival) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct restore *restore = &n->provenance.restore;
    const struct tree_record *r = record_of(k, rival);
    uint64_t first = provenance_fork(k, record, rival), base = n->memory.base;
    tree_id own = tree_ancestor(&k->tree, rival, first);
    const struct chain_entry *e = chain_at(&k->chain, first);
    struct origin now = origin_now(k, o), installed = {.node = o->node};
    if (restore->to == base) installed = restore->origin;
    else if (n->provenance.log.base != base) installed = now;
    check_fail(&k->found, MESSAGE_LOGS_DIFFER, .node = o->node, .index = r->index,
               .entry_term = r->term, .snapshot = base, .node_step = installed.step, .first = first,
               .entry = record_text(k, own).text, .other_entry = record_text(k, e->record).text,
               .other = e->committed.node, .other_step = e->committed.step);
    check_variant(&k->found, VARIANT_LOGS_SNAPSHOT);
    cite_created(k, own);
    cite_created(k, rival);
    cite_committed(k, first);
    cite_origin(k, installed, "installed a snapshot at index %llu of term %llu",
                (ull)cluster_own_index(k->cluster, base),
                (ull)record_of(k, n->memory.base_record)->term);
    check_cite(&k->found, now.step, o->node,
               "n%u still has entry %llu of term %llu, which followed its entry %llu of term %llu",
               o->node, (ull)cluster_own_index(k->cluster, r->index), (ull)r->term,
               (ull)cluster_own_index(k->cluster, base), (ull)record_of(k, r->parent)->term);
    if (o->is_first_of_incarnation) history_cite_crash(k, o->node, 0);
}

/* "If an existing entry conflicts with a new one, delete the existing entry and all that follow it"
 * (figure 2). */
static void report_kept_successor(struct checks *k, const struct observation *o, tree_id record,
                                  tree_id rival) {
    const struct tree_record *r = record_of(k, rival);
    uint64_t first = provenance_fork(k, record, rival);
    tree_id new_entry = tree_ancestor(&k->tree, record, first);
    tree_id old_entry = tree_ancestor(&k->tree, rival, first);
    check_fail(&k->found, MESSAGE_LOGS_DIFFER, .node = o->node, .index = r->index,
               .entry_term = r->term, .first = first, .entry = record_text(k, new_entry).text,
               .other_entry = record_text(k, old_entry).text, .last = o->after->last);
    check_variant(&k->found, VARIANT_LOGS_SUCCESSOR);
    cite_created(k, old_entry);
    cite_appended(k, o->node, r->index, rival);
    cite_created(k, new_entry);
    if (o->is_first_of_incarnation) history_cite_crash(k, o->node, 0);
    cite_origin(k, origin_now(k, o), "has %s at index %llu, and still has entry %llu of term %llu",
                record_text(k, new_entry).text, (ull)cluster_own_index(k->cluster, first),
                (ull)cluster_own_index(k->cluster, r->index), (ull)r->term);
}

/* True if a follower has got a configuration from the leader of its term, which shows other members for it. */
static bool has_other_members(const struct checks *k, const struct observation *o, tree_id own,
                              tree_id others) {
    const struct tree_record *copy = record_of(k, own), *original = record_of(k, others);
    return copy->members_index == copy->index && original->members_index == original->index &&
           leaders_has(k, copy->term, origin_now(k, o).source);
}

static void report_other_log(struct checks *k, const struct observation *o, tree_id record,
                             tree_id rival) {
    const struct tree_record *r = record_of(k, rival);
    uint64_t first = provenance_fork(k, record, rival);
    tree_id own = tree_ancestor(&k->tree, record, first);
    tree_id others = tree_ancestor(&k->tree, rival, first);
    check_fail(&k->found, MESSAGE_LOGS_DIFFER, .node = o->node, .index = r->index,
               .entry_term = r->term, .first = first, .entry = record_text(k, own).text,
               .other_entry = record_text(k, others).text,
               .other = r->origin.node != o->node ? r->origin.node : 0,
               .other_step = r->origin.step);
    bool are_rivals = record_of(k, own)->term == record_of(k, others)->term;
    check_variant(&k->found, are_rivals ? VARIANT_LOGS_RIVALS : VARIANT_LOGS_OTHER);
    check_clue(&k->found, CLUE_OTHER_MEMBERS, has_other_members(k, o, own, others));
    cite_created(k, others);
    cite_created(k, rival);
    cite_created(k, own);
    if (own != record && first > k->nodes[o->node].memory.base)
        cite_appended(k, o->node, first, own);
    cite_created(k, record);
    if (are_rivals) cite_rival_entries(k, own, others);
    else if (leader_of(k, r->term) != nullptr)
        history_cite_victory(k, leader_of(k, r->term)->leader, r->term);
    if (r->origin.node == o->node) cite_copy(k, o->node, r->index, rival);
}

/* A node that had the very same entry after another past has contradicted itself. */
void log_report_mismatch(struct checks *k, const struct observation *o, tree_id record,
                         tree_id rival) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct tree_record *r = record_of(k, record);
    struct log_extent before = n->provenance.log;
    bool is_same_entry = r->body == record_of(k, rival)->body;
    bool had_it = is_same_entry && r->index > before.base && r->index <= before.last &&
                  tree_ancestor(&k->tree, before.record, r->index) == rival;
    bool has_deleted = is_same_entry && provenance_loss(k, o->node, r->index, rival) != nullptr;
    bool follows_snapshot = r->index == n->memory.base + 1;
    if (follows_snapshot && (had_it || has_deleted)) report_kept_suffix(k, o, record, rival);
    else if (had_it) report_kept_successor(k, o, record, rival);
    else report_other_log(k, o, record, rival);
}

/* ---- leader-append-only ---- */

void log_report_truncation(struct checks *k, const struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    uint64_t index = o->after->last + 1;
    bool is_known = index > n->memory.base && index <= n->memory.last;
    tree_id record = is_known ? shadow_at(&n->memory, index) : 0;
    check_fail(&k->found, MESSAGE_LOG_TRUNCATED, .node = o->node, .term = o->after->term,
               .index = o->before->last, .last = o->after->last,
               .entry = is_known ? record_text(k, record).text : nullptr,
               .node_step = is_known ? n->provenance.appended[index % NODE_LOG_MAX].step : 0);
    history_cite_victory(k, o->node, o->after->term);
    if (is_known) cite_appended(k, o->node, index, record);
    cite_origin(k, origin_now(k, o), "deleted its entries from index %llu on",
                (ull)cluster_own_index(k->cluster, index));
}

void log_report_overwrite(struct checks *k, const struct observation *o, uint64_t index) {
    const struct node_shadow *n = &k->nodes[o->node];
    tree_id record = shadow_at(&n->memory, index);
    struct node_entry entry = observed_entry(o, index);
    bool is_in_log = index > n->memory.base;
    check_fail(&k->found, MESSAGE_ENTRY_OVERWRITTEN, .node = o->node, .term = o->after->term,
               .index = index, .other_entry = record_text(k, record).text,
               .node_step = is_in_log ? n->provenance.appended[index % NODE_LOG_MAX].step : 0,
               .entry = entry_text(k, &entry).text);
    history_cite_victory(k, o->node, o->after->term);
    if (is_in_log) cite_appended(k, o->node, index, record);
    cite_origin(k, origin_now(k, o), "replaced entry %llu with %s",
                (ull)cluster_own_index(k->cluster, index), entry_text(k, &entry).text);
}

/* ---- snapshots ---- */

static void cite_snapshot(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    cite_origin(k, origin_now(k, o), "%s a snapshot at index %llu of term %llu",
                o->is_first_of_incarnation         ? "started with"
                : o->step->effects->apply_snapshot ? "installed"
                                                   : "switched to",
                (ull)cluster_own_index(k->cluster, snapshot->index), (ull)snapshot->term);
}

static bool has_other_term(const struct checks *k, const struct node_snapshot *snapshot) {
    return snapshot->index >= k->tree.base && snapshot->index <= k->chain.last &&
           record_of(k, chain_at(&k->chain, snapshot->index)->record)->term != snapshot->term;
}

/* Says how a snapshot differs from what is committed or applied at its index. */
static void add_snapshot_fault(const struct checks *k, const struct observation *o,
                               struct text *t) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    const struct chain_entry *e = chain_at(&k->chain, snapshot->index);
    uint64_t base = k->nodes[o->node].memory.base;
    if (snapshot->index > k->chain.last)
        text_add(t, "no leader has committed beyond index %llu",
                 (ull)cluster_own_index(k->cluster, k->chain.last));
    else if (has_other_term(k, snapshot))
        text_add(t, "the committed entry there is %s", record_text(k, e->record).text);
    else if (snapshot->index < base)
        text_add(t, "it already had a later one, at index %llu",
                 (ull)cluster_own_index(k->cluster, base));
    else if (snapshot->index > k->chain.applied)
        text_add(t, "no node has applied beyond index %llu",
                 (ull)cluster_own_index(k->cluster, k->chain.applied));
    else text_add(t, "its state is not the result of the commands up to there");
}

void log_report_wrong_snapshot(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    char reason[sizeof(struct node_text)];
    struct text t = text_begin(reason, sizeof reason);
    add_snapshot_fault(k, o, &t);
    check_fail(&k->found, MESSAGE_SNAPSHOT_UNCOMMITTED, .node = o->node, .index = snapshot->index,
               .entry_term = snapshot->term, .reason = reason);
    check_clue(&k->found, CLUE_SNAPSHOT_TERM, has_other_term(k, snapshot));
    cite_committed(k, snapshot->index);
    if (sees(k, SEES_APPLIED_ENTRIES)) cite_first_applied(k, snapshot->index);
    if (o->is_first_of_incarnation) history_cite_crash(k, o->node, 0);
    cite_compactions(k, snapshot->index);
    cite_snapshot(k, o);
}

void log_report_conflict(struct checks *k, const struct observation *o) {
    const struct node_snapshot *snapshot = &o->after->snapshot;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    tree_id own = shadow_holds(log, snapshot->index) ? shadow_at(log, snapshot->index) : 0;
    check_fail(&k->found, MESSAGE_SNAPSHOT_LOG_CONFLICT, .node = o->node, .index = snapshot->index,
               .entry_term = snapshot->term, .entry = record_text(k, own).text, .last = log->last);
    cite_copy(k, o->node, snapshot->index, chain_at(&k->chain, snapshot->index)->record);
    cite_committed(k, snapshot->index);
    cite_snapshot(k, o);
}

void log_report_members(struct checks *k, const struct observation *o, tree_id record,
                        const struct node_members *members) {
    const struct tree_record *r = record_of(k, record);
    check_fail(&k->found, MESSAGE_SNAPSHOT_MEMBERS, .node = o->node, .index = r->index,
               .actual = members_text(members).text, .expected = members_text(&r->members).text);
    cite_committed(k, r->members_index);
    const struct log_shadow *log = &k->nodes[o->node].memory;
    uint64_t latest = record_of(k, shadow_at(log, log->last))->members_index;
    if (latest > r->index) cite_appended(k, o->node, latest, shadow_at(log, latest));
    cite_snapshot(k, o);
}
