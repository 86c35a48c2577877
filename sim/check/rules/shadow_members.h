/* shadow_members.h - the configuration that is in force on a node, and its quorums. */
#ifndef SHADOW_MEMBERS_H
#define SHADOW_MEMBERS_H

#include "shadow.h"

static inline bool same_members(const struct node_members *a, const struct node_members *b) {
    return a->voters == b->voters && a->outgoing == b->outgoing && a->learners == b->learners;
}

/* The configuration at an index of a log. A node that joins a running cluster has no configuration
 * until one arrives in its log or in a snapshot. */
static inline const struct node_members *shadow_members_at(const struct checks *k, node_id id,
                                                           const struct log_shadow *log,
                                                           uint64_t index) {
    static const struct node_members none = {0};
    const struct tree_record *r = record_of(k, shadow_at(log, index));
    bool knows_first = id <= k->first_count && !k->nodes[id].has_lost_first_members;
    bool is_unknown = !knows_first && log->base == 0 && r->members_index == 0;
    return is_unknown ? &none : &r->members;
}
/* The configuration at the end of the log. */
static inline const struct node_members *shadow_members(const struct checks *k, node_id id,
                                                        const struct log_shadow *log) {
    return shadow_members_at(k, id, log, log->last);
}
/* Without logs, the voters are unknown once they may have changed. */
static inline bool shadow_knows_voters(const struct checks *k) {
    return sees(k, SEES_LOG) || !k->cluster->has_changed;
}
static inline bool shadow_is_sole_voter(const struct node_members *m, node_id id) {
    return m->voters == node_bit(id) && m->outgoing == 0;
}
/* True if the node uses a configuration only once it has applied it. */
static inline bool shadow_acts_on_apply(const struct node_shadow *n) {
    return n->config_index != INDEX_NONE;
}
/* The index up to which configurations are in force on the node. */
static inline uint64_t shadow_config_index(const struct node_shadow *n) {
    return n->config_index < n->memory.last ? n->config_index : n->memory.last;
}
/* The configuration that the node acts on. */
static inline const struct node_members *shadow_acting(const struct checks *k, node_id id) {
    return shadow_members_at(k, id, &k->nodes[id].memory, shadow_config_index(&k->nodes[id]));
}

/* The last configuration of that log which the node applies before it starts an election. It stores
 * its commit index: after a start it applies again what it had applied. */
static inline const struct node_members *shadow_applied_members(const struct checks *k, node_id id,
                                                                const struct log_shadow *log) {
    uint64_t index = k->nodes[id].election_config_index;
    if (index > log->last) index = log->last;
    return shadow_members_at(k, id, log, index > log->base ? index : log->base);
}

/* True if the set is a quorum of the configuration at `newest` in the node's log, or of an earlier one,
 * back to that at `oldest`. Of those that a snapshot has replaced, only one is known. */
static inline bool shadow_is_quorum_between(const struct checks *k, node_id id, uint64_t oldest,
                                            uint64_t newest, enum quorum kind, node_set set) {
    const struct log_shadow *log = &k->nodes[id].memory;
    while (!cluster_is_quorum(k->cluster, kind, shadow_members_at(k, id, log, newest), set)) {
        uint64_t changed_at = record_of(k, shadow_at(log, newest))->members_index;
        if (changed_at <= oldest) return false;
        if (changed_at <= log->base)
            return cluster_is_quorum(k->cluster, kind, &k->nodes[id].compacted_members, set);
        newest = changed_at - 1;
    }
    return true;
}
/* The same, from the newest configuration that the node can have used. If it acts on applied ones, that
 * is the last committed one, even if it has to apply it again after a restart. */
static inline bool shadow_is_quorum_since(const struct checks *k, node_id id, uint64_t oldest,
                                          enum quorum kind, node_set set) {
    const struct node_shadow *n = &k->nodes[id];
    uint64_t newest = shadow_config_index(n);
    if (shadow_acts_on_apply(n)) {
        uint64_t commit = cluster_view(k->cluster, id)->commit;
        if (commit > k->chain.last) commit = k->chain.last;
        if (newest < commit && commit <= n->memory.last) newest = commit;
        if (newest < oldest && oldest <= n->memory.last) newest = oldest;
    }
    return shadow_is_quorum_between(k, id, oldest, newest, kind, set);
}
/* True if the votes are a quorum of a configuration that was in force during the step. A node that starts
 * as the leader has won before its restart, perhaps by one that it has yet to apply again. */
static inline bool shadow_would_have_votes(const struct checks *k, const struct observation *o,
                                           node_set votes) {
    if (cluster_is_quorum(k->cluster, QUORUM_ELECTION, shadow_acting(k, o->node), votes))
        return true;
    if (o->is_first_of_incarnation && o->applied_config_index != 0 &&
        shadow_is_quorum_since(k, o->node, o->applied_config_index, QUORUM_ELECTION, votes))
        return true;
    return shadow_is_quorum_since(k, o->node, o->previous_config_index, QUORUM_ELECTION, votes);
}
/* The same for a rule, which counts the exemption. Without a quorum, the caller would report that message. */
static inline bool shadow_has_votes(const struct checks *k, const struct observation *o,
                                    enum message_id message, node_set votes) {
    return cluster_is_quorum(k->cluster, QUORUM_ELECTION, shadow_acting(k, o->node), votes) ||
           is_exempt(k, EXEMPTION_EARLIER_CONFIGURATION, message,
                     shadow_would_have_votes(k, o, votes));
}

/* True if the set would have a majority of each half of the configuration if its non-voters counted. */
static inline bool shadow_is_majority_with_others(const struct node_members *m, node_set set) {
    uint32_t others = node_set_count(set & ~members_voting(m));
    return 2 * (node_set_count(set & m->voters) + others) > node_set_count(m->voters) &&
           (m->outgoing == 0 ||
            2 * (node_set_count(set & m->outgoing) + others) > node_set_count(m->outgoing));
}

/* The voters of whom too few are in the set, for a message: if the new voters of a joint configuration
 * have a majority, these are the outgoing ones. */
struct minority {
    uint32_t count, size;
    const char *kind;
};
static inline struct minority shadow_minority(const struct node_members *m, node_set set) {
    bool is_outgoing = node_is_majority(m->voters, set);
    node_set voters = is_outgoing ? m->outgoing : m->voters;
    return (struct minority){node_set_count(voters & set), node_set_count(voters),
                             is_outgoing ? "outgoing voters" : "voters"};
}

#endif
