/* hosted.h - carries out the calls of a node of host.h (sim/host/instance.h). Part of the cluster:
 * only its files use it. */
#ifndef HOSTED_H
#define HOSTED_H

#include "cluster.h"

/* Follows the start of the node's instance. Like hosted_step(), it sets c->effects.has_more. */
void hosted_start(struct cluster *c, node_id id);

/* Follows a step of the instance on the event: shows the node's view if its event ends, carries out
 * its calls up to the next blocking sync, and summarises them in c->effects. `was_busy`: the event
 * had to wait. Returns false if it stopped at the call before which the node is to crash. */
bool hosted_step(struct cluster *c, node_id id, const struct node_event *event, bool was_busy);

#endif
