/* warm_up.h - the part of a long run in which the cluster applies `warm-up` entries without faults.
 *
 * A leak or a narrow counter shows only after thousands of commands, and often only if one leader has
 * handled them all. A fault phase has neither. A warm-up before the faults lets them meet large counters,
 * and a late one shows a leak that a fault has started. */
#ifndef WARM_UP_H
#define WARM_UP_H

#include "cluster/world/cluster.h"

struct warm_up {
    uint64_t end;              /* The index at which it ends. */
    uint64_t applied;          /* The highest index that a node has applied. */
    uint64_t clock_us, events; /* Those of the cluster when that index was reached. */
};

enum warm_up_state { WARM_UP_CONTINUES, WARM_UP_DONE, WARM_UP_STALLED };

struct warm_up warm_up_begin(struct cluster *c, bool is_late);
/* Follows each event of the warm-up. A stall is no verdict: only the liveness phase gives one. */
enum warm_up_state warm_up_observe(struct warm_up *w, const struct cluster *c);

#endif
