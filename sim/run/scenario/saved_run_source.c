/* saved_run_source.c - compares builds, and reads the actions of a run. */
#include "saved_run_source.h"

#include <string.h>

#include "node/catalog/build_id.h"

/* An input of the fuzzer means the same for any node. */
const char *saved_run_present_build(const struct saved_run *a, const struct node_impl *impl) {
    return a->is_bytes ? build_id : node_build_id(impl);
}

enum saved_run_source saved_run_open(const struct saved_run *a, const struct node_impl *impl,
                                     struct scenario *actions, struct scenario_errors *errors) {
    errors->count = 0;
    if (!saved_run_has_only_actions(a) && strcmp(a->build, saved_run_present_build(a, impl)) == 0)
        return SAVED_RUN_CHOICES;
    bool has_actions =
        a->actions != nullptr && scenario_parse(a->actions, strlen(a->actions), actions, errors);
    return has_actions ? SAVED_RUN_ACTIONS : SAVED_RUN_FOREIGN_CHOICES;
}
