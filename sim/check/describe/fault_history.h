/* fault_history.h - the faults of a run, each with what it did to its node, as evidence.
 *
 * A shrunk scenario has only faults that its failure needs, so those of a scenario are all cited. A random
 * run has hundreds, and gets only the last failed calls and clock jumps that can bear on its violation. A store
 * shows little else, so it gets those between the cited operations, or for a stall those of the stuck node.
 * Its crashes that lost data come first, because their harm may show much later. */
#ifndef FAULT_HISTORY_H
#define FAULT_HISTORY_H

#include "base/common/violation.h"
#include "cluster/world/cluster.h"

/* If not all faults fit, each kind in turn gets its next newest one. */
enum past_kind {
    PAST_CRASH,
    PAST_CALL, /* A log line of raftsim or a runtime about a call of the node, such as a failed one. */
    PAST_INTERRUPTED_TASK, /* A crash has ended a delay. */
    PAST_DELAYED_TASK,
    PAST_CLOCK,
    PAST_NODE, /* Any other fault of a node or its disk, or a request of the operator. */
    PAST_LATE_PACKET,
    PAST_NETWORK,
    PAST_LEADER, /* A store has a new one. That is no fault, but no rule of a store could cite it. */
    PAST_KIND_COUNT
};

constexpr int PAST_FAULTS_MAX = 16; /* Of each kind. */

struct past_fault {
    uint64_t number; /* Among all faults of the run, from 1. */
    uint64_t step, at_us;
    enum action_type action;
    node_id node;
    uint64_t repeats; /* The equal faults that have followed it directly. */
    bool is_brief;    /* A hang or a pause that is shorter than a heartbeat interval. */
    /* PAST_CRASH; `crash` is as in lost_files.h. */
    bool is_exit;
    uint64_t crash;
    uint64_t lost_count; /* The writes of a crash, or the further packets of a loss. */
    char text[EVIDENCE_TEXT_SIZE];
};

/* All zeros is the state before the first action. */
struct fault_history {
    uint64_t count;
    bool has_packets, has_cut; /* After the last action. */
    node_id leader;            /* The last one of PAST_LEADER. */
    struct last_crash {
        uint64_t step, number;
    } crashes[NODE_MAX + 1];
    /* The stalls since the node last had no delayed task, and the last fault that one of them has caused. */
    struct delays {
        uint64_t count, fault;
        uint64_t
            placed_us; /* The length of the last stall if it names a place, and so begins later. */
    } delays[NODE_MAX + 1];
    struct past_faults {
        uint64_t count;
        struct past_fault ring[PAST_FAULTS_MAX];
    } kinds[PAST_KIND_COUNT];
    /* Copies of the crashes that have torn a write, and of the others that have lost one. */
    struct past_faults tears, losses;
    node_set tearing; /* The next crash of these nodes tears a write. */
};

void fault_history_add(struct fault_history *h, const struct cluster *c, const struct performed *p);
/* Adds the faults to the evidence, and reduces the losses of each cited crash to the files that its node
 * has missed. */
void fault_history_cite(const struct fault_history *h, const struct cluster *c,
                        struct violation *v);

#endif
