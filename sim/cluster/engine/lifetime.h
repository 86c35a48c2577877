/* lifetime.h - allocates and frees a cluster. */
#ifndef LIFETIME_H
#define LIFETIME_H

#include "cluster/world/cluster.h"

/* A cluster of nodes of that implementation; nullptr: no memory. Later, only hosted nodes allocate. */
struct cluster *cluster_new(const struct node_impl *impl);
void cluster_free(struct cluster *c);

#endif
