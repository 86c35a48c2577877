/* move_choice.c - first continues what earlier moves have begun, and otherwise draws a move by its
 * weight. Each function returns a choice without an actor if it has none. */
#include "move_choice.h"

#include "group.h"
#include "held_packets.h"
#include "move_table.h"

static const struct move_choice no_move = {.kind = MOVE_WAIT};

static struct move_choice choose_actor(struct cluster *c, enum move_kind kind, node_set among) {
    node_set actors = 0;
    FOR_EACH_NODE (id, among & group_running(c))
        if (move_table[kind].suits(c, id)) actors |= node_bit(id);
    node_id actor = move_table[kind].prefers_newest_leader ? cluster_leader(c, actors) : 0;
    if (actor == 0 || !adversary_chooses(c, CHOICE_VICTIM, actor))
        actor = group_choose_node(c, actors);
    return (struct move_choice){.kind = kind, .actor = actor};
}

/* ---- after packets have outlived their move ---- */

static void give_up(struct cluster *c) {
    held_packets_release(c, WITHHELD_OUTLIVING);
    c->adversary.abandoned.actor = 0;
}

static struct move_choice forget_request(struct cluster *c, node_id actor) {
    enum { KEEPS_WAITING, ACTOR_RESTARTS, PEER_RESTARTS, NEW_TERM, WAY_COUNT };
    const node_set ends = held_packets_outliving_ends(c), self = node_bit(actor);
    c->adversary.restarted &= ~ends;
    switch (choice_take(c->choices, CHOICE_FORGET, actor, WAY_COUNT)) {
    case ACTOR_RESTARTS: return choose_actor(c, MOVE_RESTART, self);
    case PEER_RESTARTS: return choose_actor(c, MOVE_RESTART, ends & ~self);
    case NEW_TERM: return choose_actor(c, MOVE_ELECT, ~self);
    default: return no_move;
    }
}

/* The old packets can do harm only if what they say is no longer true. */
static struct move_choice outdate(struct cluster *c) {
    struct move_choice choice = choose_actor(c, MOVE_WRITE, cluster_ids(c));
    choice.reaches_all = true;
    return choice;
}

/* A leader gives a transfer up after an election timeout (D 3.10), but its request may still arrive. The
 * successor then gets a write, and the old leader, which has not heard of the election, a read. */
static struct move_choice continue_late_transfer(struct cluster *c) {
    enum { GIVES_UP = 1, ARRIVES, WRITE };
    const struct abandoned_move old = c->adversary.abandoned;
    const node_set leader = node_bit(old.actor), successor = node_bit(old.successor);
    struct move_choice choice;
    if (old.age == GIVES_UP) choice = choose_actor(c, MOVE_OUTLAST, leader);
    else if (old.age == ARRIVES) choice = choose_actor(c, MOVE_RELEASE, leader);
    else if (old.age == WRITE) choice = choose_actor(c, MOVE_WRITE, successor);
    else choice = choose_actor(c, MOVE_READ, leader);
    choice.reaches_all = old.age <= WRITE;
    choice.shunned = old.age == GIVES_UP ? successor : old.age == WRITE ? leader : 0;
    if (choice.actor == 0 || old.age > WRITE) give_up(c);
    return choice;
}

/* A deposed leader must be elected again first. If the actor cannot repeat its move for long, the
 * packets become leftovers. */
static struct move_choice continue_abandoned(struct cluster *c) {
    struct abandoned_move *old = &c->adversary.abandoned;
    if (old->actor == 0) return no_move;
    old->age++;
    if (old->successor != 0) return continue_late_transfer(c);
    if (old->age == 1) return forget_request(c, old->actor);
    if (old->age == 2 && adversary_chooses(c, CHOICE_OUTDATE, old->actor)) return outdate(c);
    if (!adversary_chooses(c, CHOICE_REPEAT_MOVE, old->actor)) return no_move;
    struct move_choice choice = choose_actor(c, old->kind, node_bit(old->actor));
    choice.repeats = choice.actor != 0;
    if (choice.repeats) return choice;
    if (adversary_chooses(c, CHOICE_GIVE_UP, old->actor)) {
        give_up(c);
        return no_move;
    }
    const bool needs_office = old->kind != MOVE_READ && old->kind != MOVE_FORWARD;
    return needs_office ? choose_actor(c, MOVE_ELECT, node_bit(old->actor)) : no_move;
}

/* ---- after a crash between two writes, or an interruption ---- */

/* A node whose state has just changed in a rare way is asked for its vote, by a candidate
 * that it may have to refuse: one with an older log, or one that competes for its present term. */
