/* test.c - tests what a campaign cannot see, because all replicas would make the same mistake: a
 * command is atomic, and load() rejects bytes that are not a snapshot. store.sh runs it. */
#include <errno.h>
#include <fcntl.h>
#include <raftsim/machine.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

/* ---- a host on the current directory ---- */

static int file_open(struct machine_host *host, const char *path, uint32_t flags) {
    (void)host;
    int file = open(path, flags & MACHINE_CREATE ? O_RDWR | O_CREAT : O_RDWR, 0600);
    return file >= 0 ? file : -errno;
}
static int file_close(struct machine_host *host, int file) { return (void)host, close(file); }
static int64_t file_read(struct machine_host *host, int file, void *bytes, size_t size,
                         uint64_t at) {
    return (void)host, pread(file, bytes, size, (off_t)at);
}
static int64_t file_write(struct machine_host *host, int file, const void *bytes, size_t size,
                          uint64_t at) {
    return (void)host, pwrite(file, bytes, size, (off_t)at);
}
static int64_t file_size(struct machine_host *host, int file) {
    return (void)host, lseek(file, 0, SEEK_END);
}
static int file_truncate(struct machine_host *host, int file, uint64_t size) {
    return (void)host, ftruncate(file, (off_t)size);
}
static int file_unlink(struct machine_host *host, const char *path) {
    return (void)host, unlink(path);
}
/* Nothing crashes here. */
static int skip_sync(struct machine_host *host, int file) { return (void)host, (void)file, 0; }
static int skip_directory(struct machine_host *host, const char *path) {
    return (void)host, (void)path, 0;
}

/* ---- the tests ---- */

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
    expect(!raftsim_machine.load(machine, image, size / 2), "half of it is rejected");
    expect(!raftsim_machine.load(machine, image, size - 1), "a missing byte is rejected");
    expect(!raftsim_machine.load(machine, image, size + 1), "an extra byte is rejected");
    size_t first_row = strcspn(image, ";") + 1;
    expect(!raftsim_machine.load(machine, image, first_row), "one row is rejected");
    memcpy(bad + size / 2, image + size / 2, size - size / 2);
    expect(!raftsim_machine.load(machine, bad, size), "a corrupt row is rejected");
    expect_counts("9; 9", "rejected bytes leave the state as it was");
    expect(raftsim_machine.load(machine, image, size), "a snapshot is loaded");
    expect_counts("1; 2", "a snapshot replaces the state");
}

int main(void) {
    struct machine_host host = {.open = file_open,
                                .close = file_close,
                                .pread = file_read,
                                .pwrite = file_write,
                                .size = file_size,
                                .truncate = file_truncate,
                                .sync = skip_sync,
                                .sync_directory = skip_directory,
                                .unlink = file_unlink};
    expect(raftsim_machine.open(machine, &host) == NULL, "the database opens");
    test_commands_are_atomic();
    test_load_checks_the_bytes();
    raftsim_machine.stop(machine);
    return failures > 0;
}
