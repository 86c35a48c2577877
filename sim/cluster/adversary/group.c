/* group.c - the shapes of groups. */
#include "group.h"

#include "cluster/world/perform.h"

node_set group_running(const struct cluster *c) {
    node_set set = 0;
    FOR_EACH_NODE (id, cluster_ids(c)) {
        const struct process *p = &c->processes[id];
        if (p->is_alive && p->has_started && p->shutdown == SHUTDOWN_NONE) set |= node_bit(id);
    }
    return set;
}

node_set group_peers(const struct cluster *c, node_id id) {
    const struct node_members m = cluster_members(c, id);
    return node_members_all(&m) & group_running(c) & ~node_bit(id);
}

bool group_is_quorum(const struct cluster *c, node_id id, node_set group) {
    const struct node_members m = cluster_members(c, id);
    return cluster_is_working_quorum(c, &m, group);
}

bool group_may_vote(const struct cluster *c, node_id voter, node_id candidate) {
    const struct node_view *own = cluster_view(c, voter), *other = cluster_view(c, candidate);
    if (own->is_recovering) return false;
    return own->last_term != other->last_term ? own->last_term < other->last_term
                                              : own->last <= other->last;
}

static node_id choose_evenly(struct cluster *c, node_set among) {
    if (among == 0) return 0;
    uint32_t skipped = choice_take(c->choices, CHOICE_MOVE_NODE, 0, node_set_count(among));
    while (skipped-- > 0) among &= among - 1;
    return node_set_first(among);
}

node_id group_choose_node(struct cluster *c, node_set among) {
    const node_id preferred = c->adversary.preferred;
    if (node_set_has(among, preferred) && adversary_chooses(c, CHOICE_PREFER, preferred))
        return preferred;
    return choose_evenly(c, among);
}

node_set group_choose_quorum(struct cluster *c, node_id id, node_set first, node_set among) {
    const struct node_members m = cluster_members(c, id);
    node_set group = first;
    among &= members_voting(&m);
    while ((among & ~group) != 0 && !cluster_is_working_quorum(c, &m, group))
        group |= node_bit(choose_evenly(c, among & ~group));
    return group;
}

enum shape { ALL, QUORUM, QUORUM_WITHOUT_PEER, PAIR, MINORITY, ALONE };

static node_set choose_shape(struct cluster *c, node_id id, const enum shape *shapes,
                             uint32_t count) {
    const enum shape shape = shapes[choice_take(c->choices, CHOICE_GROUP, id, count)];
    const node_set self = node_bit(id), peers = group_peers(c, id);
    if (shape == ALL || peers == 0) return cluster_ids(c);
    if (shape == ALONE) return self;
    if (shape == QUORUM) return group_choose_quorum(c, id, self, peers);
    const node_set peer = node_bit(group_choose_node(c, peers));
    if (shape == PAIR) return self | peer;
    if (shape == QUORUM_WITHOUT_PEER) return group_choose_quorum(c, id, self, peers & ~peer);
    const node_set quorum = group_choose_quorum(c, id, self | peer, peers);
    return quorum & ~node_bit(choose_evenly(c, quorum & ~self));
}

node_set group_choose(struct cluster *c, node_id id) {
    static const enum shape shapes[] = {ALL, QUORUM, QUORUM, QUORUM_WITHOUT_PEER, PAIR, PAIR};
    return choose_shape(c, id, shapes, sizeof shapes / sizeof shapes[0]);
}

node_set group_choose_any(struct cluster *c, node_id id) {
    static const enum shape shapes[] = {ALL,  QUORUM, QUORUM,   QUORUM_WITHOUT_PEER,
                                        PAIR, PAIR,   MINORITY, ALONE};
    return choose_shape(c, id, shapes, sizeof shapes / sizeof shapes[0]);
}

/* Each action is a statement that the shrinker must try to remove, so none is needless. */
void group_connect(struct cluster *c, node_set group) {
    const node_set others = cluster_ids(c) & ~group;
    node_set surplus = 0, missing = 0;
    FOR_EACH_NODE (id, cluster_ids(c)) {
        const node_set wanted = node_set_has(group, id) ? others : group;
        surplus |= c->network.cut[id] & ~wanted;
        missing |= wanted & ~c->network.cut[id];
    }
    if (surplus != 0) action_perform(c, &(struct action){.type = ACTION_HEAL});
    if ((surplus | missing) != 0 && others != 0)
        action_perform(c, &(struct action){.type = ACTION_PARTITION, .u.links = {group, others}});
}
