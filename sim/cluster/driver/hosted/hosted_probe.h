/* hosted_probe.h - starts a throw-away copy of a hosted node (probe.h). */
#ifndef HOSTED_PROBE_H
#define HOSTED_PROBE_H

#include "cluster/world/probe.h"
#include "hosted_state.h"

void hosted_probe_start(const struct cluster *c, node_id id, enum probe_disk disk,
                        struct probe *out);

#endif
