/* contract.h - checks effects and views of nodes against the rules of node.h before the world
 * relies on them. A breach ends the run as a finding of the check `contract`. */
#ifndef CONTRACT_H
#define CONTRACT_H

#include "cluster/world/cluster.h"

/* Checks the effects and the view of the step that the node has just taken on the event. False: a
 * rule is broken, and `out` names it. */
[[nodiscard]] bool contract_step(const struct cluster *c, node_id id,
                                 const struct node_event *event, struct contract_breach *out);
/* Checks the effects and the view of a start. */
[[nodiscard]] bool contract_start(const struct cluster *c, node_id id, struct contract_breach *out);
/* Checks the view of a node that was loaded. */
bool contract_view(const struct cluster *c, node_id id, const struct node_view *view,
                   struct contract_breach *out);

#endif
