/* machines.c - finds machines, and refuses those that could not work. */
#include "machines.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "hash.h"

extern const struct machine_impl machine_kv, machine_bank, machine_objects;

const struct machine_info machine_table[MACHINE_COUNT] = {
    {"kv", "a key-value store: put, get, compare and set, delete", &machine_kv},
    {"bank", "accounts, and transfers between two of them", &machine_bank},
    {"objects", "files in parts, which appear all at once", &machine_objects},
};

enum { LIBRARIES_MAX = 16, MACHINE_SIZE_MAX = 1 << 24 };

static struct library {
    char path[SHARED_PATH_SIZE];
    struct shared_object object;
    struct machine_impl impl;
} libraries[LIBRARIES_MAX];
static size_t library_count;

/* The first member that is needed and is NULL; NULL: there is none. */
static const char *missing_member(const struct machine_impl *m) {
    const struct {
        const char *name;
        bool is_set;
    } members[] = {
        {"start", m->start != NULL}, {"apply", m->apply != NULL}, {"query", m->query != NULL},
        {"save", m->save != NULL},   {"load", m->load != NULL},   {"draw", m->draw != NULL},
    };
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++)
        if (!members[i].is_set) return members[i].name;
    return NULL;
}

/* The version decides first: with another one the other members may lie elsewhere. */
static bool check_impl(const struct machine_impl *m, struct shared_error *error) {
    if (m->version != MACHINE_VERSION)
        return shared_fail(error,
                           "it was built for version %" PRIu32 " of raftsim/machine.h; this "
                           "raftsim has version %d",
                           m->version, MACHINE_VERSION);
    const char *missing = missing_member(m);
    if (missing != NULL)
        return shared_fail(
            error,
            "raftsim_machine.%s is NULL; only functions that machine.h calls optional may be",
            missing);
    if (m->size < 1 || m->size > MACHINE_SIZE_MAX)
        return shared_fail(error, "raftsim_machine.size is %zu; expected 1..%d", m->size,
                           MACHINE_SIZE_MAX);
    if (m->supports > MACHINE_HAS_ALL)
        return shared_fail(error,
                           "raftsim_machine.supports is %" PRIu32 "; expected a sum of enum "
                           "machine_support",
                           m->supports);
    return true;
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
        return NULL;
    }
    if (!shared_open(path, "raftsim_machine", NULL, &object, error)) return NULL;
    if (!check_impl(object.symbol, error)) return NULL;
    struct library *l = &libraries[library_count++];
    snprintf(l->path, sizeof l->path, "%s", path);
    l->object = object;
    take_impl(l);
    return &l->impl;
}

const struct machine_impl *machine_open(const char *name, struct shared_error *error) {
    if (shared_is_meant(name)) return open_library(name, error);
    for (size_t i = 0; i < MACHINE_COUNT; i++)
        if (strcmp(machine_table[i].name, name) == 0) return machine_table[i].impl;
    shared_fail(error, "expected kv, bank, objects, or a shared library");
    return NULL;
}

uint64_t machine_hash(const struct machine_impl *impl) {
    for (size_t i = 0; i < library_count; i++)
        if (&libraries[i].impl == impl) return libraries[i].object.hash;
    return 0;
}

bool machine_is_forkable_library(const struct machine_impl *impl) {
    for (size_t i = 0; i < library_count; i++)
        if (&libraries[i].impl == impl) return libraries[i].object.copy_count == 0;
    return false;
}

/* ---- what clients say ---- */

struct run_dice {
    struct machine_dice dice; /* First: the dice are this. */
    uint64_t state;           /* 0: all dice show 0. */
};

static uint32_t roll(struct machine_dice *dice, uint32_t bound) {
    struct run_dice *d = (struct run_dice *)dice;
    if (d->state == 0) return 0;
    uint64_t words[] = {1};
    d->state = hash_words(d->state, words, 1);
    return (uint32_t)((d->state >> 32) * bound >> 32);
}

void machine_draw(const struct machine_impl *impl, uint32_t seed, uint64_t operation,
                  bool is_question, char text[MACHINE_TEXT_MAX]) {
    uint64_t words[] = {operation, is_question};
    struct run_dice dice = {.dice.roll = roll};
    if (seed != 0) dice.state = hash_words(seed, words, 2) | 1;
    text[0] = text[MACHINE_TEXT_MAX - 1] = 0;
    impl->draw(&dice.dice, is_question, text, MACHINE_TEXT_MAX - 1);
}

bool machine_is_text(const char *text) {
    for (const char *c = text; *c != 0; c++)
        if ((unsigned char)*c < ' ' || *c == 0x7f || *c == '"') return false;
    return text[0] != 0;
}
