/* hosted_stalls.h - stalls tasks at places that a run seldom reaches. */
#ifndef HOSTED_STALLS_H
#define HOSTED_STALLS_H

#include "cluster/world/cluster.h"

/* Begins a run, in which no place has been reached. */
void hosted_stalls_reset(struct cluster *c);

#endif
