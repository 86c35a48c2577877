/* check_contact.c - a message of the leader, and a reply to it, are signs of life (5.2, D 6.2).
 *
 * "A server remains in follower state as long as it receives valid RPCs from a leader": each message
 * that a follower answers resets its election timer, even if it rejects the entries. An example:
 *
 *     n1 leads term 2 --append--> n3, whose log is too short --rejects--> n1
 *     The timer of n3, which was set before that, expires: n3 must not start an election.
 *
 * Likewise a leader steps down by check-quorum only if no quorum has replied, and a rejection is a
 * reply. A leader that has heard from a quorum since its last timer has no reason to step down.
 *
 * A node may reset a timer, count ticks, or compare the time of the last contact when its timer
 * expires. The rules therefore measure time, on the node's own clock. That clock jumps ahead when a
 * scenario fires a hosted node's timer early. The clock of a node of node.h does not, but its effects
 * show the reset. */
#include "rules.h"

#include "contact_report.h"
#include "read_report.h"

void check_contact_start(struct checks *k, const struct observation *o) {
    k->nodes[o->node].heard_leader = 0;
    k->nodes[o->node].answered = 0;
}

/* ---- timers ---- */

static bool is_recent(const struct checks *k, const struct observation *o, uint64_t limit_us) {
    return o->step->cause.now_us - k->nodes[o->node].contact_us < limit_us;
}

/* A node may count its timeout in ticks of a heartbeat interval, of which the first can come at once. */
static uint64_t earliest_election_us(const struct cluster_config *config) {
    uint64_t ticks = config->election_us_min / config->heartbeat_us;
    return ticks > 0 ? (ticks - 1) * config->heartbeat_us : 0;
}

static void check_follower(struct checks *k, const struct observation *o) {
    node_id leader = k->nodes[o->node].heard_leader;
    if (leader == 0 || o->after->role == NODE_FOLLOWER) return;
    if (!is_recent(k, o, earliest_election_us(&o->cluster->config))) return;
    contact_report_timeout(k, o, leader);
}

/* A leader may also step down because it was removed, or because its disk hangs. For all it knows, the
 * disk hangs while the end of a sync waits in its inbox. If the node has stopped in this step, its
 * pending writes are gone, and the reason is unknown. */
static void check_leader(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    bool has_left = o->before->role == NODE_LEADER && o->after->role != NODE_LEADER;
    if (!has_left || o->after->term != o->before->term) return;
    if (!c->processes[o->node].is_alive) return;
    const struct node_members *m = shadow_acting(k, o->node);
    if (!node_set_has(m->voters, o->node)) return;
    if (c->disks[o->node].pending > 0 || cluster_backlog(c, o->node) > 0) return;
    node_set heard = k->nodes[o->node].answered;
    if (heard != 0 && !is_recent(k, o, c->config.election_us_min)) return;
    heard |= node_bit(o->node);
    if (!cluster_is_working_quorum(c, m, heard)) return;
    contact_report_step_down(k, o, heard);
}

/* ---- packets ---- */

/* The reply of a node that is no member yet does not count when it becomes one, and that of a node
 * that has lost entries may be older than the loss. */
static void note_reply(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct cause *cause = &o->step->cause;
    if (cause->answered_term != o->after->term || node_set_has(n->answered, cause->source)) return;
    if (k->nodes[cause->source].corrupted_in != 0) return;
    if (n->answered == 0) n->contact_us = cause->now_us;
    n->answered |= node_bit(cause->source) & node_members_all(shadow_acting(k, o->node));
}

void check_contact_step(struct checks *k, const struct observation *o) {
    struct node_shadow *n = &k->nodes[o->node];
    const struct cause *cause = &o->step->cause;
    if (cause->event == NODE_TIMEOUT) {
        check_follower(k, o);
        check_leader(k, o);
    }
    if (cause->event == NODE_TIMEOUT || o->after->role != NODE_LEADER) n->answered = 0;
    else if (cause->source != 0) note_reply(k, o);

    if (o->after->role != NODE_FOLLOWER || o->step->effects->timer != NODE_TIMER_KEEP) {
        n->heard_leader = 0;
    } else if (observed_reply_to_leader(o)) {
        n->heard_leader = cause->source;
        n->contact_step = cause->step;
        n->contact_us = cause->now_us;
    }
}

/* ---- leases ---- */

/* While the replies of a quorum give a leader its lease, nobody else is elected (D 6.4.1). A read
 * that it serves by its lease after that may miss what the new leader commits. */
void check_contact_serve(struct checks *k, const struct observation *o) {
    const struct node_view *view = o->after;
    const struct leader_record *newest = leader_of(k, k->term_max);
    if (!o->fact->u.read.is_lease || view->role != NODE_LEADER || newest == NULL) return;
    if (newest->term <= view->term) return;
    read_report_stale_lease(k, o, newest);
}
