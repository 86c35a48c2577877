/* capability.h - the capabilities whose use shows in the coverage counters.
 *
 * A node may refuse any single request, so no check can flag a node that refuses all of them. A
 * campaign can: it compares the runs that attempted to use a capability with the successes. The
 * other flags are promises about behavior, which the checks enforce in each run. */
#ifndef CAPABILITY_H
#define CAPABILITY_H

#include "base/common/coverage_point.h"
#include "raftsim/node.h"

struct capability {
    uint32_t flag; /* Of enum host_capability. */
    const char *name;
    const char *json_key; /* The same for both interfaces, so no message may show it. */
    enum coverage_point attempt;
    enum coverage_point successes[2]; /* Either counter is evidence. */
};

constexpr int CAPABILITY_COUNT = 8;
extern const struct capability capability_table[CAPABILITY_COUNT];

/* A fault that only a node with this capability of host.h gets. The list ends with a 0. */
struct declared_fault {
    uint32_t flag;
    const char *name;
};
extern const struct declared_fault declared_faults[];

/* The flags of the capabilities that the node declares. */
uint32_t capability_declared(const struct node_impl *impl);
bool capability_has_worked(const struct capability *c, const uint64_t counts[COVERAGE_POINT_COUNT]);

#endif
