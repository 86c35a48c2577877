/* liveness_script.h - a source of choices for the beginning of a liveness phase that a scenario
 * describes.
 */
#ifndef LIVENESS_SCRIPT_H
#define LIVENESS_SCRIPT_H

#include "cluster/liveness/liveness.h"
#include "run/scenario/scenario.h"

struct liveness_script {
    struct choices choices; /* First: the source is the script. */
    const struct cluster *cluster;
    node_set outside;                        /* Nodes outside the live quorum. */
    enum outside_place places[NODE_MAX + 1]; /* The place of each node. */
    node_id links[NODE_MAX + 1];             /* OUTSIDE_LINKED: the other end of the link. */
    struct goal_agenda agenda;               /* What follows once the live quorum has converged. */
    bool is_idle;
};

/* The whole cluster is the live quorum, and it must only settle. */
void liveness_script_begin(struct liveness_script *s, const struct cluster *c);
/* Adds a statement `finally`, whose node is `id`. Returns nullptr, or why that is impossible. */
const char *liveness_script_add(struct liveness_script *s, const struct statement *finally,
                                node_id id);
/* Adds the statements `finally` that stand for the agenda. */
void liveness_script_write(const struct goal_agenda *agenda, struct scenario *out);

#endif
