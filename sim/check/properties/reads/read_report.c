/* read_report.c - builds the findings of reads and leases, with their evidence. */
#include "read_report.h"

#include "check/rules/evidence/consequence.h"
#include "check/rules/evidence/history_cite.h"
#include "check/rules/leaders.h"
#include "check/rules/round_trips.h"
#include "check/rules/shadow_members.h"
#include "cluster/world/command.h"

static void cite_read(struct checks *k, const struct observation *o,
                      const struct read_record *read) {
    check_cite(&k->found, read->step, read->asked, "the read began at n%u", read->asked);
    check_cite(&k->found, k->found.step, o->node, "n%u served the read", o->node);
}

/* The peers whose replies are cited. The leader may have counted those of learners too. Of a large
 * cluster only the first ones fit, beside the read itself and the configuration. */
static node_set peers_of(const struct checks *k, node_id leader) {
    constexpr int PEERS_MAX = EVIDENCE_OF_RULE_MAX - 4;
    node_set peers = 0;
    FOR_EACH_NODE (id, node_members_all(shadow_acting(k, leader)) & ~node_bit(leader))
        if (node_set_count(peers) < PEERS_MAX) peers |= node_bit(id);
    return peers;
}

static void cite_lease_reply(struct checks *k, node_id leader, node_id peer) {
    const struct history_packet *p = history_packet(k, leader, peer);
    uint64_t echo = k->nodes[leader].read.echo[peer];
    if (p == nullptr || echo == 0) {
        check_cite(&k->found, 0, peer, "n%u has replied to no packet of n%u", peer, leader);
        return;
    }
    check_cite(
        &k->found, p->step, leader,
        "n%u received its last packet from n%u, which has replied to nothing that n%u sent in "
        "the last %s",
        leader, peer, leader, seconds_text(k->cluster->clock_us - stamp_us(echo)).text);
}

void read_report_lease_disabled(struct checks *k, const struct observation *o,
                                const struct read_record *read) {
    uint64_t term = o->after->term;
    check_fail(&k->found, MESSAGE_LEASE_DISABLED, .node = o->node, .term = term);
    cite_read(k, o, read);
}

void read_report_lease_expired(struct checks *k, const struct observation *o,
                               const struct read_record *read) {
    uint64_t term = o->after->term;
    check_fail(&k->found, MESSAGE_LEASE_EXPIRED, .node = o->node, .term = term,
               .time_us = o->cluster->config.election_us_min);
    cite_read(k, o, read);
    history_cite_members(k, o->node);
    FOR_EACH_NODE (peer, peers_of(k, o->node)) cite_lease_reply(k, o->node, peer);
    consequence_of_read(k, round_trips_confirming(k, o, read->stamp));
}

void read_report_lease_after_transfer(struct checks *k, const struct observation *o,
                                      const struct read_record *read) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    uint64_t term = o->after->term;
    check_fail(&k->found, MESSAGE_LEASE_AFTER_TRANSFER, .node = o->node, .term = term,
               .target = r->successor);
    cite_read(k, o, read);
    history_cite_transfer(k, o->node);
    check_cite(&k->found, r->succeeded_step, r->successor,
               "n%u started an election in term %" PRIu64 ", on a packet from n%u", r->successor,
               term + 1, o->node);
    consequence_of_transfer(k, r->successor);
}

void read_report_stale_lease(struct checks *k, const struct observation *o,
                             const struct leader_record *newest) {
    const struct node_view *view = o->after;
    check_fail(&k->found, MESSAGE_STALE_LEASE, .node = o->node, .term = view->term,
               .leader = newest->leader, .new_term = newest->term);
    history_cite_victory(k, o->node, view->term);
    history_cite_victory(k, newest->leader, newest->term);
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct history_event *vote = history_vote(k, id, newest->term, newest->leader);
        if (vote == nullptr) continue;
        history_cite(k, id, vote);
        history_cite_contact(k, o->node, id);
    }
    consequence_of_newer_leader(k, newest);
}

/* True if the peer has replied to a packet that is new enough, and yet has not echoed it. */
static bool has_only_rejected(const struct checks *k, node_id leader, node_id peer,
                              const struct read_record *read) {
    const struct history_packet *p = history_packet(k, leader, peer);
    return p != nullptr && p->echo_step >= read->step &&
           k->nodes[leader].read.echo[peer] < read->stamp;
}

/* Any packet of the peer counts as a reply to the newest packet that the peer had received by then. */
static void cite_reply(struct checks *k, node_id leader, node_id peer,
                       const struct read_record *read) {
    const struct node_members *m = shadow_acting(k, leader);
    const struct history_packet *p = history_packet(k, leader, peer);
    struct findings *f = &k->found;
    bool is_fresh = k->nodes[leader].read.echo[peer] >= read->stamp;
    const char *verdict = !is_fresh                               ? ": too old to count"
                          : node_set_has(members_voting(m), peer) ? ": counted"
                                                                  : ": no voter, not counted";
    if (p == nullptr) check_cite(f, 0, leader, "n%u has received no packet from n%u", leader, peer);
    else if (is_fresh && p->echo_step < read->step)
        check_cite(f, 0, leader, "n%u has received a reply from n%u since the read began%s", leader,
                   peer, verdict);
    else if (has_only_rejected(k, leader, peer, read))
        check_cite(f, p->step, leader,
                   "n%u received its last reply from n%u, which was already in a later term: not "
                   "counted",
                   leader, peer);
    else if (p->echo_step == 0)
        check_cite(f, p->step, leader,
                   "n%u received its last packet from n%u, which is no reply: not counted", leader,
                   peer);
    else
        check_cite(f, p->step, leader,
                   "n%u received its last reply from n%u, to a packet of step %" PRIu64 "%s%s",
                   leader, peer, p->echo_step, is_fresh ? "" : " or earlier", verdict);
}

