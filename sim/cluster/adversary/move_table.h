/* move_table.h - one row for each kind of move. */
#ifndef MOVE_TABLE_H
#define MOVE_TABLE_H

#include "cluster/world/cluster.h"

struct move_row {
    enum choice_label label; /* Its probability is the weight of the move in this seed. */
    /* True if the running node can be the actor. */
    bool (*suits)(const struct cluster *c, node_id id);
    bool prefers_newest_leader;
    /* Chooses the group, and the requests or timers that are the stimulus. It performs no action. */
    void (*plan)(struct cluster *c, struct move *m);
    /* Gives the running actor one of those requests. */
    void (*request)(struct cluster *c, struct move *m);
    /* nullptr: the move intends no certain effect. */
    bool (*has_effect)(const struct cluster *c, const struct move *m);
    /* Renews the stimulus, because the group has become quiet without that effect; may be nullptr. */
    void (*retry)(struct cluster *c, struct move *m);
    /* It counts the moves that no fault has disturbed, and the next point those with their effect. */
    enum coverage_point point;
};

extern const struct move_row move_table[MOVE_KIND_COUNT];

#endif
