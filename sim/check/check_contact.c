/* check_contact.c - what a message of the live leader, and an answer to it, show (5.2, D 6.2).
 *
 * "A server remains in follower state as long as it receives valid RPCs from a leader": each message
 * that a follower answers restarts its election timer, even if it rejects the entries. An example:
 *
 *     n1 leads term 2 --append--> n3, whose log is too short --rejects--> n1
 *     The timer of n3, which was set before that, runs out: n3 must not start an election.
 *
 * Likewise a leader steps down by check-quorum only if no majority has answered, and a rejection is
 * an answer. A leader that has heard from a majority since its last heartbeat has no reason.
 *
 * An implementation may also leave its timer alone, and compare the time of the last contact when
 * the timer runs out; a leader may do the same. Only what happens within the shortest election
 * timeout after the contact is therefore wrong. Steps of nodes without NODE_IS_PROMPT are not judged:
 * they may be about another packet. */
#include "rules.h"

void check_contact_start(struct checks *k, const struct observation *o) {
    k->nodes[o->node].unheeded = 0;
    k->nodes[o->node].answered = 0;
}

static void note_packet(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct node_view *v = o->after;
    bool is_led = v->role == NODE_FOLLOWER && v->term > 0 && o->step->cause.led_term == v->term;
    if (o->step->effects->timer != NODE_TIMER_KEEP) {
        n->unheeded = 0;
    } else if (is_led && observed_reply(o)) {
        n->unheeded = o->step->source;
        n->contact_us = o->cluster->clock_us;
    }
    /* The answer of a node that is no member yet does not count when it becomes one, and that of a
     * node that has lost entries may be older than the loss. */
    bool may_count =
        !(n->answered >> o->step->source & 1) && k->nodes[o->step->source].corrupted_in == 0;
    if (v->role == NODE_LEADER && o->step->cause.answered_term == v->term && may_count)
        n->answered |= node_bit(o->step->source) & node_members_all(shadow_acting(k, o->node));
}

static bool is_recent(const struct checks *k, const struct observation *o) {
    uint64_t since_us = o->cluster->clock_us - k->nodes[o->node].contact_us;
    return since_us < o->cluster->config.election_us_min;
}

static void check_follower(struct checks *k, const struct observation *o) {
    node_id leader = k->nodes[o->node].unheeded;
    if (leader == 0 || o->before->role != NODE_FOLLOWER || o->after->role == NODE_FOLLOWER) return;
    if (!is_recent(k, o)) return;
    check_fail(&k->found, MESSAGE_TIMER_NOT_RESET, .node = o->node, .term = o->before->term,
               .leader = leader);
}

/* A leader may also step down because it was removed, or because its disk hangs. */
static void check_leader(struct checks *k, const struct observation *o) {
    bool has_left = o->before->role == NODE_LEADER && o->after->role != NODE_LEADER;
    if (!has_left || o->after->term != o->before->term || o->step->effects->shut_down) return;
    const struct node_members *m = shadow_acting(k, o->node);
    node_set heard = k->nodes[o->node].answered | node_bit(o->node);
    if (!node_set_has(m->voters, o->node) || k->nodes[o->node].pending > 0) return;
    if (!node_is_quorum(m, heard) || !is_recent(k, o)) return;
    check_fail(&k->found, MESSAGE_NEEDLESS_STEP_DOWN, .node = o->node, .term = o->after->term);
}

void check_contact_step(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    if (o->step->source != 0) {
        note_packet(k, o);
        return;
    }
    check_follower(k, o);
    check_leader(k, o);
    if (o->step->effects->timer == NODE_TIMER_KEEP) return;
    n->unheeded = 0;
    n->answered = 0;
    n->contact_us = o->cluster->clock_us;
}

/* While the answers of a majority give a leader its lease, nobody else is elected (D 6.4.1). A read
 * that it serves by its lease after that may miss what the new leader commits. */
void check_contact_serve(struct checks *k, const struct observation *o) {
    const struct node_view *view = o->after;
    const struct leader_record *newest = leader_of(k, k->term_max);
    if (!o->fact->u.read.is_lease || view->role != NODE_LEADER || newest == NULL) return;
    if (newest->term <= view->term) return;
    check_fail(&k->found, MESSAGE_STALE_LEASE, .node = o->node, .term = view->term,
               .leader = newest->leader, .new_term = newest->term);
}
