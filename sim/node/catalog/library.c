/* library.c - loads implementations and refuses those that could not work.
 *
 *     path --> hash of the bytes --> dlopen --> raftsim_node or raftsim_host --> a copy, named after the path */
#include "library.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "build_id.h"
#include "node_facts.h"
#include "node_hosted.h"
#include "node_pair.h"

enum {
    LIBRARIES_MAX = 16, /* A process needs one, or one for each scenario that it replays. */
    NODE_SIZE_MAX = 1 << 24
};

static struct library {
    char path[SHARED_PATH_SIZE], name[NODE_NAME_SIZE];
    char build[64];
    struct shared_object object;
    struct node_impl impl;
} libraries[LIBRARIES_MAX];
static size_t library_count;
static const char node_symbol[] = "raftsim_node", host_symbol[] = "raftsim_host";

/* ---- the implementation ---- */

static void stop_nothing(void *node) { (void)node; }

static enum node_verdict execute_always(const void *node, uint64_t index) {
    (void)node, (void)index;
    return NODE_EXECUTED;
}

/* The first member that is needed and is nullptr; nullptr: there is none. */
static const char *missing_member(const struct node_impl *i) {
    const struct {
        const char *name;
        bool is_set;
    } members[] = {
        {"start", i->start != nullptr},       {"step", i->step != nullptr},
        {"view", i->view != nullptr},         {"entry", i->entry != nullptr},
        {"members", i->members != nullptr},   {"image", i->image != nullptr},
        {"progress", i->progress != nullptr}, {"promise", i->promise != nullptr},
    };
    for (size_t m = 0; m < sizeof members / sizeof members[0]; m++)
        if (!members[m].is_set) return members[m].name;
    return nullptr;
}

/* The version decides first: with another one the other members may lie elsewhere. */
static bool check_impl(const struct node_impl *i, struct shared_error *error) {
    if (i->version != NODE_VERSION)
        return shared_fail(error,
                           "it was built for version %" PRIu32
                           " of raftsim/node.h; this raftsim has "
                           "version %d",
                           i->version, NODE_VERSION);
    const char *missing = missing_member(i);
    if (missing != nullptr)
        return shared_fail(
            error, "raftsim_node.%s is NULL; only functions that node.h calls optional may be",
            missing);
    if (i->size < 1 || i->size > NODE_SIZE_MAX)
        return shared_fail(error, "raftsim_node.size is %zu; expected 1..%d", i->size,
                           NODE_SIZE_MAX);
    if (i->log_max < NODE_LOG_MIN || i->log_max > NODE_LOG_MAX)
        return shared_fail(error, "raftsim_node.log_max is %" PRIu32 "; expected %d..%d",
                           i->log_max, NODE_LOG_MIN, NODE_LOG_MAX);
    if ((i->supports & ~(uint32_t)NODE_RULES_ALL) > NODE_HAS_ALL)
        return shared_fail(error,
                           "raftsim_node.supports is %" PRIu32 "; expected a sum of enum "
                           "node_support",
                           i->supports);
    if (i->verdict == nullptr && (i->supports & NODE_HAS_SESSIONS))
        return shared_fail(error, "raftsim_node.verdict is NULL; a node with sessions needs it");
    if ((i->save == nullptr) != (i->load == nullptr))
        return shared_fail(error,
                           "raftsim_node has only one of save and load; expected both or none");
    return true;
}

static bool is_hosted(const struct library *l) { return l->object.name == host_symbol; }

/* Without its flag, a callback would never be called. The templates come with compact() and disconnected(), which may
 * stay while their flags are left out. An SDK that cannot see which methods a node has fills in every callback. */
static bool check_callbacks(const struct shared_object *object, struct shared_error *error) {
    const struct host_impl *h = object->symbol;
    const bool is_long =
        object->symbol_size > offsetof(struct host_impl, shutdown); /* host_tiers.h */
    const struct {
        bool is_set;
        uint32_t flag;
        const char *name;
    } callbacks[] = {{h->read != nullptr, HOST_READS, "read"},
                     {h->open_session != nullptr, HOST_SESSIONS, "open_session"},
                     {h->change != nullptr, HOST_MEMBERSHIP, "change"},
                     {h->transfer != nullptr, HOST_TRANSFERS, "transfer"},
                     {is_long && h->shutdown != nullptr, HOST_SHUTDOWNS, "shutdown"}};
    if (h->read && h->open_session && h->change && h->transfer && h->stacks) return true;
    for (size_t i = 0; i < sizeof callbacks / sizeof callbacks[0]; i++)
        if (callbacks[i].is_set && !(h->capabilities & callbacks[i].flag))
            return shared_fail(
                error,
                "it has %s, which is never called without %s; declare that, or remove the callback",
                callbacks[i].name, host_flag_find(FLAG_CAPABILITY, callbacks[i].flag)->name);
    return true;
}

static bool check_host(struct library *l, struct shared_error *error) {
    const char *problem = node_hosted_make(l->object.symbol, &l->impl);
    if (problem != nullptr) return shared_fail(error, "%s", problem);
    return check_callbacks(&l->object, error);
}

static void take_impl(struct library *l) {
    if (is_hosted(l)) node_hosted_make(l->object.symbol, &l->impl);
    else memcpy(&l->impl, l->object.symbol, offsetof(struct node_impl, is_strict));
    l->impl.name = l->name;
    l->impl.is_strict = true;
    const enum runtime_id runtime = l->object.is_go ? RUNTIME_GO : RUNTIME_LIBRARY;
    node_facts_fill(&l->impl, (struct node_facts){.runtime = runtime,
                                                  .build = l->build,
                                                  .measure = l->object.measure,
                                                  .has_library = true});
    if (is_hosted(l)) return;
    if (l->impl.stop == nullptr) l->impl.stop = stop_nothing;
    if (l->impl.verdict == nullptr) l->impl.verdict = execute_always;
}

/* A library that is refused stays loaded, since its code may have left something behind. */
static bool load_library(struct library *l, const char *path, struct shared_error *error) {
    if (!shared_open(path, node_symbol, host_symbol, &l->object, error)) return false;
    if (!(is_hosted(l) ? check_host(l, error) : check_impl(l->object.symbol, error))) return false;
    struct node_name parts = {0};
    snprintf(parts.node, sizeof parts.node, "%s", path);
    if (!node_name_format(&parts, l->name)) return shared_fail(error, "the path is too long");
    snprintf(l->path, sizeof l->path, "%s", path);
    snprintf(l->build, sizeof l->build, "%s-%016" PRIx64, build_id, l->object.hash);
    take_impl(l);
    return true;
}

const struct node_impl *library_open(const char *path, struct shared_error *error) {
    for (size_t i = 0; i < library_count; i++)
        if (strcmp(libraries[i].path, path) == 0) return &libraries[i].impl;
    if (library_count == LIBRARIES_MAX) {
        shared_fail(error, "%d libraries are loaded already", LIBRARIES_MAX);
        return nullptr;
    }
    struct library *l = &libraries[library_count];
    if (!load_library(l, path, error)) return nullptr;
    library_count++;
    return &l->impl;
}

void libraries_renew(void) {
    machines_renew();
    for (size_t i = 0; i < library_count; i++)
        if (shared_renew(&libraries[i].object)) take_impl(&libraries[i]);
    node_pairs_renew();
}

bool library_is_threaded(const struct host_impl *host) {
    for (size_t i = 0; i < library_count; i++)
        if (libraries[i].impl.host == host) return libraries[i].object.is_threaded;
    return false;
}
