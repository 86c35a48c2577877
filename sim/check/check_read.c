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

#include <string.h>

#include "command.h"
#include "history_cite.h"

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

static void cite_read(struct checks *k, const struct observation *o,
                      const struct read_record *read) {
    check_cite(&k->found, read->step, read->asked, "the read began at n%u", read->asked);
    check_cite(&k->found, k->found.step, o->node, "n%u served the read", o->node);
}

/* The peers whose replies are cited. The leader may have counted those of learners too. Of a large
 * cluster only the first ones fit, beside the read itself and the configuration. */
static node_set peers_of(const struct checks *k, node_id leader) {
    enum { PEERS_MAX = EVIDENCE_MAX - 4 };
    node_set peers = 0;
    FOR_EACH_NODE (id, node_members_all(shadow_acting(k, leader)) & ~node_bit(leader))
        if (node_set_count(peers) < PEERS_MAX) peers |= node_bit(id);
    return peers;
}

static void cite_lease_reply(struct checks *k, node_id leader, node_id peer) {
    const struct history_packet *p = history_packet(k, leader, peer);
    uint64_t echo = k->nodes[leader].read.echo[peer];
    if (p == NULL || echo == 0) {
        check_cite(&k->found, 0, peer, "n%u has replied to no packet of n%u", peer, leader);
        return;
    }
    check_cite(
        &k->found, p->step, leader,
        "n%u received its last packet from n%u, which has replied to nothing that n%u sent in "
        "the last %s",
        leader, peer, leader, seconds_text(k->cluster->clock_us - stamp_us(echo)).text);
}

/* The target of a leadership transfer is elected without waiting for any timeout (D 3.10). */
static void check_lease(struct checks *k, const struct observation *o,
                        const struct read_record *read) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    uint64_t term = o->after->term;
    if (o->cluster->config.lease_us == 0) {
        check_fail(&k->found, MESSAGE_LEASE_DISABLED, .node = o->node, .term = term);
        cite_read(k, o, read);
    } else if (sees(k, SEES_DIRECT_REPLIES | SEES_EVERY_EVENT) && !may_have_lease(o, r)) {
        check_fail(&k->found, MESSAGE_LEASE_EXPIRED, .node = o->node, .term = term,
                   .time_us = o->cluster->config.election_us_min);
        cite_read(k, o, read);
        history_cite_members(k, o->node);
        FOR_EACH_NODE (peer, peers_of(k, o->node)) cite_lease_reply(k, o->node, peer);
    } else if (r->successor != 0 && r->succeeded_term == term) {
        check_fail(&k->found, MESSAGE_LEASE_AFTER_TRANSFER, .node = o->node, .term = term,
                   .target = r->successor);
        cite_read(k, o, read);
        history_cite_transfer(k, o->node);
        check_cite(&k->found, r->succeeded_step, r->successor,
                   "n%u started an election in term %" PRIu64 ", on a packet from n%u",
                   r->successor, term + 1, o->node);
    }
}

static node_set replied_since(const struct checks *k, node_id leader, uint64_t stamp) {
    node_set replied = node_bit(leader);
    for (node_id id = 1; id <= k->node_count; id++)
        if (k->nodes[leader].read.echo[id] >= stamp) replied |= node_bit(id);
    return replied;
}

/* A node may count the replies to a read in a task of its own, which outlasts its configuration or
 * its leadership. A quorum of any configuration since the read began rules out a leader that was
 * elected before. */
