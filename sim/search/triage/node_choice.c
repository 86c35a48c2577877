/* node_choice.c - --node and --machine take precedence over the names in a file. */
#include "node_choice.h"

#include "run/scenario/scenario_impl.h"
#include "run/scenario/setup.h"

static const struct node_impl *fail(const char *path, const char *name,
                                    const struct node_problem *problem) {
    fprintf(stderr, "raftsim: %s: node '%s': %s\n", path, name, problem->text);
    return nullptr;
}

/* --node replaces the node of the file, --machine its state machine, and --model its model. */
static const struct node_impl *add_machine(const struct common_options *o, const char *path,
                                           const char *name, const struct node_impl *node) {
    struct node_problem problem = {"--model needs a state machine; add --machine"};
    struct node_name parts;
    if (!node_name_parse(node_has_machine(node) && o->machine == nullptr ? node->name : name,
                         &parts))
        parts.machine[0] = parts.model[0] = 0;
    const char *machine = o->machine != nullptr ? o->machine : parts.machine;
    const char *model = o->model != nullptr ? o->model : parts.model;
    if (machine[0] == 0) return model[0] == 0 ? node : fail(path, name, &problem);
    if (o->machine == nullptr && o->model == nullptr && node_has_machine(node)) return node;
    const struct node_impl *impl = node_with_machine(node, machine, model, &problem);
    return impl != nullptr ? impl : fail(path, name, &problem);
}

const struct node_impl *node_of_scenario(const struct common_options *o, const char *path,
                                         const struct scenario *s) {
    struct scenario_impl_error error = {0};
    /* The default node never had the bug, so the test would always pass. */
    if (!o->has_node && scenario_is_regression_test(s) && scenario_find(s, FORM_NODE) == nullptr) {
        output_remark("%s: this regression test names no node; add --node", path);
        return nullptr;
    }
    const struct node_impl *impl = o->has_node ? o->campaign.impl : scenario_impl(s, &error);
    if (impl == nullptr) return fail(path, error.name, &error.problem);
    return add_machine(o, path, setup_node(s), impl);
}

const struct node_impl *node_of_saved_run(const struct common_options *o, const char *path,
                                          const char *name) {
    struct node_problem problem;
    bool is_given = o->has_node && shared_is_meant(o->campaign.impl->name);
    const struct node_impl *impl = is_given ? o->campaign.impl : node_open(name, &problem);
    return impl != nullptr ? add_machine(o, path, name, impl) : fail(path, name, &problem);
}
