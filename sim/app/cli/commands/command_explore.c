/* command_explore.c - raftsim explore: starts the model checker. */
#include "app/session/explore_session.h"
#include "commands.h"

enum exit_code command_explore(const struct options *o) {
    const struct explore_options own = {.scenario = o->file,
                                        .nodes = o->explore_nodes,
                                        .bounds = o->bounds,
                                        .limits = o->explore_limits,
                                        .resume_path = o->progress};
    return explore_session_run(&o->common, &own);
}
