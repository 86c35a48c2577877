/* repeated_reply.c - copies a reply, and counts those that overtake it. */
#include "repeated_reply.h"

#include "cluster/world/transport.h"
#include "group.h"
#include "held_packets.h"

/* The follower lacks entries of earlier moves. */
static bool is_of_catch_up(const struct cluster *c, const struct packet *p) {
    return p->answered_term != 0 && group_is_leader(c, p->target) &&
           cluster_view(c, p->source)->last + 1 < cluster_view(c, p->target)->last;
}

void repeated_reply_choose(struct cluster *c, uint32_t slot) {
    constexpr int OVERTAKING_MAX = 3;
    struct repeated_reply *r = &c->adversary.move.repeated;
    const struct packet *p = network_packet(&c->network, slot);
    const node_id id = p->source;
    if (r->source == id && r->replies > 0) r->replies--;
    if (r->source != 0 || p->is_copy || transport_is_ordered(c, p) || !is_of_catch_up(c, p)) return;
    if (!adversary_chooses(c, CHOICE_REPEAT_REPLY, id)) return;
    held_packets_copy(c, slot, WITHHELD_REPEATED);
    *r = (struct repeated_reply){
        id, 1 + choice_take(c->choices, CHOICE_REPEAT_AFTER, id, OVERTAKING_MAX)};
}

void repeated_reply_release(struct cluster *c) {
    struct move *m = &c->adversary.move;
    if (adversary_chooses(c, CHOICE_LOSE_LEFTOVERS, m->repeated.source)) {
        held_packets_lose_others(c, m->repeated.source);
        m->is_disturbed = true;
    }
    held_packets_release(c, WITHHELD_REPEATED);
    m->repeated.source = 0;
}
