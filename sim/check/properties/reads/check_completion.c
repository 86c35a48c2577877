/* check_completion.c - read-completion (D 6.4): a read ends. */
#include "check/rules/rules.h"

#include "cluster/liveness/goal.h"
#include "read_report.h"

/* While the leader stays, a read takes two round trips and perhaps the wait for two heartbeats. A new
 * leader has as long for the read that it gets as it takes office, and so has a leader for a read during
 * a removal. */

constexpr int ELECTIONS_MAX = 4; /* This is half of the stage in which the leader stays (goal.c). */

void check_completion_begin(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    struct read_shadow *r = &k->nodes[o->step->node].read;
    if (c->goal.stage != GOAL_STAY && o->fact->u.read.handle != c->goal.read) return;
    if (!node_set_has(c->live_quorum, o->step->node)) return;
    count_case(k, CASE_AWAITED_READ);
    r->awaited = o->fact->u.read.handle;
    r->awaited_us = c->clock_us;
    r->awaited_step = k->found.step;
}

/* A node that forwards requests may leave the reply to its leader. */
static void note_replies(struct checks *k, const struct observation *o) {
    const struct node_effects *e = o->step->effects;
    node_set asked = sees(k, SEES_LOCAL_PROPOSALS) ? node_bit(o->node) : cluster_ids(o->cluster);
    for (uint32_t i = 0; i < e->read_count; i++)
        FOR_EACH_NODE (id, asked)
            if (e->reads[i].handle == k->nodes[id].read.awaited) k->nodes[id].read.awaited = 0;
}

void check_completion_step(struct checks *k, const struct observation *o) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    const struct cluster *c = o->cluster;
    note_replies(k, o);
    bool is_at_leader = r->awaited == c->goal.read && o->after->role == NODE_LEADER;
    if (r->awaited == 0 || (c->goal.stage != GOAL_STAY && !is_at_leader)) return;
    if (c->goal.stage != GOAL_STAY && o->after->term != c->goal.term) return;
    if (c->clock_us - r->awaited_us > (uint64_t)ELECTIONS_MAX * c->config.election_us_max)
        read_report_pending(k, o, is_at_leader);
}
