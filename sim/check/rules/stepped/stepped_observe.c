/* stepped_observe.c - each step says what it has changed, so the shadows follow at once. That the node tells
 * the truth is verified at its start, and by a comparison from time to time. */
#include "stepped_observe.h"

#include "check/rules/rules.h"
#include "stepped_log.h"

void stepped_observe_start(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    n->is_alive = n->unseen.is_current = true;
    n->config_index = node_varies(o->cluster->impl, HOST_MEMBERS_ON_APPLY)
                          ? o->after->snapshot.index
                          : INDEX_NONE;
    n->applied = o->cluster->processes[o->node].applied;
    stepped_log_start(k, o);
    check_config_compare(k, o);
}

/* The configuration that the step applies is in force after it. */
static void follow_stepped_applied(struct node_shadow *n, struct observation *o) {
    const struct node_effects *e = o->step->effects;
    o->previous_config_index = n->applied;
    if (e->apply_snapshot) n->config_index = o->after->snapshot.index;
    if (e->apply_to != 0) n->config_index = e->apply_to;
    if (n->election_config_index < n->config_index) n->election_config_index = n->config_index;
}

void stepped_observe_step(struct checks *k, struct observation *o) {
    const struct node_effects *e = o->step->effects;
    o->changed_from = e->save_from;
    observation_compare_views(o);
    if (e->save_snapshot) o->is_quiet = false;
    if (!o->is_quiet) stepped_log_step(k, o);
    /* A step that commits an entry which it has appended has decided after the append. */
    o->previous_config_index = o->after->commit <= o->before->last ? o->before->last : INDEX_NONE;
    if (node_varies(o->cluster->impl, HOST_MEMBERS_ON_APPLY))
        follow_stepped_applied(&k->nodes[o->node], o);
}

void stepped_observe_compare(struct checks *k, const struct observation *o) {
    stepped_log_compare(k, o);
    check_disk_compare(k, o);
    check_config_compare(k, o);
}
