/* explore_session.h - raftsim explore: runs the model checker. */
#ifndef EXPLORE_SESSION_H
#define EXPLORE_SESSION_H

#include "search/explore/explore.h"
#include "search/triage/common_options.h"

struct explore_options {
    const char *scenario; /* The search begins where this file ends; nullptr: in a new cluster. */
    uint32_t nodes;       /* The size of that new cluster. */
    struct bounds bounds;
    struct explore_limits limits;
    const char *resume_path; /* The file of --continue; nullptr: none. */
};

enum exit_code explore_session_run(const struct common_options *o,
                                   const struct explore_options *own);

#endif
