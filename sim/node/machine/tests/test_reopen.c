/* test_reopen.c - each check of recovery fires on a store with one mistake, and is silent on the
 * correct store for every point of a crash. */
#include <criterion/criterion.h>
#include <errno.h>
#include <string.h>

#include "base/common/hash.h"
#include "node/machine/replicas.h"

/* ---- a store that counts its commands in one sector ---- */

static enum { CORRECT, NO_SYNC, TWO_WRITES, NEEDS_CONTENT, CREATES_IN_PLACE, WRONG_INDEX } mistake;
static uint32_t applies, loads, running, opened_node;
static uint64_t recovered;

struct counter {
    struct {
        uint64_t count, index;
    } state;
    struct machine_host *host;
    int file;
};

static const char *open_counter(void *machine, struct machine_host *host) {
    struct counter *c = machine;
    running++;
    opened_node = host->node;
    c->host = host;
    c->file = host->open(host, "state", 0);
    bool exists = c->file >= 0;
    if (!exists) c->file = host->open(host, "state", MACHINE_CREATE);
    if (!exists && mistake == CREATES_IN_PLACE) {
        host->pwrite(host, c->file, &c->state, sizeof c->state, 0);
        host->sync(host, c->file);
    }
    int64_t size = host->pread(host, c->file, &c->state, sizeof c->state, 0);
    recovered = c->state.count;
    if (mistake == WRONG_INDEX && size > 0) c->state.index += 100;
    const bool needs_content = mistake == NEEDS_CONTENT || mistake == CREATES_IN_PLACE;
    return needs_content && exists && size == 0 ? "the file is empty" : nullptr;
}

static void stop(void *machine) {
    struct counter *c = machine;
    running--;
    cr_assert_eq(c->host->pwrite(c->host, c->file, "clean", 5, 0), -EIO);
}

static void store(struct counter *c) {
    if (mistake == TWO_WRITES) c->host->pwrite(c->host, c->file, &c->state.count, 8, 0);
    c->host->pwrite(c->host, c->file, &c->state, sizeof c->state, 0);
    if (mistake != NO_SYNC) c->host->sync(c->host, c->file);
}

static size_t apply(void *machine, const struct machine_command *command, char *reply, size_t max) {
    (void)reply, (void)max;
    struct counter *c = machine;
    applies += c->host->node != 0;
    c->state.count++;
    c->state.index = command->index;
    store(c);
    return 0;
}

static size_t query(void *machine, const char *text, char *reply, size_t max) {
    (void)machine, (void)text, (void)reply, (void)max;
    return 0;
}

static size_t save(void *machine, void *bytes, size_t max) {
    (void)max;
    memcpy(bytes, machine, 16);
    return 16;
}

static bool load(void *machine, const void *bytes, size_t size) {
    loads += ((struct counter *)machine)->host->node != 0;
    memcpy(machine, bytes, size);
    store(machine);
    return true;
}

static void draw(struct machine_dice *random_source, bool is_query, char *text, size_t max) {
    (void)random_source, (void)is_query, (void)max;
    memcpy(text, "add", 4);
}

static uint64_t applied(void *machine) { return ((struct counter *)machine)->state.index; }

static struct machine_impl counter = {.version = MACHINE_VERSION,
                                      .supports = MACHINE_IS_DURABLE,
                                      .size = sizeof(struct counter),
                                      .open = open_counter,
                                      .stop = stop,
                                      .apply = apply,
                                      .query = query,
                                      .save = save,
                                      .load = load,
                                      .draw = draw,
                                      .applied = applied};

/* ---- the runs ---- */

static struct replicas *r;

static void begin(void) { r = replicas_new(&counter, nullptr); }
static void end(void) {
    replicas_free(r);
    cr_assert_eq(running, 0);
}
TestSuite(reopen, .init = begin, .fini = end);

static void execute(uint32_t first, uint32_t last) {
    for (uint32_t i = first; i <= last; i++)
        replicas_apply(r, 1, &(struct replica_entry){.index = 2 * i, .term = 1, .operation = i});
}

/* Executes `count` commands, crashes, and restarts with a snapshot of the first `snapshot` ones. */
static const char *play(uint32_t count, struct directory_crash crash, uint32_t snapshot) {
    uint64_t state = 0;
    for (uint32_t i = 1; i <= snapshot; i++) state = hash_apply(state, 1, i);
    replicas_reset(r, 0);
    replicas_start(r, 1, 0, false);
    cr_assert_eq(opened_node, 1);
    execute(1, count);
    replicas_crash(r, 1, crash);
    applies = loads = 0;
    replicas_start(r, 1, state, snapshot > 0);
    execute(snapshot + 1, count + 1);
    return replicas_violation(r) != nullptr ? replicas_violation(r)->text : "";
}

