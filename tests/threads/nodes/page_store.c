/* page_store.c - a store that overwrites its state in place, and so relies on atomic writes. Every word
 * of its file is the applied index. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <raftsim/machine.h>
#include <raftsim/threaded.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

THREADED_LIBRARY;

#ifndef BYTES
#define BYTES 4096
#endif
#ifndef ASSUMES
#define ASSUMES (MACHINE_NO_CREATION_CRASH | MACHINE_LARGE_SECTORS)
#endif

static uint64_t words[BYTES / sizeof(uint64_t)];
static int file;

static void store(uint64_t index) {
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) words[i] = index;
    if (pwrite(file, words, sizeof words, 0) != sizeof words) threaded_panic("error", "pwrite");
    fsync(file);
}

static const char *open_store(void *machine, struct machine_host *host) {
    (void)machine, (void)host;
    file = open("state", O_RDWR);
    if (file < 0) {
        file = open("state", O_RDWR | O_CREAT, 0666);
        store(0);
    }
    if (pread(file, words, sizeof words, 0) != sizeof words) return "the file is short";
    return memcmp(words, words + 1, sizeof words - sizeof words[0]) != 0 ? "the file is torn"
                                                                         : NULL;
}

static uint64_t applied(void *machine) {
    (void)machine;
    return words[0];
}

static size_t apply(void *machine, const struct machine_command *c, char *reply, size_t max) {
    (void)machine;
    store(c->index);
    return (size_t)snprintf(reply, max, "ok");
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)machine, (void)question;
    return (size_t)snprintf(reply, max, "%llu", (unsigned long long)words[0]);
}

static size_t save(void *machine, void *bytes, size_t max) {
    (void)machine, (void)max;
    memcpy(bytes, words, sizeof words[0]);
    return sizeof words[0];
}

static bool load(void *machine, const void *bytes, size_t size) {
    (void)machine;
    if (size != sizeof words[0]) return false;
    memcpy(words, bytes, size);
    store(words[0]);
    return true;
}

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    snprintf(text, max, "%s %u", is_question ? "get" : "put", machine_roll(dice, 10));
}

const struct machine_impl raftsim_machine = {
    .version = MACHINE_VERSION,
    .supports = MACHINE_IS_DURABLE | ASSUMES,
    .open = open_store,
    .applied = applied,
    .apply = apply,
    .query = query,
    .save = save,
    .load = load,
    .draw = draw,
};
