/* config_report.c - builds the findings of the check `configuration`, with their evidence. */
#include "config_report.h"

#include "check/rules/evidence/history_cite.h"
#include "check/rules/evidence/provenance.h"
#include "check/rules/shadow_members.h"

static struct node_text members_at(const struct checks *k, node_id id, uint64_t index) {
    const struct log_shadow *log = &k->nodes[id].memory;
    return members_text(shadow_members_at(k, id, log, index > log->base ? index : log->base));
}

/* A snapshot holds no entry that could be cited. */
static void cite_configuration(struct checks *k, node_id id, uint64_t index) {
    const struct log_shadow *log = &k->nodes[id].memory;
    if (index > log->base) cite_appended(k, id, index, shadow_at(log, index));
}

void config_report_concurrent(struct checks *k, const struct observation *o, uint64_t index,
                              uint64_t pending) {
    node_id id = o->node;
    const struct tree_record *now = record_of(k, shadow_at(&k->nodes[id].memory, index));
    check_fail(&k->found, MESSAGE_CONCURRENT_CHANGE, .node = id, .index = index,
               .previous = pending, .members = members_text(&now->members).text,
               .other_members = members_at(k, id, pending).text, .commit = o->after->commit);
    cite_configuration(k, id, pending);
    cite_configuration(k, id, index);
}

void config_report_disjoint(struct checks *k, const struct observation *o, uint64_t index,
                            uint64_t past) {
    node_id id = o->node;
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct tree_record *now = record_of(k, shadow_at(log, index));
    const struct tree_record *before = record_of(k, shadow_at(log, index - 1));
    check_fail(&k->found, MESSAGE_DISJOINT_QUORUMS, .node = id, .previous = past, .index = index,
               .members = members_text(&now->members).text,
               .other_members = members_text(&before->members).text);
    cite_configuration(k, id, past);
    cite_configuration(k, id, index);
}

void config_report_election(struct checks *k, const struct observation *o, uint64_t index) {
    const node_id id = o->node;
    const struct log_shadow *log = &k->nodes[id].memory;
    check_fail(&k->found, MESSAGE_EARLY_ELECTION, .node = id, .term = o->after->term,
               .members = members_text(shadow_acting(k, id)).text, .index = index,
               .other_members = members_at(k, id, index).text);
    cite_configuration(k, id, record_of(k, shadow_at(log, index - 1))->members_index);
    cite_configuration(k, id, index);
    history_cite_candidacy(k, id, o->after->term, shadow_key(&k->tree, log));
}

void config_report_early(struct checks *k, const struct observation *o, uint64_t index) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    const struct node_members *now = &record_of(k, shadow_at(log, index))->members;
    const struct node_members *before = &record_of(k, shadow_at(log, index - 1))->members;
    check_fail(&k->found, MESSAGE_EARLY_CHANGE, .node = o->node, .index = index, .term = view->term,
               .members = members_text(now).text, .other_members = members_text(before).text,
               .commit = view->commit,
               .commit_term = record_of(k, shadow_at(log, view->commit))->term);
    history_cite_victory(k, o->node, view->term);
    cite_configuration(k, o->node, index);
}

void config_report_outsider(struct checks *k, const struct observation *o, uint64_t index) {
    const struct node_view *view = o->after;
    const struct node_members *members = shadow_acting(k, o->node);
    check_fail(&k->found, MESSAGE_LEADER_NOT_VOTER, .node = o->node, .term = view->term,
               .commit = view->commit, .index = index, .members = members_text(members).text,
               .rule = history_missing_members(k, o->node));
    bool is_learner = node_set_has(members->learners, o->node);
    check_variant(&k->found, is_learner ? VARIANT_OUTSIDER_LEARNER : VARIANT_OUTSIDER_REMOVED);
    history_cite_victory(k, o->node, view->term);
    cite_configuration(k, o->node, index);
    cite_committed(k, index);
}

/* True if these are the members of a snapshot that the node has restored after it had appended its last
 * configuration. A task may adopt them some events later. */
static bool is_of_restored(const struct checks *k, node_id id, const struct node_members *used) {
    const struct node_shadow *n = &k->nodes[id];
    const struct restore *restore = &n->provenance.restore;
    uint64_t latest = record_of(k, shadow_at(&n->memory, n->memory.last))->members_index;
    return restore->to != 0 && shadow_holds(&n->memory, restore->to) && latest > restore->to &&
           restore->origin.step > n->provenance.appended[latest % NODE_LOG_MAX].step &&
           same_members(used, shadow_members_at(k, id, &n->memory, restore->to));
}

void config_report_members(struct checks *k, const struct observation *o,
                           const struct node_members *used) {
    const struct node_shadow *n = &k->nodes[o->node];
    const struct log_shadow *log = &n->memory;
    struct node_text actual = members_text(used), due = members_text(shadow_acting(k, o->node));
    if (shadow_acts_on_apply(n))
        check_fail(&k->found, MESSAGE_MEMBERS_NOT_APPLIED, .node = o->node,
                   .index = shadow_config_index(n), .members = actual.text,
                   .other_members = due.text);
    else
        check_fail(&k->found, MESSAGE_MEMBERS_NOT_OF_LOG, .node = o->node, .first = log->base + 1,
                   .last = log->last, .members = actual.text, .other_members = due.text,
                   .index = record_of(k, shadow_at(log, log->last))->members_index);
    check_variant(&k->found,
                  is_of_restored(k, o->node, used) ? VARIANT_UNDO_SNAPSHOT : step_variant(k, o));
    cite_configuration(k, o->node,
                       record_of(k, shadow_at(log, shadow_config_index(n)))->members_index);
    bool is_step = o->fact != nullptr && o->fact->type == FACT_STEP && !o->is_first_of_incarnation;
    if (is_step && o->after->snapshot.index > o->before->commit && o->step->cause.source != 0)
        check_cite(&k->found, k->found.step, o->node, "n%u got a snapshot at index %" PRIu64,
                   o->node, cluster_own_index(k->cluster, o->after->snapshot.index));
    else if (is_step && o->changed_from != 0 && o->changed_from <= o->before->last)
        check_cite(&k->found, k->found.step, o->node,
                   "n%u removed its entries from index %" PRIu64 " on", o->node,
                   cluster_own_index(k->cluster, o->changed_from));
    if (o->is_first_of_incarnation || (o->fact != nullptr && o->fact->type == FACT_START))
        history_cite_restart(k, o->node, 0);
    else history_cite_cause(k, o);
}
