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
#include "check/rules/rules.h"

#include "check/rules/election_start.h"
#include "contact_report.h"

/* ---- timers ---- */

/* A node may report the role of a candidate later than its vote for itself. */
static bool is_follower(const struct observation *o) {
    const bool has_begun_election = o->after->term > o->before->term && o->after->vote == o->node;
    return o->after->role == NODE_FOLLOWER && !has_begun_election;
}

static void check_follower(struct checks *k, const struct observation *o) {
    const struct last_contact *last = &k->nodes[o->node].last_contact;
    const struct cluster_config *config = &o->cluster->config;
    if (last->leader == 0 || is_follower(o) || !election_is_begun(k, o)) return;
    count_case(k, CASE_TIMEOUT);
    uint64_t since_us = o->step->cause.now_us - last->at_us;
    uint64_t ticks = config->election_us_min / config->heartbeat_us;
    if (since_us >= config->election_us_min) return;
    if (is_exempt(k, EXEMPTION_TIMEOUT_IN_TICKS, MESSAGE_TIMER_NOT_RESET,
                  since_us / config->heartbeat_us + 1 >= ticks))
        return;
    if (is_exempt(k, EXEMPTION_REQUEST_OF_WINNER, MESSAGE_TIMER_NOT_RESET, last->is_request))
        return;
    if (is_exempt(k, EXEMPTION_DELAYED_TASK, MESSAGE_TIMER_NOT_RESET, last->is_delayed)) return;
    contact_report_timeout(k, o, last->leader);
}

/* The end of a sync may wait in the node's inbox. If the node has stopped in this step, its pending
 * writes are gone. */
static bool may_wait_for_disk(const struct cluster *c, node_id id) {
    return c->disks[id].pending > 0 || cluster_backlog(c, id) > 0 || !c->processes[id].is_alive;
}

/* A leader also steps down because it was removed, or is shutting down. */
static void check_leader(struct checks *k, const struct observation *o) {
    const struct last_contact *last = &k->nodes[o->node].last_contact;
    const struct cluster *c = o->cluster;
    bool has_left = o->before->role == NODE_LEADER && o->after->role != NODE_LEADER;
    if (!has_left || o->after->term != o->before->term) return;
    if (c->processes[o->node].shutdown == SHUTDOWN_BEGUN) return;
    const struct node_members *m = shadow_acting(k, o->node);
    node_set heard = last->answered | node_bit(o->node);
    count_case(k, CASE_STEP_DOWN);
    if (last->answered != 0 && o->step->cause.now_us - last->at_us >= c->config.election_us_min)
        return;
    if (!node_set_has(m->voters, o->node) || !cluster_is_working_quorum(c, m, heard)) return;
    if (is_exempt(k, EXEMPTION_HUNG_DISK, MESSAGE_NEEDLESS_STEP_DOWN,
                  may_wait_for_disk(c, o->node)))
        return;
    if (is_exempt(k, EXEMPTION_DELAYED_TASK, MESSAGE_NEEDLESS_STEP_DOWN, last->is_delayed)) return;
    FOR_EACH_NODE (peer, last->answered)
        if (k->nodes[peer].corrupted_in != 0) heard &= ~node_bit(peer);
    if (is_exempt(k, EXEMPTION_CORRUPTED_PEER, MESSAGE_NEEDLESS_STEP_DOWN,
                  !cluster_is_working_quorum(c, m, heard)))
        return;
    node_set certain = heard & (last->certain | node_bit(o->node));
    if (is_exempt(k, EXEMPTION_AMBIGUOUS_REPLY, MESSAGE_NEEDLESS_STEP_DOWN,
                  !cluster_is_working_quorum(c, m, certain)))
        return;
    contact_report_step_down(k, o, heard);
}

/* ---- packets ---- */

/* The reply of a node that is no member yet does not count when it becomes one. */
static void note_contact_reply(struct checks *k, const struct observation *o) {
    struct last_contact *last = &k->nodes[o->node].last_contact;
    const struct cause *cause = &o->step->cause;
    if (cause->answered_term != o->after->term) return;
    if (sees(k, SEES_PLAIN_REPLIES) || cause->sent_step > k->nodes[cause->source].ambiguous_step)
        last->certain |= node_bit(cause->source);
    if (node_set_has(last->answered, cause->source)) return;
    if (last->answered == 0) last->at_us = cause->now_us;
    last->answered |= node_bit(cause->source) & node_members_all(shadow_acting(k, o->node));
}

/* A follower may also send other news before its reply, which may wait for a sync. */
static bool has_ambiguous_reply(const struct checks *k, const struct observation *o) {
    const struct node_effects *e = o->step->effects;
    uint32_t count = 0;
    for (uint32_t i = 0; i < e->packet_count; i++)
        count += e->packets[i].target == o->step->cause.source;
    return count > 1 || unseen_reply_may_be_request(k, o) ||
           (count == 1 && may_wait_for_disk(o->cluster, o->node));
}

/* A task may sleep until a timer that is overdue. A deferred status may also hide the event that has
 * ended a role. */
static bool has_delayed_task(const struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    const struct process *p = &c->processes[o->node];
    if (sees(k, SEES_WHOLE_EVENTS)) return false;
    if (p->timer != NODE_TIMER_KEEP && (p->is_timer_late || p->timer_at_us <= c->clock_us))
        return true;
    return cluster_may_have_delayed_task(c, o->node) || c->disks[o->node].pending > 0 ||
           unseen_spans_events(k, o->node);
}

/* The crash may have come between another packet of that event and the reply. */
void check_contact_crash(struct checks *k, const struct observation *o) {
    k->nodes[o->node].ambiguous_step = k->found.step;
}

void check_contact_step(struct checks *k, const struct observation *o) {
    struct last_contact *last = &k->nodes[o->node].last_contact;
    const struct cause *cause = &o->step->cause;
    bool is_delayed = has_delayed_task(k, o), is_timer = cause->event == NODE_TIMEOUT;
    last->is_delayed = last->is_delayed || is_delayed;
    if (!sees(k, SEES_PLAIN_REPLIES) && has_ambiguous_reply(k, o))
        k->nodes[o->node].ambiguous_step = k->found.step;
    /* The reset of a connection is newer evidence than the packets that came over it. */
    if (cause->event == HOSTED_DISCONNECTED) last->answered = last->leader = 0;
    if (is_timer) {
        check_follower(k, o);
        check_leader(k, o);
    }
    if (o->after->role == NODE_LEADER) {
        if (is_timer || !observed_same_leader(o))
            *last = (struct last_contact){.is_delayed = is_delayed};
        if (cause->source != 0) note_contact_reply(k, o);
    } else if (!is_follower(o) || o->step->effects->timer != NODE_TIMER_KEEP) {
        last->leader = 0;
    } else if (unseen_is_reply_to_leader(k, o)) {
        *last = (struct last_contact){.leader = cause->source,
                                      .at_us = cause->now_us,
                                      .step = cause->step,
                                      .is_request = unseen_may_be_vote_request(k, cause),
                                      .is_delayed = is_delayed};
    }
}