static bool is_confirmed_late(const struct checks *k, const struct observation *o,
                              const struct read_record *read) {
    const struct node_shadow *n = &k->nodes[o->node];
    bool has_led = read->leader == o->node;
    if (sees(k, SEES_EVERY_STEP) || (!has_led && o->after->role != NODE_LEADER)) return false;
    node_set replied = replied_since(k, o->node, read->stamp);
    if (has_led && cluster_is_quorum(o->cluster, QUORUM_COMMIT, &read->members, replied))
        return true;
    uint64_t first = read->acts_at > n->memory.base ? read->acts_at : n->memory.base;
    for (uint64_t i = first; i <= shadow_acts_at(n); i++) {
        const struct node_members *m = shadow_members_at(k, o->node, &n->memory, i);
        if (cluster_is_quorum(o->cluster, QUORUM_COMMIT, m, replied)) return true;
    }
    return false;
}

/* Any packet of the peer counts as a reply to the newest packet that the peer had received by then. */
static void cite_reply(struct checks *k, node_id leader, node_id peer,
                       const struct read_record *read) {
    const struct node_members *m = shadow_acting(k, leader);
    const struct history_packet *p = history_packet(k, leader, peer);
    struct findings *f = &k->found;
    bool is_fresh = k->nodes[leader].read.echo[peer] >= read->stamp;
    const char *verdict = !is_fresh                                     ? ": too old to count"
                          : node_set_has(m->voters | m->outgoing, peer) ? ": counted"
                                                                        : ": no voter, not counted";
    if (p == NULL) check_cite(f, 0, leader, "n%u has received no packet from n%u", leader, peer);
    else if (is_fresh && p->echo_step < read->step)
        check_cite(f, 0, leader, "n%u has received a reply from n%u since the read began%s", leader,
                   peer, verdict);
    else if (p->echo_step == 0)
        check_cite(f, p->step, leader,
                   "n%u received its last packet from n%u%s, which is no reply: not counted",
                   leader, peer, history_label(k, p->step).text);
    else
        check_cite(f, p->step, leader,
                   "n%u received its last reply from n%u%s, to a packet of step %" PRIu64 "%s%s",
                   leader, peer, history_label(k, p->step).text, p->echo_step,
                   is_fresh ? "" : " or earlier", verdict);
}

static void cite_replies(struct checks *k, node_id leader, const struct read_record *read) {
    history_cite_members(k, leader);
    FOR_EACH_NODE (peer, peers_of(k, leader)) cite_reply(k, leader, peer, read);
}

/* Returns the step in which the node last won an election, or 0 if that is not known. */
static uint64_t last_victory(const struct checks *k, node_id id) {
    for (uint64_t age = 0; age < k->term_max && age < CHECK_TERMS_MAX; age++) {
        const struct leader_record *r = leader_of(k, k->term_max - age);
        if (r != NULL && r->leader == id) return r->step;
    }
    return 0;
}

/* A packet that has arrived since the read began is all that the leader can have counted. A node
 * outside the configuration may send other packets, such as the reset of a connection, so its packet
 * is a reply only if it has heard from the leader since the election. */
static enum variant_id classify_replies(const struct checks *k, node_id leader,
                                        const struct read_record *read) {
    const struct node_members *m = shadow_acting(k, leader);
    node_set heard = node_bit(leader);
    uint64_t victory = last_victory(k, leader);
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct history_packet *p = history_packet(k, leader, id);
        if (p == NULL || p->step < read->step) continue;
        bool is_reply = p->echo_step != 0 && p->echo_step >= victory;
        if (is_reply || node_set_has(node_members_all(m), id)) heard |= node_bit(id);
    }
    if (cluster_is_quorum(k->cluster, QUORUM_COMMIT, m, heard)) return VARIANT_READ_OLD_REPLIES;
    return shadow_is_majority_with_others(m, heard) ? VARIANT_READ_NON_VOTERS
                                                    : VARIANT_READ_TOO_FEW;
}