Test(reopen, a_correct_store_survives_every_crash) {
    for (uint32_t i = 0; i < 2000; i++)
        cr_assert_str_empty(play(i % 4, directory_random_crash(i), i / 4 % (i % 4 + 1)));
}

Test(reopen, only_missing_commands_are_applied_again) {
    cr_assert_str_empty(play(3, (struct directory_crash){0}, 1));
    cr_assert(applies == 1 && loads == 0);
    cr_assert_str_empty(play(3, (struct directory_crash){.undone = 2}, 1));
    cr_assert(applies == 2 && loads == 0);
    cr_assert_str_empty(play(3, (struct directory_crash){.undone = 2}, 3));
    cr_assert(applies == 1 && loads == 1);
}

Test(reopen, a_kill_keeps_an_unsynced_write_and_a_power_loss_does_not) {
    cr_assert_str_empty(play(3, (struct directory_crash){.undone = 1}, 0));
    cr_assert_eq(applies, 1);
    cr_assert_str_empty(play(3, (struct directory_crash){.undone = 1, .is_power_loss = true}, 0));
    cr_assert_eq(applies, 2);
}

Test(reopen, a_write_that_survives_a_power_loss_is_durable) {
    mistake = NO_SYNC;
    counter.supports = 0;
    for (uint16_t seed = 1; seed < 50; seed++) {
        replicas_reset(r, 0);
        replicas_start(r, 1, 0, false);
        execute(1, 1);
        uint64_t counts[2];
        for (int i = 0; i < 2; i++) {
            struct directory_crash crash = {.is_power_loss = true, .seed = i == 0 ? seed : 0};
            replicas_crash(r, 1, crash);
            replicas_start(r, 1, 0, false);
            counts[i] = recovered;
        }
        cr_assert_eq(counts[0], counts[1], "seed %u", seed);
    }
}

Test(reopen, a_lost_command_is_a_finding_only_if_the_store_is_declared_durable) {
    const struct directory_crash power_loss = {.is_power_loss = true};
    mistake = NO_SYNC;
    cr_assert_str_empty(play(3, (struct directory_crash){0}, 0));
    const char *text = play(3, power_loss, 0);
    cr_assert(strstr(text, "n1 had completed index 6, but recovered only index 0 after a power "
                           "loss that lost ") == text,
              "%s", text);
    counter.supports = 0;
    cr_assert_str_empty(play(3, power_loss, 0));
    cr_assert_eq(applies, 4);
}

Test(reopen, state_and_index_in_two_writes) {
    mistake = TWO_WRITES;
    const char *text = play(3, (struct directory_crash){.undone = 2}, 0);
    cr_assert(strstr(text, "after a kill before file operation 2 of 3 in apply()"), "%s", text);
    cr_assert_eq(replicas_violation(r)->message, MESSAGE_RECOVERY_DIFFERS);
}

Test(reopen, open_fails) {
    mistake = NEEDS_CONTENT;
    cr_assert_str_eq(play(0, (struct directory_crash){0}, 0),
                     "open() failed on n1 with \"the file is empty\" after a kill");
    cr_assert_eq(replicas_violation(r)->evidence_count, 0, "its creation was complete");
}

Test(reopen, the_finding_after_an_interrupted_creation_names_the_remedy) {
    mistake = CREATES_IN_PLACE;
    cr_assert_str_not_empty(play(0, (struct directory_crash){.undone = 2}, 0));
    cr_assert_eq(replicas_violation(r)->evidence_count, 1);
    cr_assert_not_null(
        strstr(replicas_violation(r)->evidence[0].text, "MACHINE_NO_CREATION_CRASH"));
}

Test(reopen, a_store_can_spare_its_creation_and_nothing_else) {
    mistake = CREATES_IN_PLACE;
    counter.supports |= MACHINE_NO_CREATION_CRASH;
    for (uint32_t i = 0; i < 200; i++) cr_assert_str_empty(play(0, directory_random_crash(i), 0));
    mistake = TWO_WRITES;
    cr_assert_str_not_empty(play(1, (struct directory_crash){.undone = 2}, 0));
    mistake = NEEDS_CONTENT;
    cr_assert_str_not_empty(play(0, (struct directory_crash){0}, 0));
}

Test(reopen, unknown_index) {
    mistake = WRONG_INDEX;
    cr_assert_str_eq(play(1, (struct directory_crash){0}, 0),
                     "n1 recovered index 102, although no machine has got more than index 2, after "
                     "a kill");
}

Test(reopen, a_wipe_removes_the_files) {
    play(3, (struct directory_crash){0}, 0);
    replicas_wipe(r, 1);
    replicas_start(r, 1, 0, false);
    applies = 0;
    execute(1, 4);
    cr_assert(applies == 4 && replicas_violation(r) == nullptr);
}
