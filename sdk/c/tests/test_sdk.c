/* test_sdk.c - the helpers and the record log, on a fake host. */
#include <raftsim/record_log.h>

#include <assert.h>

#include "fake_host.h"

static struct fake_host fake;

static void fake_reset(void) {
    fake_close(&fake);
    fake_open(&fake, NULL);
}

static void lose_power(void) { files_crash(fake.files, files_last(fake.files), 0); }

/* Opens the log, and checks its records, each of which is followed by a comma in `expected`. */
static void open_log(struct record_log *log, const char *path, const char *expected) {
    assert(record_log_open(log, &fake.host, path) == 0);
    for (struct record r; record_log_next(log, &r); expected += r.size + 1)
        assert(strcspn(expected, ",") == r.size && *expected && !memcmp(expected, r.bytes, r.size));
    assert(*expected == '\0');
}

static void test_helpers(void) {
    struct raftsim_context sim;
    const struct host_config config = {.election_min_us = 5, .election_max_us = 7};
    raftsim_init(&sim, &fake.host, &config);
    fake.host.now_us = 1234;
    fake.host.wall_us = 5678;
    assert(raftsim_now(&sim) == 1234);
    assert(raftsim_wall(&sim) == 5678);
    assert(raftsim_random(&sim) == 0xe220a8397b1dcdaf); /* SplitMix64 of the seed 0. */
    uint64_t seen = 0;
    for (int i = 0; i < 100; i++) seen |= 1u << raftsim_election_timeout(&sim);
    assert(seen == (1 << 5 | 1 << 6 | 1 << 7));

    for (int i = 0; i < 2; i++, sim.config.is_tracing = true) {
        raftsim_send(&sim, 2, "abc", 3, "vote %d", 7);
        raftsim_log(&sim, "%s", "100%");
    }
    fake_expect(&fake, "send 2 (no label) 'abc'\nsend 2 (vote 7) 'abc'\n100%\n");
    assert(raftsim_check(&sim, 0, "read") && !raftsim_check(&sim, -ENOSPC, "write"));
    assert(strstr(fake_calls(&fake), "cannot write: No space left on device\n"));

    const unsigned char command[24] = {1, 2, [8] = 3, [23] = 4};
    const struct raftsim_command c = raftsim_command_header(command);
    assert(c.id == 0x201 && c.session == 3 && c.serial == 4ull << 56);
}

static void test_crashes(void) {
    struct record_log log;
    open_log(&log, "wal", "");
    assert(record_log_append(&log, "one", 3) == 0 && record_log_sync(&log) == 0);
    assert(record_log_append(&log, NULL, 0) == 0 && record_log_sync_async(&log, 9) == 0);
    assert(record_log_append(&log, "lost", 4) == 0);
    fake_expect(&fake, "sync\nsync_directory .\nsync\nsync_async 9\n");
    lose_power();
    record_log_close(&log);

    /* What a start has read after a process crash survives a later power loss. */
    open_log(&log, "wal", "one,,");
    assert(record_log_append(&log, "read", 4) == 0);
    record_log_close(&log);
    open_log(&log, "wal", "one,,read,");
    lose_power();
    record_log_close(&log);
    open_log(&log, "wal", "one,,read,");
    record_log_close(&log);
}

/* Method: the definition, a bit at a time, is compared for each size and alignment. */
static void test_checksums(void) {
    unsigned char bytes[200];
    for (size_t i = 0; i < sizeof bytes; i++) bytes[i] = (unsigned char)(i * i * 31 + i / 3);
    assert(record_crc(0, "123456789", 9) == 0xcbf43926);
    for (size_t start = 0; start < 16; start++) {
        const uint32_t before = record_crc(0, bytes, start);
        uint32_t state = ~before;
        for (size_t end = start; end < sizeof bytes; end++) {
            assert(record_crc(before, bytes + start, end - start) == ~state);
            state ^= bytes[end];
            for (int bit = 0; bit < 8; bit++) state = state >> 1 ^ (state & 1 ? 0xedb88320 : 0);
        }
    }
}

