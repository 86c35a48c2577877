/* nodes.c - finds implementations by name. */
#include "nodes.h"

#include <stdio.h>
#include <string.h>

#include "base/common/hash.h"
#include "build_id.h"
#include "library.h"
#include "node_facts.h"
#include "node_mixed.h"
#include "programs.h"

/* Leaves `problem` as it is if there is no such node. */
static const struct node_impl *find_built_in(const char *name, struct node_problem *problem) {
    return strcmp(name, node_naive.name) == 0 ? &node_naive : mutant_open(name, problem);
}

const struct node_impl *node_find(const char *name) {
    struct node_problem problem;
    return find_built_in(name, &problem);
}

static const struct node_impl *open_single(const char *name, bool is_on_command_line,
                                           struct node_problem *problem) {
    if (!shared_is_meant(name)) {
        snprintf(problem->text, sizeof problem->text,
                 "expected one of 'raftsim list nodes', or the path of a shared library or "
                 "program%s",
                 shared_name_advice(name));
        return find_built_in(name, problem);
    }
    if (program_is_meant(name)) return program_open(name, is_on_command_line, problem);
    struct shared_error error;
    const struct node_impl *impl = library_open(name, &error);
    if (impl == nullptr)
        snprintf(problem->text, sizeof problem->text, "%s%s", error.text, shared_name_advice(name));
    return impl;
}

static const struct node_impl *open_name(const char *name, bool is_on_command_line,
                                         struct node_problem *problem) {
    struct node_name parts;
    if (shared_exists(name)) return open_single(name, is_on_command_line, problem);
    if (!node_name_parse(name, &parts)) {
        snprintf(problem->text, sizeof problem->text,
                 "expected NODE[->UPGRADE][+MACHINE[+MODEL]], with at most two builds and paths of "
                 "at most "
                 "%d bytes",
                 SHARED_PATH_SIZE - 1);
        return nullptr;
    }
    const struct node_impl *impl = open_single(parts.node, is_on_command_line, problem);
    if (impl != nullptr && parts.upgrade[0] != 0) {
        const struct node_impl *upgrade = open_single(parts.upgrade, is_on_command_line, problem);
        impl = upgrade != nullptr ? node_with_upgrade(impl, upgrade, problem) : nullptr;
    }
    if (impl == nullptr || parts.machine[0] == 0) return impl;
    return node_with_machine(impl, parts.machine, parts.model, problem);
}

const struct node_impl *node_open(const char *name, struct node_problem *problem) {
    return open_name(name, false, problem);
}

const struct node_impl *node_open_argument(const char *name, struct node_problem *problem) {
    return open_name(name, true, problem);
}

/* Valid until the next call. */
static const char *hash_builds(const struct node_impl *impl) {
    static char id[64];
    char both[256];
    int size = snprintf(both, sizeof both, "%s ", node_build_id(node_build(impl, 0)));
    size +=
        snprintf(both + size, sizeof both - (size_t)size, "%s", node_build_id(node_build(impl, 1)));
    snprintf(id, sizeof id, "%s-%016llx", build_id,
             (unsigned long long)XXH3_64bits(both, (size_t)size));
    return id;
}

const char *node_build_id(const struct node_impl *impl) {
    struct node_pair *pair = node_pair_find(impl);
    if (pair != nullptr) {
        unsigned long long hash = machine_hash(pair->machine) + 3 * machine_hash(pair->model);
        snprintf(pair->build, sizeof pair->build, "%.60s-%016llx", node_build_id(pair->node), hash);
        return pair->build;
    }
    if (node_has(impl, HAS_TWO_BUILDS)) return hash_builds(impl);
    if (node_facts(impl)->build != nullptr) return node_facts(impl)->build;
    const struct mutant *mutant = mutant_find(impl->name);
    return mutant != nullptr ? mutant_build_id(mutant) : build_id;
}
