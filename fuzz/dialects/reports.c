/* reports.c - dialects whose status differs from that of the core. */
#include "hooks.h"

/* ---- the leader ---- */

/* `peer` is the last leader that the node has followed, and `term` its term. */
static void note_leader(struct layer *l, const struct item *event) {
    (void)event;
    const struct raft *r = raft_of(l);
    if (r->role != RAFT_FOLLOWER || r->leader == 0) return;
    l->peer = r->leader;
    l->term = r->term;
}

/* `peer` may also be the node from which it has learnt its term, and `index` is that term. */
static void note_leader_or_sender(struct layer *l, const struct item *event) {
    const struct raft *r = raft_of(l);
    if (event->type == EVENT_PACKET && r->term != l->index && r->role == RAFT_FOLLOWER)
        l->peer = event->peer;
    l->index = r->term;
    note_leader(l, event);
}

static void report_old_leader(const struct layer *l, struct host_status *out) {
    if (out->leader == 0) out->leader = l->peer;
}
const struct hooks old_leader_hint = {.after = note_leader_or_sender, .status = report_old_leader};

static void report_vote_as_leader(const struct layer *l, struct host_status *out) {
    if (out->leader == 0 && out->vote != config_of(l)->id) out->leader = out->vote;
}
const struct hooks vote_as_hint = {.status = report_vote_as_leader};

static bool hide_hint(struct layer *l, struct item *item) {
    (void)l;
    if (item->type == CALL_REPLY && item->outcome == HOST_REFUSED) item->value = 0;
    return false;
}

static void report_no_leader(const struct layer *l, struct host_status *out) {
    (void)l;
    if (out->role != HOST_LEADER) out->leader = 0;
}
const struct hooks no_leader_hint = {.take = hide_hint, .status = report_no_leader};

/* ---- the vote and the role ---- */

static void report_no_own_vote(const struct layer *l, struct host_status *out) {
    if (out->term == l->term && out->vote == config_of(l)->id) out->vote = 0;
}
const struct hooks clears_own_vote = {.after = note_leader, .status = report_no_own_vote};

static void report_follower(const struct layer *l, struct host_status *out) {
    (void)l;
    if (out->role == HOST_PRE_CANDIDATE) out->role = HOST_FOLLOWER;
}
const struct hooks no_pre_candidate = {.status = report_follower};

/* ---- the log ---- */

/* `index` is the commit index to report, and `count` is 1 while the alarm is set. */
static void publish_commit(struct layer *l) {
    l->index = raft_of(l)->commit;
    l->count = 0;
    layer_release(l, 0);
}

/* `flag`: the node has been the leader in this event, and so has announced its commit index. */
static bool hold_apply(struct layer *l, struct item *item) {
    if (l->wrapper->core == nullptr) return false;
    const struct raft_message *m = message_of(item, EVENT_PACKET, RAFT_APPEND);
    if (m != nullptr && l->set < m->commit) l->set = m->commit;
    l->flag |= raft_of(l)->role == RAFT_LEADER;
    if (item->type == CALL_APPLY && !l->flag) return layer_hold(l, item, 0);
    if (item->type == CALL_APPLY || item->type == CALL_SNAPSHOT || item->type == CALL_RESTORE ||
        item->type == CALL_REPLY)
        publish_commit(l);
    return false;
}

/* `set` is the highest commit index that a leader has announced. A follower that has decided on a later
 * one reports it at once, since only a node with HOST_UNKNOWN_COMMIT may hide such a decision. */
static void schedule_commit(struct layer *l, const struct item *event) {
    const struct raft *r = raft_of(l);
    if (l->flag || r->role == RAFT_LEADER || event->type == EVENT_START || r->commit > l->set)
        publish_commit(l);
    l->flag = r->role == RAFT_LEADER;
    if ((r->commit <= l->index && l->first == nullptr) || l->count != 0) return;
    l->count = 1;
    layer_set_alarm(l, layer_short_us(l));
}

static void report_late_commit(const struct layer *l, struct host_status *out) {
    if (l->index < out->commit && !l->wrapper->has_exited) out->commit = l->index;
}
const struct hooks late_commit = {.take = hold_apply,
                                  .after = schedule_commit,
                                  .alarm = publish_commit,
                                  .status = report_late_commit};

static void report_no_commit(const struct layer *l, struct host_status *out) {
    (void)l;
    out->commit = 0;
}
const struct hooks unknown_commit = {.status = report_no_commit};

static void report_first_members(const struct layer *l, struct host_status *out) {
    if (out->members.voters == 0) out->members.voters = config_of(l)->voters;
}
const struct hooks knows_first_members = {.status = report_first_members};

/* ---- replication ---- */

/* `by_node` has the match indexes as they were before the present event. */
static bool note_matches(struct layer *l, struct item *item) {
    if (item->type == EVENT_START || item->type >= CALL_SEND) return false;
    const struct raft *r = raft_of(l);
    raft_set members = r->members.voters | r->members.outgoing | r->members.learners;
    l->term = r->term;
    for (uint32_t id = 1; id <= config_of(l)->node_count; id++) {
        bool is_peer = r->role == RAFT_LEADER && id != r->config.self && members & bit_of(id);
        l->by_node[id] = is_peer ? r->peers[id].match : 0;
    }
    return false;
}

static void report_old_matches(const struct layer *l, struct host_status *out) {
    for (uint32_t id = 1; id <= config_of(l)->node_count; id++) {
        uint64_t old = l->term == out->term ? l->by_node[id] : 0;
        if (old < out->match[id]) out->match[id] = old;
    }
}
const struct hooks late_matches = {.take = note_matches, .status = report_old_matches};

/* `by_node` has the last match index of each node that has been a peer of this leader. */
static void keep_matches(struct layer *l, const struct item *event) {
    (void)event;
    const struct raft *r = raft_of(l);
    raft_set members = r->members.voters | r->members.outgoing | r->members.learners;
    for (uint32_t id = 1; id <= config_of(l)->node_count && r->role == RAFT_LEADER; id++)
        if (members & bit_of(id))
            l->by_node[id] = id == r->config.self ? r->last : r->peers[id].match;
}

static void report_stale_matches(const struct layer *l, struct host_status *out) {
    uint64_t members = out->members.voters | out->members.outgoing | out->members.learners;
    for (uint32_t id = 1; id <= config_of(l)->node_count; id++)
        if (out->role != HOST_LEADER || id == config_of(l)->id || !(members & bit_of(id)))
            out->match[id] = l->by_node[id];
}
const struct hooks stale_matches = {.after = keep_matches, .status = report_stale_matches};
