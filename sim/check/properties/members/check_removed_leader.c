/* check_removed_leader.c - a leader steps down after its removal (configuration, 6). */
#include "check/rules/rules.h"
#include "config_report.h"

/* "The leader steps down once it has committed the C_new log entry" (6). A non-voter may be elected
 * because its log is the best; it leads until an entry of its term is committed, since from then on
 * a voter can be elected. A node without a configuration never leads. */
void check_removed_leader(struct checks *k, const struct observation *o) {
    const struct log_shadow *log = &k->nodes[o->node].memory;
    const struct node_view *view = o->after;
    if (view->role != NODE_LEADER) return;
    const struct node_members *members = shadow_acting(k, o->node);
    uint64_t config_index = shadow_config_index(&k->nodes[o->node]);
    uint64_t index = record_of(k, shadow_at(log, config_index))->members_index;
    if (node_set_has(members_voting(members), o->node) || !shadow_holds(log, view->commit)) return;
    count_case(k, CASE_OUTSIDE_LEADER);
    bool is_ready = record_of(k, shadow_at(log, view->commit))->term == view->term;
    if (members->voters != 0 && (view->commit < index || !is_ready)) return;
    struct handover *h = &k->nodes[o->node].handover;
    const bool exits = o->fact->type == FACT_STEP && o->step->effects->shut_down;
    if (exits || h->term == view->term) return;
    if (sees(k, SEES_EFFECTS) || members->voters == 0) config_report_outsider(k, o, index);
    else *h = (struct handover){.term = view->term, .index = index, .last = view->last};
}

/* Whatever the fault, the leader meets it as replies that do not come. */
static bool is_hindered(struct checks *k, const struct observation *o) {
    struct handover *h = &k->nodes[o->node].handover;
    const struct node_effects *e = o->step->effects;
    node_set targets = 0;
    for (uint32_t i = 0; i < e->packet_count; i++) targets |= node_bit(e->packets[i].target);
    if (o->step->event == NODE_TIMEOUT) h->overdue |= h->awaited & targets;
    h->overdue &= ~node_bit(o->step->source);
    h->awaited = (h->awaited & ~node_bit(o->step->source)) | targets;
    return !o->cluster->is_liveness_phase && !h->is_healed &&
           !cluster_is_quorum(o->cluster, QUORUM_COMMIT, shadow_acting(k, o->node), ~h->overdue);
}

/* Only node.h requires the step-down in the committing step. Another leader may first bring a voter up to date,
 * and then transfer leadership to it, which takes at most an election timeout (D 3.10). */
void check_removed_leader_deadline(struct checks *k, const struct observation *o) {
    constexpr int TRANSFER_TIMEOUTS_MAX = 2;
    struct handover *h = &k->nodes[o->node].handover;
    if (o->after->role != NODE_LEADER || o->after->term != h->term ||
        node_set_has(members_voting(shadow_acting(k, o->node)), o->node)) {
        h->term = 0;
        return;
    }
    if (o->after->commit < h->last) return;
    idle_time_step(&h->idle, o->cluster, o->node);
    if (is_hindered(k, o)) h->idle.until_us = 0;
    if (h->idle.total_us <= (uint64_t)TRANSFER_TIMEOUTS_MAX * o->cluster->config.election_us_max ||
        !unseen_has_view(k, o->node))
        return;
    config_report_outsider(k, o, h->index);
    h->term = 0;
}
