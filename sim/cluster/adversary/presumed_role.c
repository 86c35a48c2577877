/* presumed_role.c - reads the roles from the views or the decoded messages, or else from the timers, writes and packets. */
#include "presumed_role.h"

#include "cluster/world/presumed_leader.h"
#include "cluster/world/wire/wire_traffic.h"

static node_id begin_role(struct cluster *c, node_id id, enum node_role role) {
    struct presumed_roles *roles = &c->adversary.roles;
    roles->nodes[id] = (struct presumed_role){.role = role, .since_step = c->record.number};
    if (role == NODE_LEADER) roles->leader = id;
    return id;
}

static node_id observe_view(struct cluster *c, node_id id) {
    const struct node_view *before = c->record.before, *after = cluster_view(c, id);
    if (before->role == after->role && before->term == after->term) return 0;
    const bool is_follower = after->role != NODE_CANDIDATE && after->role != NODE_LEADER;
    begin_role(c, id, is_follower ? NODE_FOLLOWER : after->role);
    return is_follower ? 0 : id;
}

static node_id observe_messages(struct cluster *c, node_id id) {
    const struct sent_role *shown = &c->processes[id].sent_role;
    if (shown->step != c->record.number) return 0;
    const bool is_follower = shown->role != NODE_CANDIDATE && shown->role != NODE_LEADER;
    begin_role(c, id, is_follower ? NODE_FOLLOWER : shown->role);
    return is_follower ? 0 : id;
}

static bool has_sent_to_all(const struct cluster *c, node_id id) {
    node_set missing = cluster_voters(c) & ~node_bit(id);
    for (uint32_t i = 0; i < c->driver->sent(c); i++)
        missing &= ~node_bit(c->effects.packets[i].target);
    return missing == 0;
}

/* The timers of a leader send heartbeats, and may write batches. */
static node_id observe_signs(struct cluster *c, node_id id) {
    struct presumed_role *own = &c->adversary.roles.nodes[id];
    if (own->role == NODE_LEADER && leader_has_signs(c, id)) return 0;
    const bool has_written = c->effects.write != 0;
    if (c->record.event == NODE_TIMEOUT && (has_written || c->driver->sent(c) > 0)) {
        own->has_timed_out = has_written || own->role != NODE_LEADER;
        own->has_written = false;
    }
    own->has_written = own->has_written || has_written;
    if (!has_sent_to_all(c, id)) return 0;
    if (own->has_timed_out) return own->has_written ? begin_role(c, id, NODE_CANDIDATE) : 0;
    const bool has_won = own->role == NODE_CANDIDATE && c->record.cause.event != NODE_TIMEOUT;
    return has_won ? begin_role(c, id, NODE_LEADER) : 0;
}

/* A node that acknowledges a write may have forwarded it. */
static node_id observe_acknowledgement(struct cluster *c) {
    const node_id id = leader_presumed(c, ~c->adversary.round.away);
    const bool is_known =
        id == c->adversary.roles.leader && presumed_role(c, id)->role == NODE_LEADER;
    return id == 0 || is_known ? 0 : begin_role(c, id, NODE_LEADER);
}

/* The steps of a crash are not all observed, so the count of starts shows a new incarnation. */
node_id presumed_role_observe(struct cluster *c, bool has_acknowledged) {
    struct presumed_roles *roles = &c->adversary.roles;
    const node_id id = c->record.node;
    if (!c->processes[id].is_alive) return 0;
    if (roles->start_counts[id] != c->processes[id].start_count) begin_role(c, id, NODE_FOLLOWER);
    roles->start_counts[id] = c->processes[id].start_count;
    if (c->level >= LEVEL_ROLE) return observe_view(c, id);
    if (wire_shows_roles(c)) return observe_messages(c, id);
    return has_acknowledged ? observe_acknowledgement(c) : observe_signs(c, id);
}
