/* exploration.h - raftsim explore: runs the model checker. */
#ifndef EXPLORATION_H
#define EXPLORATION_H

#include "search/explore/explore.h"
#include "search/triage/common_options.h"

struct explore_options {
    const char *scenario; /* The search begins where this file ends; nullptr: in a new cluster. */
    uint32_t nodes;       /* The size of that new cluster. */
    struct bounds bounds;
    struct explore_limits limits;
    const char *resume_path; /* The file of --continue; nullptr: none. */
};

/* A search that has ended. All pointers are borrowed. */
struct exploration {
    const struct explorer *explorer;
    const struct bounds *bounds;
    const struct node_impl *impl;
    uint32_t nodes;
    enum explore_end end;
    const char *saved; /* The file from which it can be resumed, or nullptr. */
};

enum exit_code exploration_run(const struct common_options *o, const struct explore_options *own);

#endif
