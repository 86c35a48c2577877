/* check_read.c - the grounds on which a read is served, and the promise behind a lease (D 6.4).
 *
 * A client sees a stale read only if an election, a commit, a reply and a read happen in one narrow
 * order. These checks look at the cause instead, which shows even if the value is not stale. They
 * need no packet contents. Each packet carries two stamps (cluster_stamp): that of the step that sent
 * it, and its echo, the newest stamp that its sender had received from its target.
 *
 *     n1 at stamp S ---any packet---> n2 ---any packet, echo S---> n1
 *
 * An echo of S proves a round trip that began at S or later. A leader is "confirmed since S" once a
 * quorum, itself included, has echoed S or a later stamp. No other leader can have been elected before
 * S then, so the leader may serve the reads that began up to S, and may let other nodes serve them.
 *
 * Wherever the packets leave room for doubt, the node gets the benefit: any packet counts as a reply,
 * and round trips of earlier terms and incarnations count, too. None of this state is in checkpoints,
 * so loading one disables these checks. */
#include "rules.h"

#include "command.h"
#include "read_report.h"

#include <string.h>

static bool is_enabled(const struct checks *k) {
    return (k->found.enabled & CHECK_OF_READ_HISTORY) != 0;
}

void check_read_reset(struct checks *k) {
    k->has_lease_read = false;
    memset(k->reads, 0, sizeof k->reads);
    for (node_id id = 1; id <= k->node_count; id++) k->nodes[id].read = (struct read_shadow){0};
}

/* ---- a read begins ---- */

/* Returns NULL for a handle that no client can have. */
static struct read_record *record_of_read(struct checks *k, uint64_t handle) {
    if (client_of(handle) > CONFIG_CLIENTS_MAX) return NULL;
    return &k->reads[client_of(handle)][number_of(handle) % CHECK_READS_MAX];
}

/* A retried read keeps the stamp of its first request. */
void check_read_begin(struct checks *k, const struct observation *o) {
    const struct cluster *c = o->cluster;
    uint64_t handle = o->fact->u.read.handle;
    struct read_record *read = record_of_read(k, handle);
    node_id id = o->step->node;
    if (read != NULL && read->handle < handle) {
        *read = (struct read_record){
            .handle = handle, .stamp = cluster_stamp(c), .step = k->found.step, .asked = id};
        if (!sees(k, SEES_EVERY_STEP)) {
            read->leader = cluster_view(c, id)->role == NODE_LEADER ? id : 0;
            read->members = *shadow_acting(k, id);
            read->acts_at = shadow_acts_at(&k->nodes[id]);
        }
    }
    if (c->goal.stage != GOAL_STAY && handle != c->goal.read) return;
    if (!(c->live_quorum >> o->step->node & 1)) return;
    k->nodes[o->step->node].read.awaited = handle;
    k->nodes[o->step->node].read.awaited_us = c->clock_us;
    k->nodes[o->step->node].read.awaited_step = k->found.step;
}

/* ---- round trips ---- */

/* The sender's `confirmed_stamp` may have grown since it sent the packet, but not beyond the stamp
 * that the packet can vouch for. */
static void note_packet(struct checks *k, const struct observation *o) {
    struct read_shadow *r = &k->nodes[o->node].read;
    node_id source = o->step->source;
    if (o->step->echo > r->echo[source]) {
        r->echo[source] = o->step->echo;
        if (o->step->echo > r->confirmed) r->ahead |= node_bit(source);
    }
    uint64_t confirmed_stamp = k->nodes[source].read.confirmed_stamp;
    if (confirmed_stamp > o->step->stamp) confirmed_stamp = o->step->stamp;
    if (confirmed_stamp > r->confirmed_stamp) r->confirmed_stamp = confirmed_stamp;
}

/* Raises `confirmed` to the newest stamp that a quorum has echoed. This cannot wait for a read,
 * because the configuration may change in between. */
static void confirm(struct checks *k, const struct observation *o, uint64_t now) {
    struct read_shadow *r = &k->nodes[o->node].read;
    const struct node_effects *e = o->step->effects;
    node_set self = node_bit(o->node);
    bool has_same_members = o->is_quiet && e->apply_to == 0 && !e->apply_snapshot;
    if (!has_same_members) r->no_quorum = 0;
    if (r->confirmed == now || r->no_quorum == (r->ahead | self)) return;
    while (shadow_is_quorum(k, o, QUORUM_COMMIT, r->ahead | self)) {
        uint64_t oldest = now;
        node_set at_oldest = 0;
        FOR_EACH_NODE (peer, r->ahead) {
            uint64_t echo = r->echo[peer];
            if (echo < oldest) at_oldest = 0;
            if (echo <= oldest) at_oldest |= node_bit(peer);
            if (echo < oldest) oldest = echo;
        }
        r->confirmed = oldest;
        if (r->ahead == 0) return; /* The leader is a quorum by itself. */
        r->ahead &= ~at_oldest;
    }
    r->no_quorum = r->ahead | self;
}

