/* voters.h - what the views of nodes that report allow to conclude about an election.
 *
 * Such a view may be behind or lost, so these answers favour the nodes. A rule that relies on them
 * skips a single vote, and only while a node is blocked or after it has crashed in an event. A bug in
 * the handling of votes needs neither, so it shows in other elections, and the rules about the winner
 * apply in any case. */
#ifndef VOTERS_H
#define VOTERS_H

#include "shadow.h"

/* True if the node may have sent packets of that term from a state that no view shows. */
static inline bool voters_may_have_acted_unseen(const struct checks *k, node_id id, uint64_t term) {
    return shadow_is_behind(k, id) || k->nodes[id].votes.interrupted_term >= term;
}

/* The nodes that may have voted for the candidate. A later term or an outdated view may hide a vote. */
static inline node_set voters_possible(const struct checks *k, node_id candidate, uint64_t term) {
    node_set set = node_bit(candidate);
    for (node_id id = 1; id <= k->node_count; id++) {
        const struct node_view *v = cluster_view(k->cluster, id);
        bool has_voted = v->term == term && v->vote == candidate;
        bool is_hidden = v->term > term || !k->nodes[id].is_current;
        if (has_voted || is_hidden) set |= node_bit(id);
    }
    return set;
}

#endif
