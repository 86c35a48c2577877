/* move_choice.h - decides what the adversary does next. */
#ifndef MOVE_CHOICE_H
#define MOVE_CHOICE_H

#include "cluster/world/cluster.h"

struct move_choice {
    enum move_kind kind;
    node_id actor;    /* The move suits it. Only MOVE_WAIT may have none. */
    node_id target;   /* As in struct move; 0: the move chooses it. */
    bool reaches_all; /* All nodes are in its group. */
    node_set shunned; /* These are not. */
    bool repeats;     /* It repeats the move whose packets have outlived it. */
};

struct move_choice move_choose(struct cluster *c);

#endif
