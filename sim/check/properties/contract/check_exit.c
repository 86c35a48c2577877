/* check_exit.c - a node exits only for a reason. raftsim restarts it, so no other rule notices a member
 * that shuts itself down. The driver knows the reasons within the process (`has_quit`), and this rule
 * those in the cluster: a removal, a wiped disk, and the lack of a leader. */
#include "check/rules/rules.h"

#include "check/rules/shadow_members.h"
#include "failure_report.h"

/* A removal may be undone while the news of it travels, or waits to be applied. The news is a packet
 * from the time of the removal, or the entry itself. A leader may also exit when it loses its vote. */
static void follow_removals(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    struct node_shadow *n = &k->nodes[o->node];
    if (o->step->source != 0 && o->step->sent_step <= n->outside_step) n->may_know_removal = true;
    if (o->before->role != NODE_LEADER && o->after->role != NODE_LEADER) return;
    const struct node_members m = cluster_members(c, o->node);
    const uint64_t index = c->processes[o->node].members_index;
    if (!node_set_has(m.voters, o->node)) n->may_know_removal = true;
    FOR_EACH_NODE (id, cluster_ids(c) & ~m.voters & ~m.learners) {
        k->nodes[id].outside_step = o->step->number;
        if (index != 0 && cluster_view(c, id)->last >= index) k->nodes[id].may_know_removal = true;
    }
}

/* True if the node is certainly a member. The end of the leader's log decides, because the node may apply
 * a configuration sooner than its leader. */
static bool is_member(const struct checks *k, const struct observation *o, node_id leader) {
    const struct cluster *c = o->cluster;
    if (!sees(k, SEES_LOG) || !unseen_has_view(k, leader)) return false;
    if (k->nodes[o->node].may_know_removal || cluster_view(c, leader)->role != NODE_LEADER)
        return false;
    const struct log_shadow *log = &k->nodes[leader].memory;
    const struct node_members *latest = shadow_members_at(k, leader, log, log->last);
    return node_set_has(latest->voters | latest->learners, o->node);
}

void check_exit_step(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    if (c->has_changed) follow_removals(k, o);
    if (!c->processes[o->node].has_quit || k->nodes[o->node].was_wiped) return;
    const struct node_view *v = o->before;
    const node_id leader = v->role == NODE_LEADER     ? o->node
                           : v->role == NODE_FOLLOWER ? v->leader
                                                      : 0;
    if (leader == 0) return;
    count_case(k, CASE_EXIT);
    if (c->has_changed ? is_member(k, o, leader) : node_set_has(cluster_voters(c), o->node))
        failure_report_exit(k, o);
}

void check_exit_wipe(struct checks *k, const struct observation *o) {
    k->nodes[o->node].was_wiped = true;
}
