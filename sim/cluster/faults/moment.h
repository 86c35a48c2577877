/* moment.h - faults at critical moments.
 *
 * Most random faults hit an idle node. Many bugs need a fault within a few events of a rare moment,
 * for example when a new leader has been elected and the old one does not know it yet. */
#ifndef MOMENT_H
#define MOMENT_H

#include "cluster/world/cluster.h"

/* Chooses a fault if the last step, which an event of that type has caused, was a critical moment.
 * Called after each step of the fault phase. */
void moment_inject_faults(struct cluster *c, enum event_type type);

#endif
