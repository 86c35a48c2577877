/* saved_run_source.h - decides whether a saved run is replayed from its choices or its actions.
 *
 *     the build that saved it --> its choices: the same run, to the digest
 *     another build           --> its actions: the same events in a cluster that takes no choices
 *
 * Choices change their meaning when the simulator takes other ones; actions do not. Runs of the
 * commits 51d4a56 and f9b74b4, and inputs of the fuzzer, have no actions: another build can only
 * try the choices. */
#ifndef SAVED_RUN_SOURCE_H
#define SAVED_RUN_SOURCE_H

#include "node/catalog/nodes.h"
#include "run/seed/saved_run.h"
#include "scenario_parse.h"

/* The id of the present build that a file of this kind is compared with. */
const char *saved_run_present_build(const struct saved_run *a, const struct node_impl *impl);

enum saved_run_source {
    SAVED_RUN_CHOICES,        /* This build saved it. */
    SAVED_RUN_ACTIONS,        /* Another build saved it. */
    SAVED_RUN_FOREIGN_CHOICES /* Another build saved it, and its actions are missing or invalid. */
};
/* With SAVED_RUN_ACTIONS, `actions` holds a scenario that the caller frees. `errors` is empty unless
 * the actions are invalid. */
enum saved_run_source saved_run_open(const struct saved_run *a, const struct node_impl *impl,
                                     struct scenario *actions, struct scenario_errors *errors);

#endif
