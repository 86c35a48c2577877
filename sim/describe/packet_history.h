/* packet_history.h - the packets that the last steps of a run have handled, which an observer adds to
 * the evidence of a violation. The checks cannot do that, because only an observed run has labels. */
#ifndef PACKET_HISTORY_H
#define PACKET_HISTORY_H

#include "triggers.h"
#include "violation.h"

enum { PACKET_HISTORY_STEPS = 2048 }; /* An earlier step is cited without its packet. */

/* All zeros is the state before the first action. */
struct packet_history {
    struct triggers triggers;
    uint64_t last_step;
    struct handled_step {
        uint64_t step, trigger;
        node_id target; /* Of the packet that the step has delivered; 0: there is none. */
        struct evidence_packet packet;
    } steps[PACKET_HISTORY_STEPS]; /* By step, as a ring. */
};

/* Call it with every action of the run. */
void packet_history_add(struct packet_history *h, const struct cluster *c,
                        const struct performed *p);
/* Gives each item of the evidence the packet that its node has received in that step, or else the one
 * that it was still working on. A packet is given only to the first item that cites it. */
void packet_history_cite(const struct packet_history *h, struct violation *v);

#endif
