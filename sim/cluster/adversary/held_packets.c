/* held_packets.c - holds and releases packets. They stay in the queue, where moves pass over them. */
#include "held_packets.h"

#include "cluster/world/perform.h"
#include "group.h"

/* Each event of a move pays for passing over the held packets. */
constexpr int LATE_MAX = 24;

struct packet *held_packets_at(struct cluster *c, uint32_t position) {
    const struct event event = queue_at(&c->queue, position);
    return event_type(event) == EVENT_PACKET ? network_packet(&c->network, event.item) : nullptr;
}

static node_set ends_of(const struct packet *p) {
    return node_bit(p->source) | node_bit(p->target);
}

void held_packets_release_one(struct packet *p) {
    p->withheld = WITHHELD_NO;
    p->is_late = true;
}

bool held_packets_hold_late(struct cluster *c, struct packet *p, enum node_role role) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < c->queue.count; i++) {
        const struct packet *other = held_packets_at(c, i);
        count += other != nullptr && other->withheld == WITHHELD_LATE;
    }
    if (count >= LATE_MAX) return false;
    p->withheld = WITHHELD_LATE;
    p->target_role = (uint8_t)role;
    return true;
}

static bool hold_late(struct cluster *c, struct packet *p, enum choice_label label) {
    return adversary_chooses(c, label, p->target) &&
           held_packets_hold_late(c, p, cluster_view(c, p->target)->role);
}

bool held_packets_choose(struct cluster *c, struct packet *p) {
    struct move *m = &c->adversary.move;
    const node_id end = m->outliving == OUTLIVING_REPLIES ? p->target : p->source;
    if (m->outliving != OUTLIVING_NONE && end == m->actor) {
        p->withheld = WITHHELD_OUTLIVING;
        c->adversary.abandoned = (struct abandoned_move){
            .kind = m->kind, .actor = m->actor, .successor = m->is_given_up ? m->target : 0};
    } else if (!hold_late(c, p, CHOICE_HOLD_PACKET)) {
        return false;
    }
    m->is_disturbed = true;
    return true;
}

void held_packets_copy(struct cluster *c, uint32_t slot, enum withheld reason) {
    const uint64_t newest = network_newest(&c->network);
    if (action_perform(c, &(struct action){.type = ACTION_DUPLICATE, .slot = slot}) == ACTION_OK)
        network_packet(&c->network, network_after(&c->network, newest))->withheld = (uint8_t)reason;
}

static void lose(struct cluster *c, uint32_t position) {
    const uint32_t slot = queue_take(&c->queue, position).item;
    action_perform(c, &(struct action){.type = ACTION_DROP, .slot = slot});
}

void held_packets_lose_others(struct cluster *c, node_id id) {
    for (uint32_t i = c->queue.count; i-- > 0;) {
        const struct packet *p = held_packets_at(c, i);
        if (p != nullptr && p->withheld == WITHHELD_NO && node_set_has(ends_of(p), id)) lose(c, i);
    }
}

void held_packets_release(struct cluster *c, enum withheld reason) {
    for (uint32_t i = 0; i < c->queue.count; i++) {
        struct packet *p = held_packets_at(c, i);
        if (p != nullptr && p->withheld == reason) held_packets_release_one(p);
    }
}

node_set held_packets_outliving_ends(const struct cluster *c) {
    node_set ends = 0;
    for (uint32_t i = 0; i < c->queue.count; i++) {
        const struct event event = queue_at(&c->queue, i);
        if (event_type(event) != EVENT_PACKET) continue;
        const struct packet *p = &c->network.packets[event.item];
        if (p->withheld == WITHHELD_OUTLIVING) ends |= ends_of(p);
    }
    return ends;
}

static void sort_leftovers(struct cluster *c, node_set group) {
    const bool loses_all = adversary_chooses(c, CHOICE_LOSE_LEFTOVERS, 0);
    for (uint32_t i = c->queue.count; i-- > 0;) {
        struct packet *p = held_packets_at(c, i);
        if (p == nullptr || p->withheld != WITHHELD_NO || hold_late(c, p, CHOICE_HOLD_LEFTOVER))
            continue;
        if (loses_all || (ends_of(p) & ~group) != 0) lose(c, i);
    }
}

/* A late packet is most dangerous when its target has the same role again. Returns their sources. */
static node_set release_late(struct cluster *c, node_id target) {
    node_set sources = 0;
    for (uint32_t i = 0; i < c->queue.count; i++) {
        struct packet *p = held_packets_at(c, i);
        if (p == nullptr || p->withheld != WITHHELD_LATE || p->target != target) continue;
        const bool has_same_role = p->target_role == cluster_view(c, target)->role;
        if (!adversary_chooses(c, has_same_role ? CHOICE_RELEASE : CHOICE_RELEASE_ODD, target))
            continue;
        held_packets_release_one(p);
        sources |= node_bit(p->source);
    }
    return sources;
}

void held_packets_begin_move(struct cluster *c) {
    struct move *m = &c->adversary.move;
    sort_leftovers(c, m->group);
    if (adversary_chooses(c, CHOICE_LATE_PACKETS, 0)) {
        const node_set sources = release_late(c, group_choose_node(c, m->group));
        m->is_disturbed = m->is_disturbed || sources != 0;
        m->group |= sources;
    }
    if (m->releases) m->group |= held_packets_outliving_ends(c);
    if (m->kind == MOVE_RELEASE) held_packets_release(c, WITHHELD_OUTLIVING);
    if (c->adversary.abandoned.actor != 0 || m->kind == MOVE_WAIT) return;
    m->is_given_up =
        m->kind == MOVE_TRANSFER && adversary_chooses(c, CHOICE_LATE_TRANSFER, m->actor);
    m->outliving = m->is_given_up ? OUTLIVING_REQUESTS
                                  : (enum outliving)choice_take(c->choices, CHOICE_OUTLIVE,
                                                                m->actor, OUTLIVING_COUNT);
    /* A leader answers a follower's request only if it has a quorum without that follower. */
    if (m->outliving == OUTLIVING_REPLIES && m->requests > 0 && m->leader != m->actor)
        m->group = cluster_ids(c);
}
