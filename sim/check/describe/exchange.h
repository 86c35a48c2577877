/* exchange.h - what keeps happening in a liveness phase that makes no progress: the kinds of packets
 * and requests that the nodes get, with one example and a count of each.
 *
 * Two packets are of one kind if they take the same link, and their labels differ only in numbers.
 * Only an observed run has labels; in any other, a link has one kind. */
#ifndef EXCHANGE_H
#define EXCHANGE_H

#include "base/common/violation.h"
#include "cluster/world/cluster.h"

enum exchange_type {
    EXCHANGE_PACKET,
    EXCHANGE_TAKEN,  /* The node gets a request of a client, and does not refuse it at once. */
    EXCHANGE_REFUSED /* It refuses a request, or gives up one that it had taken. */
};

constexpr int EXCHANGE_KINDS_MAX = 256;
constexpr int EXCHANGE_LABEL_SIZE = EVIDENCE_LABEL_SIZE;

struct exchange_kind {
    enum exchange_type type;
    node_id source, target; /* Only a packet has a source. */
    uint64_t label_hash;
    uint64_t count, last_step; /* The count includes the example. */
    uint64_t step, action;     /* When the example arrived; `action` is as in network.h. */
    char label[EXCHANGE_LABEL_SIZE];
};

struct exchange {
    uint64_t step, term; /* It covers the steps after this one, which had that highest term. */
    node_set candidates; /* The nodes that were seen as candidates or pre-candidates. */
    uint64_t refusal_steps[NODE_MAX + 1]; /* The last refusal of a request by each node; 0: none. */
    /* For each node, the peers that have sent it a packet while they handled one of its own. */
    node_set repliers[NODE_MAX + 1];
    uint32_t kind_count;
    struct exchange_kind kinds[EXCHANGE_KINDS_MAX]; /* In the order of their examples. */
};

void exchange_begin(struct exchange *e, const struct cluster *c);
/* Adds the last event of the cluster. */
void exchange_observe(struct exchange *e, const struct cluster *c);

/* The highest term in the live quorum. */
uint64_t exchange_term(const struct cluster *c);

#endif