/* No other leader is elected within the shortest election timeout after a round trip began (D 6.4.1).
 * The leader can only measure that time with its own clock. */
static bool may_have_lease(const struct observation *o, const struct read_shadow *r) {
    enum { PER_MILLE = 1000 };
    const struct cluster *c = o->cluster;
    if (c->config.lease_us == 0 || r->confirmed == 0) return false;
    uint64_t timeout_us = (uint64_t)c->config.election_us_min *
                          (uint64_t)(PER_MILLE + c->clocks[o->node].slowness) / PER_MILLE;
    return c->clock_us <= stamp_us(r->confirmed) + timeout_us;
}

static void note_leader(struct checks *k, const struct observation *o) {
    struct read_shadow *r = &k->nodes[o->node].read;
    uint64_t now = cluster_stamp(o->cluster);
    confirm(k, o, now);
    if (r->confirmed_stamp < r->confirmed) r->confirmed_stamp = r->confirmed;
    if (may_have_lease(o, r)) r->confirmed_stamp = now;
    if (o->after->transfer != 0) r->transfer_term = o->after->term;
}

/* ---- a read is served ---- */

/* The target of a leadership transfer is elected without waiting for any timeout (D 3.10). */
static void check_lease(struct checks *k, const struct observation *o,
                        const struct read_record *read) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    uint64_t term = o->after->term;
    if (o->cluster->config.lease_us == 0) {
        read_report_lease_disabled(k, o, read);
    } else if (sees(k, SEES_DIRECT_REPLIES | SEES_EVERY_EVENT) && !may_have_lease(o, r)) {
        read_report_lease_expired(k, o, read);
    } else if (r->successor != 0 && r->succeeded_term == term) {
        read_report_lease_after_transfer(k, o, read);
    }
}

/* A node may count the replies to a read in a task of its own, which outlasts its configuration or
 * its leadership. A quorum of any configuration since the read began rules out a leader that was
 * elected before. */
static bool is_confirmed_late(const struct checks *k, const struct observation *o,
                              const struct read_record *read) {
    const struct node_shadow *n = &k->nodes[o->node];
    bool has_led = read->leader == o->node;
    if (sees(k, SEES_EVERY_STEP) || (!has_led && o->after->role != NODE_LEADER)) return false;
    node_set replied = shadow_replied_since(k, o->node, read->stamp);
    if (has_led && cluster_is_quorum(o->cluster, QUORUM_COMMIT, &read->members, replied))
        return true;
    uint64_t first = read->acts_at > n->memory.base ? read->acts_at : n->memory.base;
    for (uint64_t i = first; i <= shadow_acts_at(n); i++) {
        const struct node_members *m = shadow_members_at(k, o->node, &n->memory, i);
        if (cluster_is_quorum(o->cluster, QUORUM_COMMIT, m, replied)) return true;
    }
    return false;
}

/* "The leader needs to make sure it hasn't been superseded by a newer leader of which it is unaware.
 * It issues a new round of heartbeats and waits for their acknowledgments from a majority of the
 * cluster" (D 6.4). */
void check_read_serve(struct checks *k, const struct observation *o) {
    uint64_t handle = o->fact->u.read.handle;
    const struct read_record *read = record_of_read(k, handle);
    if (!is_enabled(k) || !o->cluster->stamps.is_on || read == NULL || read->handle != handle)
        return;
    if (o->fact->u.read.is_lease && o->after->role == NODE_LEADER) {
        k->has_lease_read = true;
        check_lease(k, o, read);
    } else if (sees(k, SEES_DIRECT_REPLIES | SEES_EVERY_EVENT) &&
               k->nodes[o->node].read.confirmed_stamp < read->stamp) {
        if (!is_confirmed_late(k, o, read)) read_report_unconfirmed(k, o, read);
    }
}

/* ---- the promise behind a lease ---- */

/* A leader that has begun a transfer, or has stepped down, relies on no promise. Its packets may show
 * either before its view does. */
