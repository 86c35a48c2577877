/* planned_faults.h - the faults that a timed scenario plans for packets that have yet to leave.
 *
 * A packet is in flight only briefly, so a statement that must name it then misses it after any change of the
 * timing. `drop next`, `duplicate next` and `delay` wait for their packets instead. */
#ifndef PLANNED_FAULTS_H
#define PLANNED_FAULTS_H

#include "cluster/world/cluster.h"
#include "run/scenario/scenario.h"

constexpr int PLANNED_FAULTS_MAX = 256;

struct planned_faults {
    uint32_t count;
    struct planned_fault {
        enum form form;
        node_id source, target;
        bool is_of_copy; /* It waits for the copy that it has made. Other faults count no copies. */
        uint32_t
            nth; /* Among the packets of the link whose `order` (network.h) is above `after`. */
        uint64_t after;
        uint64_t time_us; /* That of the statement, in the time of the run. */
    } faults[PLANNED_FAULTS_MAX];
};

/* Returns nullptr, or why the fault cannot be planned. */
const char *planned_faults_add(struct planned_faults *planned, const struct cluster *c,
                               const struct statement *s, uint64_t time_us);
/* Delays the packets that have left since the last call. Returns true if the caller must perform `out` on one of
 * them, and then call this again. It must be called before each event. */
bool planned_faults_take(struct planned_faults *planned, struct cluster *c, struct action *out);

#endif
