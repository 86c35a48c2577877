/* output_history.h - the last snapshot that each leader has sent, and its packets during a leadership
 * transfer, as evidence of what it was really doing. */
#ifndef OUTPUT_HISTORY_H
#define OUTPUT_HISTORY_H

#include "base/common/violation.h"
#include "cluster/world/cluster.h"

/* All zeros is the state before the first action. */
struct output_history {
    struct past_snapshot {
        uint64_t step;
        char text[EVIDENCE_TEXT_SIZE];
    } snapshots[NODE_MAX + 1];
    /* The last request for a transfer. */
    struct past_transfer {
        node_id leader, target;
        char types[EVIDENCE_LABEL_SIZE]; /* Of the packets since then, as " append, snapshot,". */
        bool is_incomplete;              /* A type did not fit. */
    } transfer;
};

void output_history_add(struct output_history *h, const struct cluster *c,
                        const struct performed *p);
/* Cites a snapshot that was sent in a cited step, and the packets of a transfer that has timed out. */
void output_history_cite(const struct output_history *h, struct violation *v);

#endif
