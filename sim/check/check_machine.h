/* check_machine.h - the state machines keep up with the reference (sim/machine/replicas.h). */
#ifndef CHECK_MACHINE_H
#define CHECK_MACHINE_H

#include "observation.h"
#include "shadow.h"

void check_machine_reset(struct checks *k, const struct cluster_config *config);
/* True if the step is that of a leader whose log is visible, and has changed. */
static inline bool check_machine_is_append(const struct observation *o) {
    return o->step->effects->save_from != 0 && o->after->role == NODE_LEADER &&
           o->cluster->level >= LEVEL_LOG;
}
/* True if the fact is about the state machine. Most are not. */
static inline bool check_machine_follows(const struct observation *o) {
    switch (o->fact->type) {
    case FACT_START:
    case FACT_WIPE:
    case FACT_RESTORE:
    case FACT_APPLY:
    case FACT_SERVE: return true;
    case FACT_STEP: return o->step->effects->save_chunk || check_machine_is_append(o);
    default: return false;
    }
}
/* Lets the machines do what the fact tells, and judges the results. */
void check_machine_fact(struct checks *k, const struct observation *o);

#endif
