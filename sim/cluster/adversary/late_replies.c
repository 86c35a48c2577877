/* late_replies.c - recognizes replies by the steps that their sources have heard of. */
#include "late_replies.h"

#include "cluster/world/perform.h"
#include "cluster/world/transport.h"
#include "cluster/world/wire/wire_traffic.h"
#include "group.h"
#include "held_packets.h"
#include "presumed_role.h"

/* Only a reply has another `target_role` than NODE_FOLLOWER. */
static void release_link(struct cluster *c, node_id source, node_id target, enum node_role role) {
    for (uint32_t i = 0; i < c->queue.count; i++) {
        struct packet *p = held_packets_at(c, i);
        if (p == nullptr || p->withheld != WITHHELD_LATE) continue;
        if (p->source != source || p->target != target) continue;
        if (p->target_role != role) p->target_role = NODE_FOLLOWER;
        held_packets_release_one(p);
    }
}

const struct packet *late_replies_blocking(struct cluster *c) {
    for (uint32_t i = 0; i < c->queue.count; i++) {
        const struct packet *p = held_packets_at(c, i);
        if (p != nullptr && p->withheld == WITHHELD_LATE && transport_is_ordered(c, p)) return p;
    }
    return nullptr;
}

/* A deposed leader gets replies only while it is cut off together with some followers. */
static bool is_reply(const struct cluster *c, const struct packet *p) {
    const struct adversary *a = &c->adversary;
    const struct presumed_role *target = presumed_role(c, p->target);
    if (target->role == NODE_FOLLOWER || p->echo_step < target->since_step) return false;
    if (!c->processes[p->target].is_alive || network_is_cut(&c->network, p->source, p->target))
        return false;
    if (wire_shows_roles(c))
        return wire_packet_has(
            c, p, target->role == NODE_CANDIDATE ? wire_is_vote : wire_is_acknowledgement);
    if (p->is_of_timer) return false;
    if (target->role == NODE_CANDIDATE) return p->source != a->roles.leader;
    return p->target == a->roles.leader || node_set_has(a->round.away, p->target);
}

/* If too many packets wait on a link, all of them arrive. */
static bool hold_behind(struct cluster *c, struct packet *p) {
    if (!held_packets_hold_late(c, p, NODE_FOLLOWER)) {
        release_link(c, p->source, p->target, NODE_FOLLOWER);
        return false;
    }
    return true;
}

bool late_replies_hold(struct cluster *c, struct packet *p) {
    if (p->withheld != WITHHELD_NO) return true;
    const struct packet *blocking = transport_is_ordered(c, p) ? late_replies_blocking(c) : nullptr;
    if (blocking != nullptr)
        return blocking->source == p->source && blocking->target == p->target && hold_behind(c, p);
    if (!is_reply(c, p)) return false;
    const enum node_role role = presumed_role(c, p->target)->role;
    const bool is_ordered = transport_is_ordered(c, p);
    if (is_ordered && node_is_server(c->impl) && (c->adversary.late.served_roles >> role & 1))
        return false;
    const enum choice_label label =
        role == NODE_LEADER ? CHOICE_HOLD_ACKNOWLEDGEMENT : CHOICE_HOLD_VOTE;
    if (!adversary_chooses(c, label, p->target)) return false;
    if (is_ordered) c->adversary.late.blocked_us = c->clock_us;
    return held_packets_hold_late(c, p, role);
}

/* A comeback needs two elections, or three if the wrong node wins one. */
void late_replies_give_up(struct cluster *c) {
    constexpr int ELECTIONS_MAX = 3;
    const struct packet *p = late_replies_blocking(c);
    if (p != nullptr && c->clock_us - c->adversary.late.blocked_us >
                            (uint64_t)ELECTIONS_MAX * c->config.election_us_max)
        release_link(c, p->source, p->target, NODE_FOLLOWER);
}

/* A link that is cut is healed for the rest of the round. A candidate that has been cut off has an old log, so
 * an old vote does the most harm there. */
void late_replies_release(struct cluster *c, node_id id) {
    const enum node_role role = presumed_role(c, id)->role;
    assert(role != NODE_FOLLOWER);
    node_set sources = 0;
    for (uint32_t i = 0; i < c->queue.count; i++) {
        const struct packet *p = held_packets_at(c, i);
        if (p != nullptr && p->withheld == WITHHELD_LATE && p->target == id &&
            p->target_role == role)
            sources |= node_bit(p->source);
    }
    const bool is_comeback = c->adversary.round.comeback != COMEBACK_NONE;
    FOR_EACH_NODE (source, sources) {
        if (!is_comeback && !adversary_chooses(c, CHOICE_RELEASE, id)) continue;
        if (network_is_cut(&c->network, source, id))
            action_perform(c, &(struct action){.type = ACTION_JOIN, .source = source, .node = id});
        release_link(c, source, id, role);
        c->adversary.round.comeback = COMEBACK_NONE;
        c->adversary.round.successor = 0;
        if (is_comeback) c->aftermath_us = 0;
    }
}

void late_replies_arrive(struct cluster *c, const struct packet *p) {
    if (!p->is_late || p->target_role == NODE_FOLLOWER) return;
    c->adversary.late.arrivals[p->target] = (struct late_arrival){p->order, p->target_role};
}

/* A node that is busy handles the packet in a later step. */
void late_replies_count(struct cluster *c) {
    struct late_replies *l = &c->adversary.late;
    const struct cause *cause = &c->record.cause;
    const struct late_arrival arrival = l->arrivals[c->record.node];
    if (cause->source == 0 || arrival.order == 0 || cause->order != arrival.order) return;
    l->arrivals[c->record.node].order = 0;
    if (cause->is_rejected || presumed_role(c, c->record.node)->role != arrival.role) return;
    l->served_roles |= 1u << arrival.role;
    cluster_cover(c,
                  arrival.role == NODE_LEADER ? COVERAGE_LATE_ACKNOWLEDGEMENT : COVERAGE_LATE_VOTE);
}