static void cite_read_replies(struct checks *k, node_id leader, const struct read_record *read) {
    history_cite_members(k, leader);
    FOR_EACH_NODE (peer, peers_of(k, leader)) cite_reply(k, leader, peer, read);
}

/* A packet that has arrived since the read began is all that the leader can have counted. A node
 * outside the configuration may send other packets, such as the reset of a connection, so its packet
 * is a reply only if it has heard from the leader since the election. */
static enum variant_id classify_replies(const struct checks *k, node_id leader,
                                        const struct read_record *read) {
    const struct node_members *m = shadow_acting(k, leader);
    node_set heard = node_bit(leader), fresh = shadow_replied_since(k, leader, read->stamp);
    const struct leader_record *last = leaders_last_victory(k, leader);
    uint64_t victory = last != nullptr ? last->step : 0;
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct history_packet *p = history_packet(k, leader, id);
        if (p == nullptr || p->step < read->step) continue;
        bool is_reply = p->echo_step != 0 && p->echo_step >= victory;
        if (is_reply || node_set_has(node_members_all(m), id)) heard |= node_bit(id);
        if (has_only_rejected(k, leader, id, read)) fresh |= node_bit(id);
    }
    if (cluster_is_quorum(k->cluster, QUORUM_COMMIT, m, fresh)) return VARIANT_READ_REJECTIONS;
    if (cluster_is_quorum(k->cluster, QUORUM_COMMIT, m, heard)) return VARIANT_READ_OLD_REPLIES;
    return shadow_is_majority_with_others(m, heard) ? VARIANT_READ_NON_VOTERS
                                                    : VARIANT_READ_TOO_FEW;
}

/* Either the node has not waited for the leader, or the leader has not waited for its quorum. */
static void report_follower(struct checks *k, const struct observation *o,
                            const struct read_record *read) {
    const struct leader_record *l = leader_of(k, o->after->term);
    node_id leader = l != nullptr && l->leader != o->node ? l->leader : 0;
    const struct history_packet *p = history_packet(k, o->node, leader);
    bool has_heard = p != nullptr && p->echo_step >= read->step;
    check_fail(&k->found, MESSAGE_FOLLOWER_UNCONFIRMED, .node = o->node,
               .client = client_of(read->handle), .term = o->after->term,
               .leader = has_heard ? leader : 0);
    node_id counter = has_heard ? leader : read->leader == o->node ? o->node : 0;
    check_variant(&k->found,
                  counter != 0 ? classify_replies(k, counter, read) : VARIANT_READ_NO_LEADER);
    if (p != nullptr)
        check_cite(&k->found, p->step, o->node,
                   "n%u received its last packet from leader n%u, sent in step %" PRIu64, o->node,
                   leader, p->sent_step);
    else history_cite(k, o->node, history_role(k, o->node, o->after->term, o->after->role));
    if (counter != 0) cite_read_replies(k, counter, read);
    cite_read(k, o, read);
}

static void report_leader(struct checks *k, const struct observation *o,
                          const struct read_record *read) {
    uint32_t client = client_of(read->handle);
    node_set replied = shadow_replied_since(k, o->node, read->stamp);
    struct minority m = shadow_minority(shadow_acting(k, o->node), replied);
    check_fail(&k->found, MESSAGE_LEADER_UNCONFIRMED, .node = o->node, .client = client,
               .term = o->after->term, .count = m.count, .size = m.size, .group = m.kind);
    check_variant(&k->found, classify_replies(k, o->node, read));
    cite_read_replies(k, o->node, read);
    cite_read(k, o, read);
}

void read_report_unconfirmed(struct checks *k, const struct observation *o,
                             const struct read_record *read) {
    if (o->after->role == NODE_LEADER) report_leader(k, o, read);
    else report_follower(k, o, read);
    consequence_of_read(k, round_trips_confirming(k, o, read->stamp));
}

void read_report_support(struct checks *k, const struct observation *o, enum message_id message,
                         node_id candidate, uint64_t term) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    const struct leader_record *l = leader_of(k, r->replied_term);
    uint64_t since_us = o->step->cause.now_us - r->replied_us;
    check_fail(&k->found, message, .node = o->node, .candidate = candidate, .term = term,
               .time_us = since_us, .leader = l->leader, .leader_term = l->term);
    check_cite(&k->found, r->replied_step, o->node,
               "n%u received a packet from leader n%u, and its reply granted a lease of %s",
               o->node, l->leader, seconds_text(o->cluster->config.lease_us).text);
    history_cite_restart(k, o->node, r->replied_step);
    history_cite_cause(k, o);
}

void read_report_pending(struct checks *k, const struct observation *o, bool is_at_leader) {
    const struct read_shadow *r = &k->nodes[o->node].read;
    const struct cluster *c = o->cluster;
    uint64_t since_us = c->clock_us - r->awaited_us;
    if (c->goal.removal.voter != 0)
        check_fail(&k->found, MESSAGE_REMOVAL_READ_PENDING, .node = o->node, .time_us = since_us,
                   .term = o->after->term, .target = c->goal.removal.voter);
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
