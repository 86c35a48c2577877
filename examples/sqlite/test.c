/* test.c - tests what a campaign cannot see, because all replicas would make the same mistake: a
 * command is atomic, and load() rejects bytes that are not a database. store.sh runs it. */
#include <raftsim/machine.h>
#include <stdio.h>
#include <string.h>

static _Alignas(16) char machine[64];
static char reply[MACHINE_REPLY_MAX], image[MACHINE_BYTES_MAX], bad[MACHINE_BYTES_MAX];
static int failures;

static void expect(bool holds, const char *what) {
    if (!holds) printf("FAILED: %s (last reply: %s)\n", what, reply);
    failures += !holds;
}

static bool has_reply(size_t size, const char *expected) {
    reply[size] = 0;
    return strcmp(reply, expected) == 0;
}

static void apply(const char *sql, const char *expected) {
    struct machine_command command = {.text = sql};
    expect(has_reply(raftsim_machine.apply(machine, &command, reply, sizeof reply - 1), expected),
           sql);
}

static void expect_counts(const char *counts, const char *after) {
    size_t size =
        raftsim_machine.query(machine, "SELECT count FROM stock", reply, sizeof reply - 1);
    expect(has_reply(size, counts), after);
}

static void test_commands_are_atomic(void) {
    apply("INSERT INTO stock VALUES ('a', 1, 0); INSERT INTO stock VALUES ('b', 2, 0)", "");
    apply("UPDATE stock SET count = 6 WHERE item = 'a' RETURNING count; "
          "UPDATE stock SET count = count - 5 WHERE item = 'b'",
          "CHECK constraint failed: count >= 0");
    expect_counts("1; 2", "a failing second UPDATE undoes the first");
    apply("UPDATE stock SET count = 7; COMMIT; SELECT * FROM missing", "not authorized");
    expect_counts("1; 2", "a command cannot commit a part of itself");
    apply("UPDATE stock SET count = 8; INSERT OR ROLLBACK INTO stock VALUES ('a', 1, 0)",
          "UNIQUE constraint failed: stock.item");
    expect_counts("1; 2", "SQLite may roll back by itself");
    raftsim_machine.query(machine, "DELETE FROM stock", reply, sizeof reply - 1);
    expect_counts("1; 2", "a query changes nothing");
}

static void test_load_checks_the_bytes(void) {
    size_t size = raftsim_machine.save(machine, image, sizeof image);
    apply("UPDATE stock SET count = 9", "");
    memset(bad, 'x', size);
    expect(!raftsim_machine.load(machine, bad, size), "text is rejected");
    expect(!raftsim_machine.load(machine, image, 0), "no bytes are rejected");
    expect(!raftsim_machine.load(machine, image, size / 2), "a missing page is rejected");
    expect(!raftsim_machine.load(machine, image, size - 1), "a missing byte is rejected");
    expect(!raftsim_machine.load(machine, image, size + 1), "an extra byte is rejected");
    memcpy(bad, image, size / 2);
    expect(!raftsim_machine.load(machine, bad, size), "a corrupt page is rejected");
    expect_counts("9; 9", "rejected bytes leave the state as it was");
    expect(raftsim_machine.load(machine, image, size), "a snapshot is loaded");
    expect_counts("1; 2", "a snapshot replaces the state");
}

int main(void) {
    raftsim_machine.start(machine);
    test_commands_are_atomic();
    test_load_checks_the_bytes();
    raftsim_machine.stop(machine);
    return failures > 0;
}