/* Either the node has not waited for the leader, or the leader has not waited for its quorum. */
static void report_follower(struct checks *k, const struct observation *o,
                            const struct read_record *read) {
    const struct leader_record *l = leader_of(k, o->after->term);
    node_id leader = l != NULL && l->leader != o->node ? l->leader : 0;
    const struct history_packet *p = history_packet(k, o->node, leader);
    bool has_heard = p != NULL && p->echo_step >= read->step;
    check_fail(&k->found, MESSAGE_FOLLOWER_UNCONFIRMED, .node = o->node,
               .client = client_of(read->handle), .term = o->after->term,
               .leader = has_heard ? leader : 0);
    node_id counter = has_heard ? leader : read->leader == o->node ? o->node : 0;
    check_variant(&k->found,
                  counter != 0 ? classify_replies(k, counter, read) : VARIANT_READ_NO_LEADER);
    if (p != NULL)
        check_cite(&k->found, p->step, o->node,
                   "n%u received its last packet from leader n%u%s, sent in step %" PRIu64, o->node,
                   leader, history_label(k, p->step).text, p->sent_step);
    else history_cite(k, o->node, history_role(k, o->node, o->after->term, o->after->role));
    if (counter != 0) cite_replies(k, counter, read);
    cite_read(k, o, read);
}

static void report_unconfirmed(struct checks *k, const struct observation *o,
                               const struct read_record *read) {
    uint32_t client = client_of(read->handle);
    if (o->after->role != NODE_LEADER) {
        report_follower(k, o, read);
        return;
    }
    node_set replied = replied_since(k, o->node, read->stamp);
    struct minority m = shadow_minority(shadow_acting(k, o->node), replied);
    check_fail(&k->found, MESSAGE_LEADER_UNCONFIRMED, .node = o->node, .client = client,
               .term = o->after->term, .count = m.count, .size = m.size, .group = m.kind);
    check_variant(&k->found, classify_replies(k, o->node, read));
    cite_replies(k, o->node, read);
    cite_read(k, o, read);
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
        if (!is_confirmed_late(k, o, read)) report_unconfirmed(k, o, read);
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
    check_fail(&k->found, message, .node = o->node, .candidate = candidate, .term = term,
               .time_us = since_us, .leader = l->leader, .leader_term = l->term);
    check_cite(&k->found, r->replied_step, o->node,
               "n%u received a packet from leader n%u%s, and its reply granted a lease of %s",
               o->node, l->leader, history_label(k, r->replied_step).text,
               seconds_text(o->cluster->config.lease_us).text);
    history_cite_restart(k, o->node, r->replied_step);
    history_cite_cause(k, o);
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
    if (c->goal.removed != 0 && o->after->term != c->goal.term) return;
    uint64_t since_us = c->clock_us - r->awaited_us;
    if (since_us <= (uint64_t)ELECTIONS_MAX * c->config.election_us_max) return;
    if (c->goal.removed != 0)
        check_fail(&k->found, MESSAGE_REMOVAL_READ_PENDING, .node = o->node, .time_us = since_us,
                   .term = o->after->term, .target = c->goal.removed);
    else if (is_at_leader)
        check_fail(&k->found, MESSAGE_EARLY_READ_PENDING, .node = o->node, .time_us = since_us,
                   .term = o->after->term);
    else
        check_fail(&k->found, MESSAGE_READ_PENDING, .node = o->node, .time_us = since_us,
                   .leader = c->goal.leader, .term = c->goal.term);
    node_id leader = is_at_leader ? o->node : c->goal.leader;
    check_cite(&k->found, r->awaited_step, o->node, "the read began at n%u", o->node);
    history_cite_victory(k, leader, cluster_view(c, leader)->term);
    if (leader == o->node) return;
    history_cite_contact(k, o->node, leader);
    history_cite_contact(k, leader, o->node);
}

void check_read_step(struct checks *k, const struct observation *o) {
    if (!is_enabled(k) || k->found.undecided != NULL) return;
    if (o->step->source != 0) note_packet(k, o);
    if (o->after->role == NODE_LEADER || o->before->role == NODE_LEADER) note_leader(k, o);
    if (k->nodes[o->node].read.awaited != 0) check_completion(k, o);
}
