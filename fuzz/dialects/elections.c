/* elections.c - dialects of elections and votes. */
#include "hooks.h"

static bool is_vote_durable(const struct raft *r) { return r->vote_write <= r->durable; }

/* ---- starts ---- */

/* The request of a leadership transfer overrides leader stickiness (D 3.10). */
static bool ignore_early_requests(struct layer *l, struct item *item) {
    if (item->type == EVENT_START) l->time_us = host_of(l)->now_us + config_of(l)->election_min_us;
    const struct raft_message *vote = message_of(item, EVENT_PACKET, RAFT_VOTE);
    bool asks =
        vote != nullptr ? !vote->transfer : message_of(item, EVENT_PACKET, RAFT_PREVOTE) != nullptr;
    return asks && host_of(l)->now_us < l->time_us;
}
const struct hooks quiet_start = {.take = ignore_early_requests};

static bool is_real_start(const struct layer *l, const struct item *event) {
    return event->type == EVENT_START && !config_of(l)->is_probe;
}

/* A node that has followed a leader would disrupt it, and may have promised it a lease. */
static void start_election(struct layer *l, const struct item *event) {
    const struct raft *r = raft_of(l);
    if (!is_real_start(l, event) || r->role != RAFT_FOLLOWER) return;
    if (r->term == 0 || (term_at(r, r->last) < r->term && r->config.lease_us == 0))
        layer_pass(l, &(struct item){.type = EVENT_TIMER});
}
const struct hooks eager_start = {.after = start_election};

/* Until the configuration is committed, the leader of the one before may rely on a lease. */
static void start_sole_election(struct layer *l, const struct item *event) {
    const struct raft *r = raft_of(l);
    if (!is_real_start(l, event) || r->role != RAFT_FOLLOWER || !is_sole_voter(r)) return;
    if (r->members_index <= r->commit || r->config.lease_us == 0)
        layer_pass(l, &(struct item){.type = EVENT_TIMER});
}
const struct hooks sole_voter_start = {.after = start_sole_election};

/* ---- votes for the winner ---- */

/* The core grants a request that overrides stickiness and offers its own log, if it has no vote. */
static void vote_for_leader(struct layer *l) {
    struct raft *r = raft_of(l);
    if (r->role != RAFT_FOLLOWER || r->leader == 0 || r->vote == r->leader || r->recovering != 0)
        return;
    raft_id vote = r->vote;
    r->vote = 0;
    layer_inject(l, (struct raft_message){RAFT_VOTE, r->leader, .transfer = true, .term = r->term,
                                          .index = r->last, .index_term = term_at(r, r->last)});
    if (r->vote == 0) r->vote = vote;
}

/* `by_node` has the term of each node's last request. */
static void grant_winner(struct layer *l, const struct item *event) {
    const struct raft_message *m = message_of(event, EVENT_PACKET, RAFT_VOTE);
    if (m != nullptr) l->by_node[m->source] = m->term;
    if (l->by_node[raft_of(l)->leader] == raft_of(l)->term) vote_for_leader(l);
}
const struct hooks vote_for_winner = {.after = grant_winner};

static void record_leader(struct layer *l, const struct item *event) {
    (void)event;
    const struct raft *r = raft_of(l);
    if (r->role == RAFT_FOLLOWER && r->leader != 0) l->by_node[r->leader] = r->term;
    vote_for_leader(l);
}

/* `by_node` has the last term that each node is known to have won, in which it needs no grant. */
static bool drop_needless_grant(struct layer *l, struct item *item) {
    const struct raft_message *m = message_of(item, CALL_SEND, RAFT_VOTE_REPLY);
    return m != nullptr && m->accepted && l->by_node[m->target] == m->term;
}
const struct hooks leader_as_vote = {.take = drop_needless_grant, .after = record_leader};

/* ---- requests ---- */

/* `set` has the nodes that have granted a pre-vote in `term`. */
static bool ask_only_supporters(struct layer *l, struct item *item) {
    const struct raft_message *m = message_of(item, EVENT_PACKET, RAFT_PREVOTE_REPLY);
    if (m != nullptr && m->accepted && m->tag == raft_of(l)->term) {
        l->set = (l->term == m->tag ? l->set : 0) | bit_of(m->source);
        l->term = m->tag;
    }
    m = message_of(item, CALL_SEND, RAFT_VOTE);
    return m != nullptr && !m->transfer && m->term == l->term + 1 && l->set != 0 &&
           !(l->set & bit_of(m->target));
}
const struct hooks asks_few = {.take = ask_only_supporters};

/* The requests are those of the candidate, whose log had no entry of its term yet. The replies count as
 * contact, as HOST_TIMER_RESETS demands. */
