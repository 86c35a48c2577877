/* node_dialect.c - keeps the nodes with dialects that have been opened, so that a name has one node. */
#include "node_dialect.h"

#include <assert.h>
#include <string.h>

#include "node/host/host_flags.h"
#include "node_hosted.h"
#include "own_library.h"

constexpr int NODES_MAX = 64;
static struct {
    char name[SHARED_PATH_SIZE];
    struct node_impl impl;
} nodes[NODES_MAX];
static size_t node_count;

const struct dialect_library *dialects_load(struct node_problem *problem) {
    return own_library_symbol("dialects", "dialects", "raftsim_dialects", problem);
}

const struct node_impl *node_with_dialects(const struct host_impl *core, const char *name,
                                           struct node_problem *problem) {
    for (size_t i = 0; i < node_count; i++)
        if (strcmp(nodes[i].name, name) == 0) return &nodes[i].impl;
    if (node_count == NODES_MAX || strlen(name) >= sizeof nodes[0].name) {
        snprintf(problem->text, sizeof problem->text, "there are too many dialects");
        return nullptr;
    }
    const struct dialect_library *dialects = dialects_load(problem);
    if (dialects == nullptr) return nullptr;
    const struct host_impl *host =
        dialects->wrap(core, strchr(name, '+') + 1, host_container, problem);
    if (host == nullptr) return nullptr;
    struct node_impl *impl = &nodes[node_count].impl;
    const char *flaw = node_hosted_make(host, impl);
    assert(flaw == nullptr); /* The table rules out all combinations that host.h forbids. */
    impl->name = memcpy(nodes[node_count++].name, name, strlen(name) + 1);
    return impl;
}
