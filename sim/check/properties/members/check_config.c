/* check_config.c - configuration (6, D 4): a node acts on the configuration of its log. */
#include "check/rules/rules.h"

#include "check/rules/stepped/stored_members.h"
#include "config_report.h"

/* Until its log has a configuration, a library may know the first one or none. Once it has known the
 * first one, it must keep it, unless it has lost its whole log: it may store it before index 1. */
static bool may_lack_members(struct checks *k, const struct observation *o,
                             const struct node_members *members) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct tree_record *r = record_of(k, shadow_at(&n->memory, shadow_config_index(n)));
    if (r->members_index != 0) return false;
    if (n->memory.last == 0) n->has_known_voters = false;
    if (members->voters == 0) return !n->has_known_voters;
    n->has_known_voters = true;
    return same_members(members, &r->members);
}

void check_config_compare(struct checks *k, const struct observation *o) {
    if (k->found.undecided != nullptr) return;
    struct node_members members = cluster_members(o->cluster, o->node);
    bool may_differ = !sees(k, SEES_FIRST_MEMBERS) && may_lack_members(k, o, &members);
    enum message_id message = shadow_acts_on_apply(&k->nodes[o->node]) ? MESSAGE_MEMBERS_NOT_APPLIED
                                                                       : MESSAGE_MEMBERS_NOT_OF_LOG;
    count_case(k, CASE_CONFIGURATION);
    if (same_members(&members, shadow_acting(k, o->node)) || stored_members_allow(k, o, &members))
        return;
    if (is_exempt(k, EXEMPTION_FIRST_CONFIGURATION, message, may_differ)) return;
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
    if (is_comparison_due(k, o)) check_config_compare(k, o);
}
