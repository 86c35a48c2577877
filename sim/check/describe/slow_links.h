/* slow_links.h - names the links that are slow at the end of a run. No action shows that, because a latency is no fault. */
#ifndef SLOW_LINKS_H
#define SLOW_LINKS_H

#include "cluster/world/cluster.h"

/* In the liveness phase, only the links within the live quorum count. */
void slow_links_cite(const struct cluster *c, struct violation *v);

#endif
