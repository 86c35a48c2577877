/* keyed_store.h - a state machine on a transactional key-value engine, which the including file
 * supplies. The command "KEY LETTER SIZE" gives a key a value of SIZE equal letters, and 0 removes it.
 * Some values span several pages, so that a torn one shows. */
#ifndef KEYED_STORE_H
#define KEYED_STORE_H

#include <dirent.h>
#include <fcntl.h>
#include <raftsim/machine.h>
#include <raftsim/threaded.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

THREADED_LIBRARY;

enum { KEYS = 6, INDEX_KEY = '#', SMALL_VALUE_MAX = 100, VALUE_MAX = 24000 };

static const char *engine_open(void);                    /* NULL, or the reason of a failure. */
static size_t engine_get(char key, char out[VALUE_MAX]); /* Returns 0 if the key is absent. */
static void engine_begin(void);
static void engine_put(char key, const void *bytes, size_t size); /* The size 0 removes the key. */
static void engine_commit(void);

struct value {
    uint32_t size, letter;
};

struct snapshot {
    uint64_t index;
    struct value values[KEYS];
};

static struct value get(char key) {
    char bytes[VALUE_MAX];
    const size_t size = engine_get(key, bytes);
    if (size == 0) return (struct value){0};
    if (memcmp(bytes, bytes + 1, size - 1) != 0)
        threaded_panic("corrupt value", "its bytes differ");
    return (struct value){(uint32_t)size, (unsigned char)bytes[0]};
}

static void put(char key, struct value value) {
    char bytes[VALUE_MAX];
    engine_put(key, memset(bytes, (int)value.letter, value.size), value.size);
}

static const char *open_store(void *machine, struct machine_host *host) {
    (void)machine, (void)host;
    return engine_open();
}

static uint64_t applied(void *machine) {
    (void)machine;
    char bytes[VALUE_MAX];
    uint64_t index = 0;
    if (engine_get(INDEX_KEY, bytes) == sizeof index) memcpy(&index, bytes, sizeof index);
    return index;
}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    (void)machine;
    const char key = c->text[0];
    const struct value value = {(uint32_t)strtoul(c->text + 3, NULL, 10),
                                (unsigned char)c->text[2]};
    const uint32_t old_size = get(key).size;
    engine_begin();
    put(key, value);
    engine_put(INDEX_KEY, &c->index, sizeof c->index);
    engine_commit();
    return (size_t)snprintf(reply, max, "%u", old_size);
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)machine;
    const struct value value = get(question[0]);
    return (size_t)snprintf(reply, max, "%u %u", value.letter, value.size);
}

static size_t save(void *machine, void *bytes, size_t max) {
    (void)max;
    struct snapshot s = {.index = applied(machine)};
    for (int i = 0; i < KEYS; i++) s.values[i] = get((char)('a' + i));
    memcpy(bytes, &s, sizeof s);
    return sizeof s;
}

static bool load(void *machine, const void *bytes, size_t size) {
    (void)machine;
    struct snapshot s;
    if (size != sizeof s) return false;
    memcpy(&s, bytes, size);
    engine_begin();
    for (int i = 0; i < KEYS; i++) put((char)('a' + i), s.values[i]);
    engine_put(INDEX_KEY, &s.index, sizeof s.index);
    engine_commit();
    return true;
}

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    static const uint32_t bounds[] = {SMALL_VALUE_MAX, SMALL_VALUE_MAX, VALUE_MAX, 1};
    const char key = (char)('a' + machine_roll(dice, KEYS));
    const char letter = (char)('x' + machine_roll(dice, 3));
    const uint32_t size = machine_roll(dice, bounds[machine_roll(dice, 4)]);
    snprintf(text, max, is_question ? "%c" : "%c %c %u", key, letter, size);
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .supports = MACHINE_IS_DURABLE | ENGINE_ASSUMES,
    .open = open_store,
    .applied = applied,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
};

#endif
