/* liveness_script.h - a source of choices for the beginning of a liveness phase that a scenario
 * describes.
 */
#ifndef LIVENESS_SCRIPT_H
#define LIVENESS_SCRIPT_H

#include "liveness.h"

struct liveness_script {
    struct choices choices; /* First: the source is the script. */
    const struct cluster *cluster;
    node_set outside;                        /* Nodes outside the live quorum. */
    enum outside_place places[NODE_MAX + 1]; /* The place of each node. */
    node_id links[NODE_MAX + 1];             /* OUTSIDE_LINKED: the other end of the link. */
    bool is_steady;                          /* The leader must stay. */
    node_id target;    /* The leader must transfer leadership to it; 0: to nobody. */
    node_id restarted; /* The follower that restarts while the leader stays; 0: none. */
    uint32_t removals; /* The number of voters that the operator removes. */
};

/* The whole cluster is the live quorum, and it must only settle. */
void liveness_script_begin(struct liveness_script *s, const struct cluster *c);

#endif
