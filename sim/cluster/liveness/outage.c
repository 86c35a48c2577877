/* outage.c - waits for the first reply to a client, and for the last member to catch up. */
#include "outage.h"

#include "key_value/requests/kv_requests.h"
#include "liveness.h"

struct outage outage_begin(const struct cluster *c) {
    struct outage o = {.from_us = c->clock_us,
                       .active_us = c->clock_us,
                       .has_served = !cluster_has_clients(c) || c->goal.is_idle};
    FOR_EACH_NODE (id, cluster_ids(c))
        if (liveness_progress(c, id) > o.index) o.index = liveness_progress(c, id);
    return o;
}

static void note_refusal(struct outage *o, const struct cluster *c, node_id id) {
    o->asked &= ~node_bit(id);
    o->nodes[id].refused_us = c->clock_us;
}

static void note_command(struct outage *o, const struct cluster *c, node_id id) {
    const uint64_t refused_us = o->nodes[id].refused_us;
    if (node_set_has(o->asked, id)) return;
    o->asked |= node_bit(id);
    o->nodes[id].delay_us = c->clock_us - (refused_us > o->active_us ? refused_us : o->active_us);
}

/* If the nodes hide their roles, only their writes show that an election is under way. */
static void note_step(struct outage *o, const struct cluster *c) {
    const struct step_record *r = &c->record;
    if (r->event == NODE_PROPOSE && record_is_refusal(r)) note_refusal(o, c, r->node);
    else if (r->event == NODE_PROPOSE) note_command(o, c, r->node);
    if (!node_set_has(c->live_quorum, r->node)) return;
    if (c->level < LEVEL_ROLE) {
        if (c->disks[r->node].pending > 0) o->active_us = c->clock_us;
    } else if (r->before->role != NODE_LEADER && cluster_view(c, r->node)->role == NODE_LEADER) {
        o->active_us = c->clock_us;
        o->asked = 0;
    }
}

static void note_fact(struct outage *o, const struct cluster *c, const struct fact *f) {
    const bool is_catching_up =
        f->type == FACT_RESTORE || (f->type == FACT_APPLY && f->u.applied.index <= o->index);
    if (is_catching_up && node_set_has(c->live_quorum, f->node)) o->active_us = c->clock_us;
    if (f->type == FACT_KV && kv_has_written(kv_of_fact(c, f))) o->has_served = true;
    if (f->type == FACT_REFUSE) note_refusal(o, c, f->node);
    if (f->type != FACT_ANSWER || !c->record.has_answers) return;
    o->has_served = true;
    if (node_set_has(o->asked, f->node)) o->delay_us = o->nodes[f->node].delay_us;
}

/* A node that hides its commit index may never appear to reach `index`. The outage therefore also
 * ends when the live quorum has converged. */
bool outage_observe(struct outage *o, const struct cluster *c) {
    if (!o->has_served && c->record.effects != nullptr) note_step(o, c);
    for (uint32_t i = 0; i < c->record.fact_count && !o->has_served; i++)
        note_fact(o, c, &c->record.facts[i]);
    if (!goal_is_recovering(&c->goal) || goal_has_final_requests(&c->goal)) return true;
    const node_set members = o->has_served ? liveness_members(c) : 0;
    FOR_EACH_NODE (id, members)
        if (liveness_progress(c, id) < o->index) return false;
    return members != 0;
}

uint64_t outage_length_us(const struct outage *o, const struct cluster *c) {
    return c->clock_us - o->from_us - o->delay_us;
}
