/* inferred_commit.h - whether an entry can be committed, if no leader's view has shown that decision.
 *
 * A node may hide its commit index, a leader's view may be behind, and a follower may draw the conclusion
 * by itself. The commit may be much older, and may have been that of a later entry. So the rules ask for
 * what every correct commit leaves behind: a quorum has the entry on its disks, and a quorum has
 * accepted it, or a later entry, in that entry's own term (5.4.2). */
#ifndef INFERRED_COMMIT_H
#define INFERRED_COMMIT_H

#include "check/rules/shadow.h"

/* The commit of the entry at `index`, which the log of `node` holds. */
struct inferred_commit {
    node_id node;
    uint64_t index;
    uint64_t before; /* It has preceded the configuration at this index; 0: that is unknown. */
};

/* The node shows a view. */
void inferred_commit_follow(struct checks *k, const struct observation *o);

/* The index of the oldest configuration by which an entry beyond the chain may have been committed. */
uint64_t inferred_commit_oldest_config(const struct checks *k, node_id id);
/* The last committed configuration, which a node that has joined may not know yet. */
const struct node_members *inferred_commit_chain_members(const struct checks *k);
/* True if the set is a quorum of a configuration by which a leader may have committed the entry. */
bool inferred_commit_is_quorum(const struct checks *k, struct inferred_commit commit, node_set set);
/* True if it is such a quorum, or is enough without being one (safe_copies.h). The next two accept both. */
bool inferred_commit_is_protected(struct checks *k, struct inferred_commit commit, node_set set);
/* True if a quorum may have accepted it or a later entry in that entry's term, or all voters have it. */
bool inferred_commit_was_accepted(struct checks *k, struct inferred_commit commit);
/* True if it was accepted, and is durable on a quorum. */
bool inferred_commit_is_possible(struct checks *k, struct inferred_commit commit);

#endif