static void ask_the_rest(struct layer *l, const struct item *event) {
    struct raft *r = raft_of(l);
    if (r->role != RAFT_LEADER) return;
    const struct raft_message *m = message_of(event, EVENT_PACKET, RAFT_VOTE_REPLY);
    if (m != nullptr && m->term == l->term) r->heard |= bit_of(m->source);
    if (l->term == r->term) return;
    l->term = r->term;
    if (!is_vote_durable(r) || event->type == EVENT_START) return;
    raft_index last = r->last;
    while (last > r->snapshot.index && term_at(r, last) == r->term) last--;
    raft_set members = r->members.voters | r->members.outgoing | r->members.learners;
    for (raft_id id = 1; id <= config_of(l)->node_count; id++)
        if (id != r->config.self && (members & ~r->granted & bit_of(id)))
            layer_send(l,
                       (struct raft_message){RAFT_VOTE, .target = id, .term = r->term,
                                             .index = last, .index_term = term_at(r, last)},
                       nullptr, 0);
}
const struct hooks late_vote_requests = {.after = ask_the_rest};

/* `term` is that of a candidacy whose requests have not been repeated. The node is a follower, so it
 * counts no reply. */
static void repeat_requests(struct layer *l, const struct item *event) {
    (void)event;
    const struct raft *r = raft_of(l);
    if (r->role == RAFT_CANDIDATE) l->term = r->term;
    if (r->role != RAFT_FOLLOWER || r->leader == 0 || l->term != r->term) return;
    if (r->vote != r->config.self || !is_vote_durable(r) || term_at(r, r->last) != r->term) return;
    l->term = 0;
    for (raft_id id = 1; id <= config_of(l)->node_count; id++)
        if (id != r->config.self && id != r->leader && (r->members.voters & bit_of(id)))
            layer_send(l,
                       (struct raft_message){RAFT_VOTE, .target = id, .term = r->term,
                                             .index = r->last, .index_term = r->term},
                       nullptr, 0);
}
const struct hooks repeats_vote_requests = {.after = repeat_requests};

/* ---- leaders whose own vote is not durable yet ---- */

/* A crash may undo such a leadership, so nobody must hear of it. */
static bool hold_until_vote_is_durable(struct layer *l, struct item *item) {
    if (item->type != CALL_SEND || raft_of(l)->role != RAFT_LEADER) return false;
    return !is_vote_durable(raft_of(l)) && layer_hold(l, item, raft_of(l)->vote_write);
}

/* The core sends its own copies of the requests once the vote is durable, and those are dropped. */
static bool drop_second_request(struct layer *l, struct item *item) {
    const struct raft_message *m = message_of(item, CALL_SEND, RAFT_VOTE);
    return m != nullptr ? m->term == l->term : hold_until_vote_is_durable(l, item);
}

/* A request must not offer entries that a crash may take, because its grant outlives the crash. It
 * promises nothing, since the vote is not durable. */
static void send_requests_early(struct layer *l, const struct item *event) {
    (void)event;
    const struct raft *r = raft_of(l);
    layer_release(l, r->durable);
    if (r->role != RAFT_CANDIDATE || is_vote_durable(r) || l->term == r->term) return;
    if (r->saved != r->last || r->snapshot_write > r->durable) return;
    const struct raftsim_buffer *packets = &l->wrapper->core->held;
    for (size_t at = 0; at < packets->size;) {
        const struct held_packet *held = (const void *)(packets->bytes + at);
        const struct raft_message *m = (const void *)(held + 1);
        at += sizeof *held + (held->size + 7) / 8 * 8;
        if (m->type != RAFT_VOTE || m->term != r->term) continue;
        l->term = r->term;
        layer_pass(l, &(struct item){CALL_SEND, m->target, .bytes = m, .size = held->size,
                                     .hides_promise = true});
    }
}
const struct hooks early_vote_requests = {.take = drop_second_request,
                                          .after = send_requests_early};

static void win_at_once(struct layer *l, const struct item *event) {
    (void)event;
    layer_release(l, raft_of(l)->durable);
    if (raft_of(l)->role == RAFT_CANDIDATE && is_sole_voter(raft_of(l))) layer_take_office(l);
}
const struct hooks early_sole_leader = {.take = hold_until_vote_is_durable, .after = win_at_once};

/* ---- other quorums ---- */

constexpr int FLEXIBLE_VOTERS_MIN = 4;

static void declare_halves(struct host_impl *impl) {
    for (uint32_t voters = FLEXIBLE_VOTERS_MIN; voters <= HOST_NODE_MAX; voters += 2)
        impl->commit_quorum[voters] = (uint8_t)(voters / 2);
}

