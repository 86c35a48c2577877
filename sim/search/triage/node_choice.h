/* node_choice.h - chooses the implementation that runs a scenario or a saved run. */
#ifndef NODE_CHOICE_H
#define NODE_CHOICE_H

#include "common_options.h"
#include "run/scenario/scenario.h"

/* Returns the implementation that --node names, or else that of the scenario. Returns nullptr, after printing why, if it cannot be loaded. */
const struct node_impl *node_of_scenario(const struct common_options *o, const char *path,
                                         const struct scenario *s);
/* The same for a saved run. Its choices belong to its node, so that only a shared library may replace the one that it names, because a library may have been moved or rebuilt. */
const struct node_impl *node_of_saved_run(const struct common_options *o, const char *path,
                                          const char *name);

#endif
