/* commits.c - dialects in which another node than the leader decides on a commit, or the leader decides by
 * another configuration than its latest. */
#include "hooks.h"

static bool is_majority(raft_set voters, raft_set set) {
    return 2 * __builtin_popcountll(voters & set) > __builtin_popcountll(voters);
}

/* The leader sends only durable entries, and replaces none of its own term. After a corruption the core
 * recovers only what its leader has committed, so this dialect does not declare that fault. */
static void commit_with_leader(struct layer *l, const struct item *event) {
    const struct raft *r = raft_of(l);
    if (event->type != EVENT_SYNCED) return;
    if (r->role != RAFT_FOLLOWER || r->leader == 0 || r->saved <= r->commit || r->saved > r->last)
        return;
    if (term_at(r, r->saved) == r->term &&
        is_majority(r->members.voters, bit_of(r->config.self) | bit_of(r->leader)))
        layer_commit(l, r->saved);
}
const struct hooks follower_commits = {.take = layer_drops_injected, .after = commit_with_leader};

/* The core takes a layer's commit as a follower, so it does not reply to the clients. */
static void commit_as_leader(struct layer *l, raft_index index) {
    const struct raft *r = raft_of(l);
    const raft_index first = r->commit + 1;
    layer_commit(l, index);
    for (raft_index i = first; i <= r->commit; i++) {
        const struct raft_entry *entry = raft_entry_at(r, i);
        if (entry->term != r->term) continue;
        struct item reply = {CALL_REPLY, .id = entry->command};
        if (entry->type == RAFT_SESSION) reply.value = i;
        else if (entry->type != RAFT_COMMAND) continue;
        else if (raft_verdict_at(r, i) == RAFT_EXPIRED) reply.outcome = HOST_NO_SESSION;
        layer_pass(l, &reply);
    }
}

/* A follower that knows of a later commit than its leader says so. The leader has that entry (5.4). */
static bool exchange_commits(struct layer *l, struct item *item) {
    if (l->wrapper->core == nullptr) return false;
    const struct raft *r = raft_of(l);
    const struct raft_message *m = message_of(item, EVENT_PACKET, RAFT_APPEND);
    if (m != nullptr && m->term == r->term && m->commit < r->commit)
        layer_send(l,
                   (struct raft_message){PACKET_COMMIT, .target = m->source, .term = r->term,
                                         .commit = r->commit},
                   nullptr, 0);
    m = message_of(item, EVENT_PACKET, PACKET_COMMIT);
    if (m == nullptr) return layer_drops_injected(l, item);
    if (r->role == RAFT_LEADER && m->term == r->term && m->commit > r->commit &&
        m->commit <= r->last)
        commit_as_leader(l, m->commit);
    return true;
}
const struct hooks adopts_commit = {.take = exchange_commits};

/* Only the entries before the latest configuration are committed here, by the one before it. */
static void commit_by_earlier_members(struct layer *l, const struct item *event) {
    (void)event;
    const struct raft *r = raft_of(l);
    if (r->role != RAFT_LEADER || r->members_index <= r->commit + 1) return;
    const raft_index index = r->members_index - 1;
    const struct raft_members earlier = layer_members_at(r, index);
    if (layer_find_members(r, index) > r->commit || term_at(r, index) != r->term) return;
    const raft_set peers = r->members.voters | r->members.outgoing | r->members.learners;
    raft_set copies = r->saved >= index ? bit_of(r->config.self) : 0;
    for (uint32_t id = 1; id <= config_of(l)->node_count; id++)
        if (id != r->config.self && (peers & bit_of(id)) && r->peers[id].match >= index)
            copies |= bit_of(id);
    if (earlier.outgoing == 0 && is_majority(earlier.voters, copies)) commit_as_leader(l, index);
}
const struct hooks quorum_per_entry = {.take = layer_drops_injected,
                                       .after = commit_by_earlier_members};