static struct move_choice choose_rival(struct cluster *c, node_id voter) {
    node_set stale = 0, earlier = 0;
    FOR_EACH_NODE (id, cluster_ids(c) & ~node_bit(voter)) {
        if (!group_may_vote(c, voter, id)) stale |= node_bit(id);
        if (cluster_view(c, id)->term < cluster_view(c, voter)->term) earlier |= node_bit(id);
    }
    struct move_choice choice = choose_actor(c, MOVE_STAND, stale | earlier);
    choice.target = voter;
    return choice;
}

/* A node that the others would refuse stands all the same. It has only one move for that. */
static struct move_choice elect_survivor(struct cluster *c) {
    struct split_crash *split = &c->adversary.split;
    if (split->is_standing) split->candidate = 0;
    split->is_standing = split->candidate != 0;
    if (!split->is_standing) return no_move;
    const struct move_choice choice = choose_actor(c, MOVE_ELECT, node_bit(split->candidate));
    return choice.actor != 0 ? choice : choose_actor(c, MOVE_STAND, node_bit(split->candidate));
}

static struct move_choice challenge_survivor(struct cluster *c) {
    const node_id id = c->adversary.split.survivor;
    if (id == 0 || !adversary_chooses(c, CHOICE_RIVAL, id)) return no_move;
    const struct move_choice choice = choose_rival(c, id);
    if (choice.actor != 0) c->adversary.split.survivor = 0;
    return choice;
}

/* ---- any move ---- */

/* A drawn kind is accepted with the probability of its label. So its weight is a setting of the seed,
 * which the fuzzer can reuse. */
static struct move_choice draw_move(struct cluster *c, node_set among, uint32_t excluded_kinds) {
    constexpr int DRAWS_MAX = 100;
    for (uint32_t i = 0; i < DRAWS_MAX; i++) {
        const uint32_t kind = choice_take(c->choices, CHOICE_MOVE_KIND, 0, MOVE_DRAWN_COUNT);
        if ((excluded_kinds >> kind & 1) || !adversary_chooses(c, move_table[kind].label, 0))
            continue;
        const struct move_choice choice = choose_actor(c, (enum move_kind)kind, among);
        if (choice.actor != 0) return choice;
    }
    return no_move;
}

/* The state in which a node was interrupted is short-lived. Heartbeats and waiting would end it. */
static struct move_choice follow_up(struct cluster *c) {
    const node_id id = c->adversary.interrupted;
    if (id == 0 || !adversary_chooses(c, CHOICE_FOLLOW_UP, id)) return no_move;
    if (adversary_chooses(c, CHOICE_CHALLENGE, id)) return choose_rival(c, id);
    return draw_move(c, node_bit(id), 1u << MOVE_HEARTBEAT | 1u << MOVE_WAIT);
}

static struct move_choice replace_leader(struct cluster *c) {
    if (cluster_leader(c, cluster_ids(c)) != 0 || !adversary_chooses(c, CHOICE_REPLACE_LEADER, 0))
        return no_move;
    return choose_actor(c, MOVE_ELECT, cluster_ids(c));
}

/* ---- level 0 ---- */

/* Without roles, only timed moves let the nodes do anything together, so one follows every other move. */
static struct move_choice choose_without_roles(struct cluster *c) {
    const struct adversary *a = &c->adversary;
    const uint32_t kinds = 1u << MOVE_COMPACT | 1u << MOVE_RESTART | 1u << MOVE_LEAVE_BEHIND;
    struct move_choice choice = no_move;
    if (a->move.kind == MOVE_CATCH_UP && a->interrupted != 0)
        choice = draw_move(c, node_bit(a->interrupted), ~kinds);
    else if (a->move.kind == MOVE_CATCH_UP)
        choice = choose_actor(c, MOVE_LEAVE_BEHIND, cluster_ids(c));
    if (choice.actor != 0) return choice;
    const node_id actor = a->move.actor != 0 ? a->move.actor : a->preferred;
    return (struct move_choice){.kind = MOVE_CATCH_UP, .actor = actor};
}

struct move_choice move_choose(struct cluster *c) {
    const struct move *last = &c->adversary.move;
    if (c->level == LEVEL_CALLS) return choose_without_roles(c);
    if (last->kind == MOVE_LEAVE_BEHIND)
        return (struct move_choice){.kind = MOVE_CATCH_UP, .actor = last->actor};
    struct move_choice choice = elect_survivor(c);
    if (choice.actor == 0) choice = challenge_survivor(c);
    if (choice.actor == 0) choice = continue_abandoned(c);
    if (choice.actor == 0) choice = follow_up(c);
    if (choice.actor == 0) choice = replace_leader(c);
    return choice.actor != 0 ? choice : draw_move(c, cluster_ids(c), 0);
}
