/* node_pair.c - makes pairs, and finds the machine of a node. */
#include "node_pair.h"

#include <stdio.h>
#include <string.h>

#include "node_facts.h"

constexpr int PAIRS_MAX = 32;
static struct node_pair pairs[PAIRS_MAX];
static size_t pair_count;

/* A mixed cluster has a copy of the implementation, with the same name. */
struct node_pair *node_pair_find(const struct node_impl *impl) {
    for (size_t i = 0; i < pair_count; i++)
        if (pairs[i].name == impl->name) return &pairs[i];
    return nullptr;
}

const struct machine_impl *node_machine(const struct node_impl *impl) {
    const struct node_pair *pair = node_pair_find(impl);
    return pair == nullptr ? machine_table[0].impl : pair->machine;
}

bool node_has_machine(const struct node_impl *impl) { return node_pair_find(impl) != nullptr; }

const struct machine_impl *node_model(const struct node_impl *impl) {
    const struct node_pair *pair = node_pair_find(impl);
    return pair == nullptr ? nullptr : pair->model;
}

/* The functions of a library that was loaded again are others. */
static const struct node_impl *renew_pair(struct node_pair *pair, const struct node_impl *node) {
    pair->impl = *node;
    pair->impl.name = pair->name;
    struct node_facts facts = *node_facts(node);
    const struct shared_object *library = machine_library(pair->machine);
    if (library != nullptr) facts.machine_runtime = library->is_go ? RUNTIME_GO : RUNTIME_LIBRARY;
    node_facts_fill(&pair->impl, facts);
    return &pair->impl;
}

void node_pairs_renew(void) {
    for (size_t i = 0; i < pair_count; i++) renew_pair(&pairs[i], pairs[i].node);
}

const struct node_impl *node_with_machine(const struct node_impl *node, const char *machine,
                                          const char *model, struct node_problem *problem) {
    struct shared_error error;
    char name[NODE_NAME_SIZE];
    struct node_name parts;
    if (node_pair_find(node) != nullptr) node = node_pair_find(node)->node;
    bool is_named = node_name_parse(node->name, &parts) && strlen(machine) < sizeof parts.machine &&
                    strlen(model) < sizeof parts.model;
    snprintf(parts.machine, sizeof parts.machine, "%s", machine);
    snprintf(parts.model, sizeof parts.model, "%s", model);
    if (!is_named || !node_name_format(&parts, name)) {
        snprintf(problem->text, sizeof problem->text, "the paths are too long");
        return nullptr;
    }
    for (size_t i = 0; i < pair_count; i++)
        if (pairs[i].node == node && strcmp(pairs[i].name, name) == 0)
            return renew_pair(&pairs[i], node);
    const struct machine_impl *impl = machine_open(machine, &error);
    snprintf(problem->text, sizeof problem->text, "%s",
             impl == nullptr ? error.text : "there are too many pairs of a node and a machine");
    if (impl == nullptr || pair_count == PAIRS_MAX) return nullptr;
    const struct machine_impl *second = model[0] != 0 ? machine_open_model(model, &error) : nullptr;
    if (model[0] != 0 && second == nullptr) {
        snprintf(problem->text, sizeof problem->text, "its model: %.380s", error.text);
        return nullptr;
    }
    struct node_pair *pair = &pairs[pair_count++];
    pair->model = second;
    pair->node = node;
    pair->machine = impl;
    memcpy(pair->name, name, sizeof name);
    return renew_pair(pair, node);
}
