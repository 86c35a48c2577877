/* command_explore.c - raftsim explore: starts the model checker. */
#include "commands.h"
#include "search/judge/exploration.h"

enum exit_code command_explore(const struct options *o) {
    const struct explore_options own = {.scenario = o->file,
                                        .nodes = o->explore_nodes,
                                        .bounds = o->bounds,
                                        .limits = o->explore_limits,
                                        .resume_path = o->progress};
    return exploration_run(&o->common, &own);
}