/* Without the peer that is furthest behind, half of an even number of voters is a majority. */
static bool commit_with_half(struct layer *l, struct item *item) {
    if (message_of(item, EVENT_PACKET, RAFT_APPEND_REPLY) == nullptr) return false;
    struct raft *r = raft_of(l);
    const struct raft_members members = r->members;
    int voters = __builtin_popcountll(members.voters);
    if (r->role != RAFT_LEADER || voters < FLEXIBLE_VOTERS_MIN || voters % 2 != 0) return false;
    uint32_t slowest = 0;
    for (uint32_t id = 1; id <= config_of(l)->node_count; id++) {
        if (id == r->config.self || id == item->peer || !(members.voters & bit_of(id))) continue;
        if (slowest == 0 || r->peers[id].match < r->peers[slowest].match) slowest = id;
    }
    r->members.voters &= ~bit_of(slowest);
    r->members.learners |= bit_of(slowest);
    layer_pass(l, item);
    r->members = members;
    return true;
}
const struct hooks flexible_quorums = {.take = commit_with_half, .declare = declare_halves};

static bool decides_joint(const struct raft *r) {
    const struct raft_members *m = &r->members;
    return 2 * __builtin_popcountll(r->granted & m->outgoing) > __builtin_popcountll(m->outgoing) &&
           2 * __builtin_popcountll(r->granted & m->voters) >= __builtin_popcountll(m->voters);
}

static void win_with_half(struct layer *l, const struct item *event) {
    (void)event;
    struct raft *r = raft_of(l);
    if (r->role == RAFT_PRECANDIDATE && decides_joint(r)) {
        r->granted |= r->members.voters;
        layer_inject(l, (struct raft_message){RAFT_PREVOTE_REPLY, any_peer(r), .accepted = true,
                                              .term = r->term, .tag = r->term});
    }
    if (r->role == RAFT_CANDIDATE && is_vote_durable(r) && decides_joint(r)) layer_take_office(l);
}
const struct hooks half_of_new_voters = {.after = win_with_half};

/* The core itself commits the entries of its own term. */
static void commit_old_entries(struct layer *l, const struct item *event) {
    (void)event;
    const struct raft *r = raft_of(l);
    if (r->role != RAFT_LEADER) return;
    raft_index index = r->saved;
    for (uint32_t id = 1; id <= config_of(l)->node_count; id++)
        if (id != r->config.self && (r->members.voters & bit_of(id)) && r->peers[id].match < index)
            index = r->peers[id].match;
    if (index > r->commit && term_at(r, index) < r->term) layer_commit(l, index);
}
const struct hooks commits_everywhere = {.take = layer_drops_injected, .after = commit_old_entries};

/* ---- options and membership changes ---- */

static bool ignore_pre_vote(struct layer *l, struct item *item) {
    if (item->type == EVENT_START) config_of(l)->pre_vote = false;
    return false;
}
const struct hooks no_pre_vote = {.take = ignore_pre_vote};

static bool ignore_check_quorum(struct layer *l, struct item *item) {
    if (item->type == EVENT_START) config_of(l)->check_quorum = false;
    return false;
}
const struct hooks no_check_quorum = {.take = ignore_check_quorum};

static bool ignore_lease(struct layer *l, struct item *item) {
    if (item->type == EVENT_START) config_of(l)->lease_us = 0;
    return false;
}
const struct hooks no_leases = {.take = ignore_lease};

static bool make_joint(struct layer *l, struct item *item) {
    (void)l;
    if (item->type == EVENT_CHANGE) item->is_joint = true;
    return false;
}
const struct hooks joint_only = {.take = make_joint};

/* `peer` is the node to which the leader has transferred its leadership in this event. */
static bool note_successor(struct layer *l, struct item *item) {
    if (item->type < CALL_SEND) l->peer = 0;
    if (message_of(item, CALL_SEND, RAFT_TIMEOUT_NOW) != nullptr) l->peer = item->peer;
    return false;
}

/* `term` is the one that the node led before this event, or 0. It stops in office, as a library does that shuts down
 * instead of stepping down. */
static void exit_if_removed(struct layer *l, const struct item *event) {
    (void)event;
    struct raft *r = raft_of(l);
    raft_set members = r->members.voters | r->members.outgoing | r->members.learners;
    bool has_just_left = l->term == r->term && r->role == RAFT_FOLLOWER;
    l->term = r->role == RAFT_LEADER ? r->term : 0;
    if (!has_just_left || r->term == 0 || members & bit_of(r->config.self)) return;
    if (r->members_index > r->commit) return;
    r->role = RAFT_LEADER;
    r->leader = r->config.self;
    r->transfer = (raft_id)l->peer;
    host_of(l)->exit(host_of(l));
    l->wrapper->has_exited = true;
}
const struct hooks exits_when_removed = {.take = note_successor, .after = exit_if_removed};