static bool is_released(const struct checks *k, const struct observation *o,
                        const struct leader_record *l) {
    const struct node_view *v = cluster_view(o->cluster, l->leader);
    return v->role != NODE_LEADER || v->term != l->term || !k->nodes[l->leader].is_current ||
           k->nodes[l->leader].read.transfer_term == l->term;
}

/* The node supports `candidate` for `term`. A library may ignore the lease in its configuration, and
 * then promises nothing, so the rule applies only once a read was served under a lease. */
static void check_support(struct checks *k, const struct observation *o, enum message_id message,
                          node_id candidate, uint64_t term) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    if (!k->has_lease_read || r->replied_term == 0 || term <= r->replied_term) return;
    if (candidate == o->node || k->nodes[candidate].read.requested_term >= term) return;
    uint64_t since_us = o->step->cause.now_us - r->replied_us;
    const struct leader_record *l = leader_of(k, r->replied_term);
    if (since_us >= o->cluster->config.lease_us || l == NULL) return;
    if (l->leader == candidate || is_released(k, o, l)) return;
    read_report_support(k, o, message, candidate, term);
}

/* A grant that leaves in a later event than its request may be older than the promise. */
void check_read_prevote(struct checks *k, const struct observation *o) {
    const struct promise *p = &o->fact->u.promise;
    if (is_enabled(k) && o->step->cause.source == p->candidate)
        check_support(k, o, MESSAGE_PREVOTE_WITHIN_LEASE, p->candidate, p->term + 1);
}

/* An election that begins with a packet other than a granted pre-vote was requested by a leader. */
static void note_election(struct checks *k, const struct observation *o) {
    const struct cause *cause = &o->step->cause;
    if (cause->has_promise) return;
    k->nodes[o->node].read.requested_term = o->after->term;
    const struct leader_record *l = leader_of(k, o->after->term - 1);
    if (l == NULL || l->leader != cause->source) return;
    k->nodes[l->leader].read.successor = o->node;
    k->nodes[l->leader].read.succeeded_term = l->term;
    k->nodes[l->leader].read.succeeded_step = k->found.step;
}

/* The promise begins with each reply to the leader, and survives a restart. It ends when the timer
 * of a node of node.h fires, which a scenario or a slack in the order of events lets happen early. The
 * clock of a hosted node jumps ahead instead, and its timers may be mere ticks. */
void check_read_promise(struct checks *k, const struct observation *o) {
    struct read_shadow *r = &k->nodes[o->node].read;
    const struct cause *cause = &o->step->cause;
    if (!is_enabled(k)) return;
    if (cause->source == 0) {
        if (o->step->effects->timer != NODE_TIMER_KEEP) r->replied_term = 0;
        return;
    }
    if (o->after->term != o->before->term && o->after->role >= NODE_CANDIDATE) note_election(k, o);
    if (observed_new_vote(o))
        check_support(k, o, MESSAGE_VOTE_WITHIN_LEASE, o->after->vote, o->after->term);
    if (observed_reply_to_leader(o)) {
        r->replied_term = o->after->term;
        r->replied_us = cause->now_us;
        r->replied_step = cause->step;
    }
}

/* ---- a read ends ---- */

/* While the leader stays, a read takes two round trips and perhaps the wait for two heartbeats. Four
 * election timeouts are half of that stage (goal.c). The target of a transfer has as long for the read
 * that it gets as it takes office, and so has a leader for a read during a removal. */
static void check_completion(struct checks *k, const struct observation *o) {
    enum { ELECTIONS_MAX = 4 };
    struct read_shadow *r = &k->nodes[o->node].read;
    const struct node_effects *e = o->step->effects;
    const struct cluster *c = o->cluster;
    for (uint32_t i = 0; i < e->read_count; i++)
        if (e->reads[i].handle == r->awaited) r->awaited = 0;
    bool is_at_leader = r->awaited == c->goal.read && o->after->role == NODE_LEADER;
    if (r->awaited == 0 || (c->goal.stage != GOAL_STAY && !is_at_leader)) return;
    if (c->goal.removal.voter != 0 && o->after->term != c->goal.term) return;
    uint64_t since_us = c->clock_us - r->awaited_us;
    if (since_us <= (uint64_t)ELECTIONS_MAX * c->config.election_us_max) return;
    read_report_pending(k, o, is_at_leader);
}

void check_read_step(struct checks *k, const struct observation *o) {
    if (!is_enabled(k) || k->found.undecided != NULL) return;
    if (o->step->source != 0) note_packet(k, o);
    if (o->after->role == NODE_LEADER || o->before->role == NODE_LEADER) note_leader(k, o);
    if (k->nodes[o->node].read.awaited != 0) check_completion(k, o);
}
