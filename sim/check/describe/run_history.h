/* run_history.h - what an observer adds to the evidence of a violation. The checks cannot do that,
 * because only an observed run has labels and the names of its actions. */
#ifndef RUN_HISTORY_H
#define RUN_HISTORY_H

#include "connection_history.h"
#include "fault_history.h"
#include "output_history.h"
#include "packet_history.h"
#include "state_origin.h"

/* All zeros is the state before the first action. */
struct run_history {
    struct packet_history packets;
    struct output_history outputs;
    struct fault_history faults;
    struct connection_history connections;
    struct state_origins origins;
};

/* Call it with every action of the run. */
void run_history_add(struct run_history *h, const struct cluster *c, const struct performed *p);
/* The violation may be empty. */
void run_history_cite(const struct run_history *h, const struct cluster *c, struct violation *v);

#endif
