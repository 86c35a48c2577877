/* guarantee.h - what the environment guarantees to a node, because the node requires it (host.h) or
 * a setting asks for it.
 *
 * Seeded runs keep all guarantees. A scenario can state any action, so its player asks here before
 * each one, and the shrinker accepts no candidate that breaks a guarantee. */
#ifndef GUARANTEE_H
#define GUARANTEE_H

#include "cluster.h"

enum guarantee {
    GUARANTEE_ORDERED_LINKS,
    GUARANTEE_FRESH_IDS,
    GUARANTEE_VOTERS_MIN,
    GUARANTEE_CHECK_QUORUM,
    GUARANTEE_NO_POWER_LOSS,
    GUARANTEE_NO_CRASHES,
    GUARANTEE_EQUAL_PRE_VOTE,
    GUARANTEE_ALWAYS_PRE_VOTE,
    GUARANTEE_SAFE_WIPES,
    GUARANTEE_NO_CREATION_CRASH,
    GUARANTEE_SETUP_PHASE,
    /* Campaigns give the following ones to every node. A written scenario may test how a node refuses
     * such a request, so they bind the shrinker, but excuse no failure. */
    GUARANTEE_SOME_VOTER,
    GUARANTEE_WORKING_VOTERS,
    GUARANTEE_PENDING_READS, /* A read is repeated only while it is pending. */
    GUARANTEE_COUNT
};
typedef uint32_t guarantee_set; /* Bit i is guarantee i. */

static inline guarantee_set guarantee_bit(enum guarantee g) { return (guarantee_set)1 << g; }
constexpr int GUARANTEES_OF_REQUESTS = (1 << GUARANTEE_COUNT) - (1 << GUARANTEE_SOME_VOTER);

/* The next three functions leave out GUARANTEES_OF_REQUESTS. */
guarantee_set guarantees_in_force(const struct cluster *c);
/* The guarantees that the size or the options of the cluster break. */
guarantee_set guarantees_broken_by_config(const struct cluster *c);
/* The guarantees that the action would break if it were performed now. */
guarantee_set guarantees_broken_by(const struct cluster *c, const struct action *a);
/* The GUARANTEES_OF_REQUESTS that the action would break, as far as the cluster shows that. It does not
 * know the reads of a scenario. */
guarantee_set guarantees_broken_by_request(const struct cluster *c, const struct action *a);
/* Names what the first guarantee of the set rules out, as a literal that completes "needs ...".
 * REQUIRES: the set is not empty. */
const char *guarantees_rule_out(guarantee_set set);

/* Remembers the ids of a configuration that some node holds, so that none is added a second time. */
static inline void guarantee_note_members(struct cluster *c, const struct node_members *m) {
    if (c->config.ids == IDS_ONCE) c->used_ids |= node_members_all(m);
}

#endif