/* Method: each byte of the second record is flipped, or is the first of zeros, or of nothing. */
static void test_torn_tails(void) {
    enum { FIRST = RECORD_HEADER_SIZE + 3, BOTH = FIRST + RECORD_HEADER_SIZE + 11 };
    for (uint64_t at = FIRST; at < BOTH; at++) {
        for (int damage = 0; damage < 3; damage++) {
            struct record_log log;
            fake_reset();
            open_log(&log, "wal", "");
            record_log_append(&log, "one", 3);
            record_log_append(&log, "longer than", 11);
            unsigned char byte;
            files_pread(fake.files, log.file, &byte, 1, at);
            byte ^= 0x80;
            if (damage == 0) files_pwrite(fake.files, log.file, &byte, 1, at);
            else files_truncate(fake.files, log.file, at);
            if (damage == 1) files_allocate(fake.files, log.file, 100);
            record_log_close(&log);
            open_log(&log, "wal", "one,");
            assert(files_size(fake.files, log.file) == FIRST);
            record_log_append(&log, "two", 3);
            record_log_close(&log);
            open_log(&log, "wal", "one,two,");
            record_log_close(&log);
        }
    }
}

static void test_rewrite(void) {
    struct record_log log;
    assert(record_log_open(&log, &fake.host, "d/wal") == -ENOENT);
    record_log_close(&log);
    files_mkdir(fake.files, "d");
    open_log(&log, "d/wal", "");
    record_log_append(&log, "old", 3);
    assert(record_log_rewrite(&log, (struct record[]){{"a", 1}, {"b", 1}}, 2) == 0);
    fake_expect(&fake, "sync\nsync_directory d\nsync\nrename d/wal.tmp d/wal\nsync_directory d\n");
    record_log_append(&log, "c", 1);
    record_log_close(&log);
    open_log(&log, "d/wal", "a,b,c,");
    assert(record_log_rewrite(&log, NULL, 0) == 0);
    lose_power();
    record_log_close(&log);
    open_log(&log, "d/wal", "");
    record_log_close(&log);
}

static void test_short_writes(void) {
    struct record_log log;
    fake.write_max = 3;
    open_log(&log, "wal", "");
    assert(record_log_rewrite(&log, &(struct record){"one", 3}, 1) == 0);
    assert(record_log_append(&log, "longer than", 11) == 0);
    record_log_close(&log);
    open_log(&log, "wal", "one,longer than,");
    record_log_close(&log);
}

/* Leaves a durable record, and one in the same sector whose sync has failed. */
static void fail_sync(struct record_log *log) {
    open_log(log, "wal", "");
    assert(record_log_append(log, "one", 3) == 0 && record_log_sync(log) == 0);
    files_fail(fake.files, FILES_SYNC, 1);
    assert(record_log_append(log, "two", 3) == 0 && record_log_sync(log) == -EIO);
}

static void test_retried_sync(void) {
    struct record_log log;
    fail_sync(&log);
    assert(record_log_sync(&log) == -EIO && record_log_sync_async(&log, 1) == -EIO);
    assert(record_log_rewrite(&log, &(struct record){"new", 3}, 1) == 0);
    assert(record_log_sync(&log) == 0);
    record_log_close(&log);
}

static void test_repair(void) {
    struct record_log log;
    fail_sync(&log);
    record_log_close(&log);
    open_log(&log, "wal", "one,two,");
    lose_power();
    record_log_close(&log);
    open_log(&log, "wal", "one,two,");
    record_log_close(&log);
}

static int skip_sync(struct host *host, int file) { return (void)host, (void)file, 0; }
static int fail_rename(struct host *host, const char *from, const char *to) {
    return (void)host, (void)from, (void)to, -EIO;
}

/* Method: the repair ends before anything is durable, and a power loss turns its write into garbage. */
static void test_interrupted_repair(void) {
    struct record_log log;
    fail_sync(&log);
    record_log_close(&log);
    const struct host working = fake.host;
    fake.host.sync = skip_sync;
    fake.host.rename = fail_rename;
    assert(record_log_open(&log, &fake.host, "wal") == -EIO);
    fake.host = working;
    record_log_close(&log);
    const uint32_t count = files_unsynced(fake.files, files_last(fake.files));
    files_tear(fake.files, (struct files_tear){.nth = 1}); /* The sector of the failed sync. */
    files_tear(fake.files, (struct files_tear){.nth = count, .kind = FILES_TEAR_GARBAGE});
    files_crash(fake.files, files_last(fake.files), count);
    open_log(&log, "wal", "one,");
    record_log_close(&log);
}

int main(void) {
    void (*const tests[])(void) = {test_helpers,      test_crashes, test_checksums,
                                   test_torn_tails,   test_rewrite, test_short_writes,
                                   test_retried_sync, test_repair,  test_interrupted_repair};
    for (size_t i = 0; i < sizeof tests / sizeof *tests; i++) {
        fake_open(&fake, NULL);
        tests[i]();
        fake_close(&fake);
    }
    return 0;
}
