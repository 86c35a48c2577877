/* packet_history.h - the packets that the last steps of a run have handled, as evidence. */
#ifndef PACKET_HISTORY_H
#define PACKET_HISTORY_H

#include "base/common/violation.h"
#include "triggers.h"

constexpr int PACKET_HISTORY_STEPS = 2048; /* An earlier step is cited without its packet. */

/* All zeros is the state before the first action. */
struct packet_history {
    struct triggers triggers;
    uint64_t last_step;
    uint64_t term_steps[NODE_MAX + 1];  /* That of the event in which the node entered its term. */
    uint64_t start_steps[NODE_MAX + 1]; /* The step before its last restart. */
    node_id winner;                     /* The node that last became leader, */
    uint64_t victory_step;              /* and the step in which it did. */
    struct handled_step {
        uint64_t step, trigger;
        node_id target;     /* Of the packet that the step has delivered; 0: there is none. */
        uint64_t echo_step; /* As in struct packet. */
        struct wire_range messages;
        struct evidence_packet packet;
    } steps[PACKET_HISTORY_STEPS]; /* By step, as a ring. */
};

/* Call it with every action of the run. */
void packet_history_add(struct packet_history *h, const struct cluster *c,
                        const struct performed *p);
/* Gives each item of the evidence the packet that its node has received in that step, or else the one
 * that it was still working on. A decoded reply gets the packet that it answers. A packet is given only to the first item that cites it. The
 * evidence of a wrong victory also gains the stale and repeated votes that the winner has received,
 * and that of a false acknowledgement its request. */
void packet_history_cite(const struct packet_history *h, const struct cluster *c,
                         struct violation *v);

#endif
