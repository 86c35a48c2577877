/* count.h - counts the events of coverage_point.h that a step of a node shows. Part of the cluster. */
#ifndef COUNT_H
#define COUNT_H

#include "cluster.h"

/* REQUIRES: the node has taken the step, and its effects are not carried out yet. */
void count_step(struct cluster *c, node_id id, const struct node_view *before);
/* Counts the event as an attempt to use a capability, if it is one. Call it with count_step(). */
void count_attempt(struct cluster *c, node_id id, const struct node_view *before,
                   const struct node_event *event);
/* The node has appended the configuration `m` after `before`. */
void count_members(struct cluster *c, node_id id, const struct node_members *before,
                   const struct node_members *m);
/* The part of count_attempt() for a timer, whose result a blocked node shows in a later step. */
void count_timeout(struct cluster *c, node_id id, const struct node_view *before);

#endif
