/* election_quorum.h - the votes that make an election safe, which can be fewer than a quorum. */
#ifndef ELECTION_QUORUM_H
#define ELECTION_QUORUM_H

#include "check/rules/shadow_members.h"

/* A joint configuration needs only a quorum of the outgoing voters, and a member of each quorum of the
 * new ones. Rivals in the old or the joint configuration then meet the former, and commits and
 * elections in the new one meet the latter. No later configuration exists before the new one is
 * committed, and then one of these voters refuses the candidate.
 *
 * To be in each quorum of the joint configuration is not enough. n1 of {n1}+{n1 n2 n3} is, but n2 and n3
 * may have gone on to commit in {n1 n2 n3}. */
static inline bool election_decides_joint(const struct checks *k, const struct node_members *m,
                                          node_set votes) {
    if (m->outgoing == 0) return false;
    const struct node_members outgoing = {.voters = m->outgoing}, incoming = {.voters = m->voters};
    return cluster_is_quorum(k->cluster, QUORUM_ELECTION, &outgoing, votes) &&
           !cluster_is_quorum(k->cluster, QUORUM_ELECTION, &incoming, m->voters & ~votes) &&
           !cluster_is_quorum(k->cluster, QUORUM_COMMIT, &incoming, m->voters & ~votes);
}

/* The winner may have left its joint configuration in the same step. */
static inline bool election_decided_joint_before(const struct checks *k,
                                                 const struct observation *o, node_set votes) {
    const struct node_shadow *n = &k->nodes[o->node];
    uint64_t index = o->previous_config_index;
    if (index >= shadow_config_index(n)) return false;
    const struct node_members *before = index < n->memory.base
                                            ? &n->compacted_members
                                            : shadow_members_at(k, o->node, &n->memory, index);
    return election_decides_joint(k, before, votes);
}

/* True if the votes may elect the node. Otherwise the caller would report that message. */
static inline bool election_has_votes(const struct checks *k, const struct observation *o,
                                      enum message_id message, node_set votes) {
    return shadow_has_votes(k, o, message, votes) ||
           election_decides_joint(k, shadow_acting(k, o->node), votes) ||
           is_exempt(k, EXEMPTION_EARLIER_CONFIGURATION, message,
                     election_decided_joint_before(k, o, votes));
}
/* The same for a report, which uses no exemption. */
static inline bool election_would_have_votes(const struct checks *k, const struct observation *o,
                                             node_set votes) {
    return shadow_would_have_votes(k, o, votes) ||
           election_decides_joint(k, shadow_acting(k, o->node), votes) ||
           election_decided_joint_before(k, o, votes);
}

#endif
