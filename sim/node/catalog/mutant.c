/* mutant.c - name --> row of the table --> library --> a copy of its declaration, with that name. */
#include "mutant.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "build_id.h"
#include "node_dialect.h"
#include "node_hosted.h"
#include "own_library.h"
#include "raft_library.h"

/* By the rows of the table. A node has no name until it is opened. */
static struct opened {
    struct node_impl stepped, hosted;
    char build[64];
} opened[MUTANTS_MAX];

static struct opened *opened_of(const struct mutant *mutant) {
    assert(mutant - mutant_table < MUTANTS_MAX);
    return &opened[mutant - mutant_table];
}

/* ---- names ---- */

static bool is_stepped_name(const char *name, const struct mutant *mutant) {
    return mutant->stepped_name != nullptr && strcmp(name, mutant->stepped_name) == 0;
}

/* Dialects may follow the id. */
static bool is_hosted_name(const char *name, const struct mutant *mutant) {
    const size_t length = strcspn(name, "+");
    return mutant->hosted_name != nullptr && strlen(mutant->hosted_name) == length &&
           strncmp(name, mutant->hosted_name, length) == 0;
}

static const struct mutant *find_row(const char *name) {
    for (const struct mutant *m = mutant_table; m <= mutant_table + mutant_count; m++)
        if (is_stepped_name(name, m) || is_hosted_name(name, m)) return m;
    return nullptr;
}

const struct mutant *mutant_find(const char *name) {
    const struct mutant *mutant = find_row(name);
    return mutant_is_correct(mutant) ? nullptr : mutant;
}

/* ---- nodes ---- */

static const struct node_impl *open_stepped(const struct mutant *mutant,
                                            const struct raft_library *library) {
    if (mutant_is_correct(mutant)) return library->stepped;
    struct node_impl *impl = &opened_of(mutant)->stepped;
    if (impl->name != nullptr) return impl;
    *impl = *library->stepped;
    impl->supports |= NODE_IS_MUTANT;
    impl->name = mutant->stepped_name;
    return impl;
}

static const struct node_impl *open_hosted(const struct mutant *mutant,
                                           const struct raft_library *library) {
    struct node_impl *impl = &opened_of(mutant)->hosted;
    if (impl->name != nullptr) return impl;
    const char *flaw = node_hosted_make(library->hosted, impl);
    assert(flaw == nullptr);
    impl->name = mutant->hosted_name;
    return impl;
}

const struct node_impl *mutant_open(const char *name, struct node_problem *problem) {
    const struct mutant *mutant = find_row(name);
    if (mutant == nullptr) return nullptr;
    const bool is_stepped = is_stepped_name(name, mutant);
    if (!is_stepped && raftsim_core.hosted == nullptr) return nullptr;
    const struct raft_library *library =
        mutant_is_correct(mutant)
            ? &raftsim_core
            : own_library_symbol("mutants", mutant->id, "raftsim_core", problem);
    if (library == nullptr) return nullptr;
    if (is_stepped) return open_stepped(mutant, library);
    if (strchr(name, '+') == nullptr) return open_hosted(mutant, library);
    return node_with_dialects(library->hosted, name, problem);
}

const char *mutant_build_id(const struct mutant *mutant) {
    struct opened *o = opened_of(mutant);
    if (o->build[0] == 0)
        snprintf(o->build, sizeof o->build, "%s-%s", build_id, mutant->patch_hash);
    return o->build;
}
