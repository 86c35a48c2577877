/* hosted_observe.c - finds out what has changed by comparing a node's status with its shadow.
 *
 * The status describes the end of an event. An event that blocks takes several steps, of which all but
 * the last have a view that is behind. These steps are quiet, and the last one shows all changes. */
#include "hosted_observe.h"

#include "check/properties/commit/inferred_commit.h"
#include "check/rules/rules.h"
#include "hosted_log.h"

/* Finds the last committed configuration that equals the one which the node reports. If there is none,
 * check_config_step() reports that. */
static void find_applied_members(struct checks *k, const struct observation *o,
                                 const struct node_members *members) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct log_shadow *log = &n->memory;
    uint64_t index = o->after->commit < log->last ? o->after->commit : log->last;
    while (index >= log->base) {
        const struct tree_record *r = record_of(k, shadow_at(log, index));
        if (same_members(members, &r->members)) {
            n->config_index = r->members_index > log->base ? r->members_index : log->base;
            return;
        }
        if (r->members_index <= log->base) return;
        index = r->members_index - 1;
    }
}

/* Finds the next configuration that equals the reported one, if the inferred commit index may lack it. */
static bool find_next_members(struct checks *k, const struct observation *o,
                              const struct node_members *members) {
    struct node_shadow *n = &k->nodes[o->node];
    for (uint64_t index = n->config_index + 1; index <= n->memory.last; index++) {
        if (!same_members(members, &record_of(k, shadow_at(&n->memory, index))->members)) continue;
        if (index <= o->after->commit ||
            !inferred_commit_is_possible(k, (struct inferred_commit){o->node, index, 0}))
            return false;
        n->config_index = index;
        return true;
    }
    return false;
}

/* The node does not report which entries it has applied, but only the resulting configuration. */
static void follow_applied(struct checks *k, struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    struct node_members members = cluster_members(o->cluster, o->node);
    if (n->config_index < n->memory.base) n->config_index = n->memory.base;
    if (!same_members(&members, shadow_acting(k, o->node))) {
        if (sees(k, SEES_COMMIT) || !find_next_members(k, o, &members))
            find_applied_members(k, o, &members);
        o->is_quiet = false;
    }
    /* After a restart it may report an old configuration and commit index, until it has applied its log
     * again. Only its next election shows whether it has forgotten them. */
    const struct node_view *v = o->after;
    const uint64_t shown = n->config_index > v->commit ? n->config_index : v->commit;
    if (v->role != NODE_FOLLOWER || shown > n->election_config_index)
        n->election_config_index = shown;
    else if (n->election_config_index > v->last) n->election_config_index = v->last;
    /* The crash may have brought back entries that were never committed. */
    while (n->election_config_index > shown && n->election_config_index <= k->chain.last &&
           !chain_is_held(&k->chain, &n->memory, n->election_config_index))
        n->election_config_index--;
}

static inline __attribute__((always_inline)) void follow_status(struct checks *k,
                                                                struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    o->is_first_of_incarnation = !n->is_alive;
    o->is_first_of_run = !n->has_reported;
    observation_compare_views(o);
    if (o->is_first_of_incarnation) o->is_quiet = o->is_same_election = false;
    if (n->is_recovering != o->after->is_recovering || n->early_commit != 0) o->is_quiet = false;
    n->is_alive = n->has_reported = true;
    n->is_recovering = o->after->is_recovering;
    if (!o->is_same_election) unseen_follow_election(k, o);
    if (!sees(k, SEES_LOG)) return;
    inferred_commit_follow(k, o);
    if (!o->is_quiet) hosted_log_step(k, o);
    if (k->found.undecided == nullptr && shadow_acts_on_apply(n)) follow_applied(k, o);
}

static inline __attribute__((always_inline)) void follow_step(struct checks *k,
                                                              struct observation *o) {
    const struct node_shadow *n = &k->nodes[o->node];
    unseen_follow_step(k, o);
    o->is_quiet = o->is_same_election = true;
    o->has_compacted_commit = false;
    o->previous_config_index = shadow_acts_on_apply(n) ? n->config_index : o->before->last;
    o->applied_config_index = n->election_config_index;
    if (sees(k, SEES_ROLE) && unseen_has_view(k, o->node)) follow_status(k, o);
}

void hosted_observe_start(struct checks *k, struct observation *o) {
    static const struct node_view nothing = {0};
    struct node_shadow *n = &k->nodes[o->node];
    const struct process *p = &o->cluster->processes[o->node];
    shadow_clear(&n->memory);
    n->config_index =
        node_varies(o->cluster->impl, HOST_MEMBERS_ON_APPLY) && sees(k, SEES_LOG) ? 0 : INDEX_NONE;
    check_apply_state(k, o, p->applied, p->state);
    o->before = &nothing;
    o->changed_from = 0;
    follow_step(k, o);
}

void hosted_observe_step(struct checks *k, struct observation *o) {
    o->changed_from = o->step->effects->save_from;
    follow_step(k, o);
}

/* A node that has lost its term and vote never starts again, so nothing about it needs to be known. */
void hosted_observe_corruption(struct checks *k, const struct observation *o) {
    if (o->fact->u.corrupted == 0) return;
    k->nodes[o->node].is_recovering = true;
    k->nodes[o->node].corrupted_in = o->cluster->disks[o->node].term;
}
