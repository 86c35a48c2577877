/* presumed_leader.c - finds the leader in the nodes' reports, or in their traffic. */
#include "presumed_leader.h"

#include "cluster/world/wire/wire_traffic.h"

/* Without terms, the node that has named itself last is the newest leader. */
static node_id newest_named_leader(const struct cluster *c, node_set among) {
    struct named_leader newest = {0};
    FOR_EACH_NODE (id, among & cluster_ids(c)) {
        const struct named_leader *n = &c->processes[id].named;
        if (!c->processes[id].is_alive || n->id != id) continue;
        if (n->term != newest.term ? n->term > newest.term : n->step >= newest.step) newest = *n;
    }
    return newest.id;
}

node_id leader_reported(const struct cluster *c, node_set among) {
    if (c->level >= LEVEL_ROLE) return cluster_leader(c, among);
    return wire_shows_roles(c) ? wire_leader(c, among) : newest_named_leader(c, among);
}

struct named_leader leader_named_by(const struct cluster *c, node_id id) {
    const struct sent_role *shown = &c->processes[id].sent_role;
    if (!wire_shows_roles(c)) return c->processes[id].named;
    return (struct named_leader){shown->leader, shown->term, shown->step};
}

/* A node that could name itself needs recent signs. Any other keeps the role until a rival shows. */
node_id leader_presumed(const struct cluster *c, node_set among) {
    node_id leader = leader_reported(c, among);
    if (leader != 0 || c->level >= LEVEL_ROLE || wire_shows_roles(c)) return leader;
    uint64_t latest_us = node_names_leader(c->impl) ? c->clock_us : 0;
    FOR_EACH_NODE (id, among & cluster_ids(c)) {
        if (!c->processes[id].is_alive || c->processes[id].leads_us <= latest_us) continue;
        latest_us = c->processes[id].leads_us;
        leader = id;
    }
    return leader;
}

bool leader_has_signs(const struct cluster *c, node_id id) {
    const struct process *p = &c->processes[id];
    return p->is_alive && p->leads_us != 0 &&
           p->leads_us + c->config.election_us_min / 2 > c->clock_us;
}

node_id leader_acting(const struct cluster *c) {
    node_id leader = leader_reported(c, cluster_ids(c));
    FOR_EACH_NODE (id, wire_shows_roles(c) || leader_has_signs(c, leader) ? 0 : cluster_ids(c))
        if (leader_has_signs(c, id) && c->processes[id].leads_us > c->processes[leader].leads_us)
            leader = id;
    return leader;
}

/* Signs add up to at most an election timeout, so that a follower's rare probe outweighs no heartbeats. */
static void add_sign(struct cluster *c, node_id id, uint64_t weight_us) {
    uint64_t *until_us = &c->processes[id].leads_us;
    const uint64_t limit_us = c->clock_us + c->config.election_us_min;
    *until_us = (*until_us > c->clock_us ? *until_us : c->clock_us) + weight_us;
    if (*until_us > limit_us) *until_us = limit_us;
}

void leader_note_answer(struct cluster *c, node_id asker) {
    add_sign(c, asker, 2 * (uint64_t)c->config.heartbeat_us);
}

void leader_note_write(struct cluster *c, node_id id) {
    const bool may_forward = node_varies(c->impl, HOST_FORWARDS);
    add_sign(c, id, may_forward ? 1 : c->config.election_us_min);
}
