/* check_config.c - configuration (6, D 4): a node acts on the configuration of its log, and a leader
 * is a voter in it. */
#include "rules.h"

#include "check/rules/evidence/config_report.h"
#include "check/rules/stepped/stored_members.h"

/* "The leader steps down once it has committed the C_new log entry" (6). A non-voter may be elected
 * because its log is the best; it leads until an entry of its term is committed, since from then on
 * a voter can be elected. A node without a configuration never leads. */
static void check_outsider(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    if (view->role != NODE_LEADER) return;
    const struct node_members *members = shadow_acting(k, o->node);
    uint64_t config_index = shadow_config_index(&k->nodes[o->node]);
    uint64_t index = record_of(k, shadow_at(log, config_index))->members_index;
    if (node_set_has(members_voting(members), o->node) || !shadow_holds(log, view->commit)) return;
    bool is_ready = record_of(k, shadow_at(log, view->commit))->term == view->term;
    if (members->voters != 0 && (view->commit < index || !is_ready)) return;
    struct handover *h = &k->nodes[o->node].handover;
    const bool exits = o->fact->type == FACT_STEP && o->step->effects->shut_down;
    if (exits || h->term == view->term) return;
    if (sees(k, SEES_EFFECTS) || members->voters == 0) config_report_outsider(k, o, index);
    else *h = (struct handover){.term = view->term, .index = index, .last = view->last};
}

/* Only node.h requires the step-down in the committing step. Another leader may first bring a voter up to date,
 * and then transfer leadership to it, which takes at most an election timeout (D 3.10). */
void check_config_handover(struct checks *k, const struct observation *o) {
    enum { TIMEOUTS_MAX = 2 };
    struct handover *h = &k->nodes[o->node].handover;
    if (o->after->role != NODE_LEADER || o->after->term != h->term ||
        node_set_has(members_voting(shadow_acting(k, o->node)), o->node)) {
        h->term = 0;
        return;
    }
    if (o->after->commit < h->last) return;
    idle_time_step(&h->idle, o->cluster, o->node);
    if (h->idle.total_us <= (uint64_t)TIMEOUTS_MAX * o->cluster->config.election_us_max ||
        !unseen_has_view(k, o->node))
        return;
    config_report_outsider(k, o, h->index);
    h->term = 0;
}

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
    if (k->found.undecided != NULL) return;
    struct node_members members = cluster_members(o->cluster, o->node);
    bool may_differ = sees(k, SEES_REPORTS) && may_lack_members(k, o, &members);
    enum message_id message = shadow_acts_on_apply(&k->nodes[o->node]) ? MESSAGE_MEMBERS_NOT_APPLIED
                                                                       : MESSAGE_MEMBERS_NOT_OF_LOG;
    count_case(k, message);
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
    check_outsider(k, o);
}
