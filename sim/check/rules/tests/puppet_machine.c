/* puppet_machine.c - a state machine that counts its commands, and goes wrong in one call if a history says so. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "puppet.h"

struct counter {
    struct machine_host *host;
    int file;
    struct count {
        uint64_t value, index, serial;
    } count;
};

static struct {
    char function[20], way[20];
    uint64_t calls_left;
} fault;

void puppet_break_machine(struct words *w) {
    snprintf(fault.function, sizeof fault.function, "%s", words_any(w));
    snprintf(fault.way, sizeof fault.way, "%s", words_any(w));
    fault.calls_left = words_take(w, "in call") ? words_number(w, "") : 1;
}

/* Returns the way in which this call goes wrong, which is usually empty. */
static struct words way_of(const char *function) {
    const bool is_due = strcmp(function, fault.function) == 0 && --fault.calls_left == 0;
    return (struct words){is_due ? fault.way : ""};
}

static void store(struct counter *c) {
    if (c->host == nullptr) return;
    c->host->pwrite(c->host, c->file, &c->count, sizeof c->count, 0);
    c->host->sync(c->host, c->file);
}

static size_t answer(struct counter *c, struct words way, char *reply, size_t max) {
    const int size = snprintf(reply, max, "%lu", c->count.value + words_take(&way, "reply"));
    c->count.value += words_take(&way, "state");
    return words_take(&way, "size") ? max + 1 : (size_t)size;
}

static void start(void *machine) { (void)machine; }

static const char *open_files(void *machine, struct machine_host *host) {
    struct counter *c = machine;
    struct words way = way_of("open");
    *c = (struct counter){.host = host, .file = host->open(host, "count", MACHINE_CREATE)};
    if (!words_take(&way, "empty")) host->pread(host, c->file, &c->count, sizeof c->count, 0);
    c->count.value += words_take(&way, "state");
    c->count.index += words_take(&way, "index");
    return words_take(&way, "result") ? "the history says so" : nullptr;
}

static uint64_t applied(void *machine) { return ((struct counter *)machine)->count.index; }

static size_t apply(void *machine, const struct machine_command *command, char *reply, size_t max) {
    struct counter *c = machine;
    if (command->client == 0 || command->serial != c->count.serial)
        c->count = (struct count){c->count.value + 1, command->index, command->serial};
    store(c);
    return answer(c, way_of("apply"), reply, max);
}

static size_t query(void *machine, const char *question, char *reply, size_t max) {
    (void)question;
    return answer(machine, way_of("query"), reply, max);
}

static size_t save(void *machine, void *bytes, size_t max) {
    cr_assert_geq(max, sizeof(struct count));
    memcpy(bytes, &((struct counter *)machine)->count, sizeof(struct count));
    return sizeof(struct count);
}

static bool load(void *machine, const void *bytes, size_t size) {
    struct counter *c = machine;
    struct words way = way_of("load");
    cr_assert_eq(size, sizeof c->count);
    memcpy(&c->count, bytes, size);
    c->count.value += words_take(&way, "state");
    store(c);
    return !words_take(&way, "result");
}

static void draw(struct machine_dice *dice, bool is_question, char *text, size_t max) {
    (void)dice;
    struct words way = way_of("draw");
    snprintf(text, max, "%s", words_take(&way, "result") ? "" : is_question ? "get" : "add");
}

static size_t invariant(void *machine, char *text, size_t max) {
    (void)machine;
    struct words way = way_of("invariant");
    return words_take(&way, "result") ? (size_t)snprintf(text, max, "the history says so") : 0;
}

const struct machine_impl *puppet_machine(bool has_files) {
    static struct machine_impl impl;
    memset(&fault, 0, sizeof fault);
    impl = (struct machine_impl){.version = MACHINE_VERSION,
                                 .supports =
                                     MACHINE_HAS_RETRIES | (has_files ? MACHINE_IS_DURABLE : 0),
                                 .name = "counter",
                                 .size = sizeof(struct counter),
                                 .start = start,
                                 .apply = apply,
                                 .query = query,
                                 .save = save,
                                 .load = load,
                                 .draw = draw,
                                 .invariant = invariant,
                                 .open = has_files ? open_files : nullptr,
                                 .applied = has_files ? applied : nullptr};
    return &impl;
}
