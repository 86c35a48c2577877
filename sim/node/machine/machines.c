/* machines.c - finds machines, and refuses those that could not work. */
#include "machines.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

extern const struct machine_impl machine_kv, machine_bank, machine_objects;

const struct machine_info machine_table[MACHINE_COUNT] = {
    {"kv", "a key-value store: put, get, compare and set, delete", &machine_kv},
    {"bank", "accounts, and transfers between two of them", &machine_bank},
    {"objects", "files in parts, which appear all at once", &machine_objects},
};

constexpr int LIBRARIES_MAX = 16;
constexpr int MACHINE_SIZE_MAX = 1 << 24;

static struct library {
    char path[SHARED_PATH_SIZE];
    struct shared_object object;
    struct machine_impl impl;
} libraries[LIBRARIES_MAX];
static size_t library_count;

/* Returns the first required member that is nullptr, or nullptr if there is none. */
static const char *missing_member(const struct machine_impl *m, bool is_model) {
    const struct {
        const char *name;
        bool is_set;
    } members[] = {
        {"start", m->start != nullptr || m->open != nullptr},
        {"apply", m->apply != nullptr},
        {"query", m->query != nullptr || m->query_bytes != nullptr},
        {"save", m->save != nullptr || is_model},
        {"load", m->load != nullptr || is_model},
        {"draw", m->draw != nullptr || m->draw_bytes != nullptr || is_model},
        {"applied", m->applied != nullptr || m->open == nullptr},
        {"open",
         m->open != nullptr || (m->applied == nullptr && !(m->supports & MACHINE_IS_DURABLE))},
    };
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++)
        if (!members[i].is_set) return members[i].name;
    return nullptr;
}

static bool check_impl(const struct machine_impl *m, bool is_model, struct shared_error *error) {
    if (m->size < 1 || m->size > MACHINE_SIZE_MAX)
        return shared_fail(error, "raftsim_machine.size is %zu; expected 1..%d", m->size,
                           MACHINE_SIZE_MAX);
    if (m->supports > (MACHINE_HAS_ALL | MACHINE_IS_DURABLE | MACHINE_EXTENDED_FILES |
                       MACHINE_NO_CREATION_CRASH | MACHINE_LARGE_SECTORS))
        return shared_fail(error,
                           "raftsim_machine.supports is %" PRIu32 "; expected a sum of enum "
                           "machine_support",
                           m->supports);
    const char *missing = missing_member(m, is_model);
    return missing == nullptr ||
           shared_fail(error,
                       "raftsim_machine.%s is NULL; only functions that machine.h calls optional "
                       "may be",
                       missing);
}

static void take_impl(struct library *l) {
    l->impl = *(const struct machine_impl *)l->object.symbol;
    l->impl.name = l->path;
}

void machines_renew(void) {
    for (size_t i = 0; i < library_count; i++)
        if (shared_renew(&libraries[i].object)) take_impl(&libraries[i]);
}

static const struct machine_impl *open_library(const char *path, struct shared_error *error) {
    struct shared_object object;
    for (size_t i = 0; i < library_count; i++)
        if (strcmp(libraries[i].path, path) == 0) return &libraries[i].impl;
    if (library_count == LIBRARIES_MAX) {
        shared_fail(error, "%d libraries are loaded already", LIBRARIES_MAX);
        return nullptr;
    }
    if (!shared_open(path, "raftsim_machine", nullptr, &object, error)) return nullptr;
    uint32_t version = *(const uint32_t *)object.symbol;
    if (version != MACHINE_VERSION) {
        shared_fail(error,
                    "it was built for version %" PRIu32 " of raftsim/machine.h; this raftsim "
                    "has version %d",
                    version, MACHINE_VERSION);
        return nullptr;
    }
    struct library *l = &libraries[library_count++];
    snprintf(l->path, sizeof l->path, "%s", path);
    l->object = object;
    take_impl(l);
    return &l->impl;
}

static const struct machine_impl *open_name(const char *name, bool is_model,
                                            struct shared_error *error) {
    if (shared_is_meant(name)) {
        const struct machine_impl *impl = open_library(name, error);
        return impl != nullptr && check_impl(impl, is_model, error) ? impl : nullptr;
    }
    for (size_t i = 0; i < MACHINE_COUNT; i++)
        if (strcmp(machine_table[i].name, name) == 0) return machine_table[i].impl;
    shared_fail(error, "expected kv, bank, objects, or a shared library%s",
                shared_name_advice(name));
    return nullptr;
}

const struct machine_impl *machine_open(const char *name, struct shared_error *error) {
    return open_name(name, false, error);
}

const struct machine_impl *machine_open_model(const char *name, struct shared_error *error) {
    return open_name(name, true, error);
}

const struct shared_object *machine_library(const struct machine_impl *impl) {
    for (size_t i = 0; i < library_count; i++)
        if (&libraries[i].impl == impl) return &libraries[i].object;
    return nullptr;
}

uint64_t machine_hash(const struct machine_impl *impl) {
    return machine_library(impl) != nullptr ? machine_library(impl)->hash : 0;
}

bool machine_is_threaded(const struct machine_impl *impl) {
    return machine_library(impl) != nullptr && machine_library(impl)->is_threaded;
}

bool machine_is_forkable_library(const struct machine_impl *impl) {
    return machine_library(impl) != nullptr && machine_library(impl)->copy_count == 0;
}
