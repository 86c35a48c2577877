/* test_machines.c - the machines of this program do what their heads say, and come back from a
 * snapshot as they were. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "node/machine/machines.h"

constexpr int MEMORY_MAX = 4096;
struct machine {
    const struct machine_impl *impl;
    uint64_t index;
    alignas(16) unsigned char memory[MEMORY_MAX];
    char reply[MACHINE_REPLY_MAX];
};

static struct machine begin(const char *name) {
    struct shared_error error;
    struct machine m = {.impl = machine_open(name, &error)};
    cr_assert_not_null(m.impl);
    cr_assert_leq(m.impl->size, sizeof m.memory);
    m.impl->start(m.memory);
    return m;
}

static const char *apply(struct machine *m, uint32_t client, uint64_t serial, const char *text) {
    struct machine_command c = {
        .text = text, .index = ++m->index, .client = client, .serial = serial};
    m->reply[m->impl->apply(m->memory, &c, m->reply, sizeof m->reply)] = 0;
    return m->reply;
}

static const char *ask(struct machine *m, const char *text) {
    m->reply[m->impl->query(m->memory, text, m->reply, sizeof m->reply)] = 0;
    return m->reply;
}

Test(machines, kv) {
    struct machine m = begin("kv");
    cr_assert_str_eq(ask(&m, "get a"), "-");
    cr_assert_str_eq(apply(&m, 0, 0, "put b 2"), "ok");
    cr_assert_str_eq(apply(&m, 0, 0, "put a 1"), "ok");
    cr_assert_str_eq(ask(&m, "get a b c"), "1 2 -");
    cr_assert_str_eq(apply(&m, 0, 0, "cas a 1 3"), "yes");
    cr_assert_str_eq(apply(&m, 0, 0, "cas a 1 4"), "no");
    cr_assert_str_eq(ask(&m, "get a"), "3");
    cr_assert_str_eq(apply(&m, 0, 0, "delete b"), "yes");
    cr_assert_str_eq(apply(&m, 0, 0, "delete b"), "no");
    cr_assert_str_eq(ask(&m, "get a b"), "3 -");
    cr_assert_str_eq(apply(&m, 0, 0, "jump"), "what?");
}

Test(machines, kv_answers_a_retry_as_before) {
    struct machine m = begin("kv");
    cr_assert_str_eq(apply(&m, 1, 1, "put a 1"), "ok");
    cr_assert_str_eq(apply(&m, 1, 2, "cas a 1 2"), "yes");
    cr_assert_str_eq(apply(&m, 2, 2, "cas a 1 2"), "no");
    cr_assert_str_eq(apply(&m, 1, 2, "cas a 1 2"), "yes");
}

Test(machines, bank) {
    struct machine m = begin("bank");
    cr_assert_str_eq(apply(&m, 1, 1, "transfer a b 30"), "70");
    cr_assert_str_eq(apply(&m, 1, 1, "transfer a b 30"), "70");
    cr_assert_str_eq(apply(&m, 1, 2, "transfer a b 71"), "refused");
    cr_assert_str_eq(apply(&m, 0, 0, "transfer a z 1"), "refused");
    cr_assert_str_eq(ask(&m, "balance b"), "130");
    cr_assert_str_eq(ask(&m, "audit"), "400 in all, 1 transfers");
    cr_assert_eq(m.impl->invariant(m.memory, m.reply, sizeof m.reply), 0);
}

Test(machines, objects) {
    struct machine m = begin("objects");
    cr_assert_str_eq(apply(&m, 0, 0, "begin a 2"), "upload 1");
    cr_assert_str_eq(apply(&m, 0, 0, "part a 1 cd"), "ok");
    cr_assert_str_eq(apply(&m, 0, 0, "complete a"), "no");
    cr_assert_str_eq(apply(&m, 0, 0, "part a 0 ab"), "ok");
    cr_assert_str_eq(ask(&m, "read a 0 9"), "none");
    cr_assert_str_eq(apply(&m, 0, 0, "complete a"), "ok");
    cr_assert_str_eq(ask(&m, "read a 1 2"), "bc");
    cr_assert_str_eq(apply(&m, 0, 0, "begin a 1"), "upload 2");
    cr_assert_str_eq(apply(&m, 0, 0, "part a 0 xy"), "ok");
    cr_assert_str_eq(ask(&m, "read a 0 9"), "abcd");
    cr_assert_eq(m.impl->invariant(m.memory, m.reply, sizeof m.reply), 0);
    cr_assert_str_eq(apply(&m, 0, 0, "delete a"), "ok");
    m.index--; /* The log gives the store the same entry twice. */
    cr_assert_str_eq(apply(&m, 0, 0, "delete a"), "again");
}

/* ---- any commands ---- */

struct test_random {
    struct machine_dice random_source;
    uint64_t state;
};
static uint32_t roll(struct machine_dice *random_source, uint32_t bound) {
    struct test_random *d = (struct test_random *)random_source;
    d->state = d->state * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t)((d->state >> 33) % bound);
}

/* Goal: a machine that has loaded a snapshot continues like the one that has saved it. Method: both
 * execute the same drawn commands, also after the twin was in use for something else. */
static void compare_twins(const char *name) {
    struct machine m = begin(name), twin = begin(name);
    struct test_random random_source = {{.roll = roll}, 1};
    unsigned char bytes[MEMORY_MAX], again[MEMORY_MAX];
    char text[MACHINE_TEXT_MAX], reply[MACHINE_REPLY_MAX];
    for (uint64_t i = 1; i <= 3000; i++) {
        if (i % 40 == 0) {
            size_t size = m.impl->save(m.memory, bytes, sizeof bytes);
            cr_assert_leq(size, sizeof bytes);
            cr_assert(twin.impl->load(twin.memory, bytes, size));
            cr_assert_eq(twin.impl->save(twin.memory, again, sizeof again), size);
            cr_assert_arr_eq(bytes, again, size);
            cr_assert_not(twin.impl->load(twin.memory, bytes, 3));
            cr_assert(twin.impl->load(twin.memory, bytes, size));
        }
        m.impl->draw(&random_source.random_source, false, text, sizeof text);
        snprintf(reply, sizeof reply, "%s", apply(&m, i % 3, i, text));
        twin.index = m.index - 1;
        cr_assert_str_eq(apply(&twin, i % 3, i, text), reply);
        m.impl->draw(&random_source.random_source, true, text, sizeof text);
        snprintf(reply, sizeof reply, "%s", ask(&m, text));
        cr_assert_str_eq(ask(&twin, text), reply);
        cr_assert_lt(m.impl->describe(m.memory, text, sizeof text), sizeof text);
    }
}
Test(machines, twins_of_kv) { compare_twins("kv"); }
Test(machines, twins_of_bank) { compare_twins("bank"); }
Test(machines, twins_of_objects) { compare_twins("objects"); }

Test(machines, only_known_names_are_found) {
    struct shared_error error;
    cr_assert_null(machine_open("kw", &error));
    cr_assert_null(machine_open("./no-such-file.so", &error));
    cr_assert_eq(machine_hash(machine_open("kv", &error)), 0);
}
