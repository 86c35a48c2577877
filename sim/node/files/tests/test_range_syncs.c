/* test_range_syncs.c - a sync of a range of a file, as msync() makes it. */
#include <criterion/criterion.h>
#include <raftsim/host.h>
#include <string.h>

#include "node/files/files.h"

constexpr int PAGES = 8;
constexpr int SIZE = PAGES * FILES_BLOCK;

static struct files *f, *copy;
static int file;

static void set_up(void) {
    f = files_new();
    copy = files_new();
    files_set_model(f, (struct files_model){.has_range_syncs = true});
    file = files_open(f, "a", HOST_CREATE);
    files_truncate(f, file, SIZE);
    files_write_back(f, files_last(f));
}

static void tear_down(void) {
    files_free(f);
    files_free(copy);
}

TestSuite(range_syncs, .init = set_up, .fini = tear_down);

static void put(char letter, size_t offset, size_t size) {
    static char bytes[SIZE];
    files_pwrite(f, file, memset(bytes, letter, size), size, offset);
}

static void store(char letter, size_t page) { put(letter, page * FILES_BLOCK, FILES_BLOCK); }

static struct files_sync request(uint64_t first, uint64_t end) {
    struct files_sync sync;
    files_msync(f, file, first * FILES_BLOCK, end * FILES_BLOCK, &sync);
    return sync;
}

static void complete(struct files_sync sync) { files_complete(f, &sync); }

static int64_t read_image(bool is_durable, char out[SIZE]) {
    files_copy(copy, f, is_durable);
    return files_pread(copy, files_open(copy, "a", 0), memset(out, 0, SIZE), SIZE, 0);
}

static const char *durable_pages(void) {
    static char bytes[SIZE], letters[PAGES + 1];
    read_image(true, bytes);
    for (size_t i = 0; i < PAGES; i++)
        letters[i] = (char)(bytes[i * FILES_BLOCK] != 0 ? bytes[i * FILES_BLOCK] : '.');
    return letters;
}

Test(range_syncs, only_earlier_writes_in_the_range_become_durable) {
    for (size_t page = 0; page < 4; page++) store('a', page);
    const struct files_sync sync = request(1, 3);
    store('b', 2);
    complete(sync);
    cr_expect_str_eq(durable_pages(), ".aa.....");
    struct files_sync whole;
    files_sync_file(f, file, &whole);
    complete(whole);
    cr_expect_str_eq(durable_pages(), "aaba....");
}

Test(range_syncs, an_empty_range_saves_nothing) {
    put('a', 0, SIZE);
    complete(request(1, 1));
    cr_expect_str_eq(durable_pages(), "........");
}

Test(range_syncs, a_failure_affects_only_the_range) {
    store('a', 0);
    store('a', 1);
    files_fail(f, FILES_SYNC, 1);
    complete(request(2, 3)); /* It has no work, so it does not fail. */
    complete(request(1, 2));
    complete(request(0, PAGES));
    cr_expect_str_eq(durable_pages(), "a.......");
}

/* Method: after random changes, the range must be equal in both images. So must the whole file once the
 * rest has been written back. */
Test(range_syncs, the_other_writes_still_lead_to_the_current_file) {
    static char current[SIZE], durable[SIZE];
    uint64_t random = 1;
    for (int round = 1; round <= 3000; round++) {
        for (int i = 0; i < 4; i++) {
            const size_t size = 1 + random_below(&random, SIZE / 4);
            const size_t offset = random_below(&random, SIZE - size);
            if (random_below(&random, 8) == 0) files_truncate(f, file, offset);
            else put((char)(1 + random_below(&random, 100)), offset, size);
        }
        const size_t page = random_below(&random, PAGES), at = page * FILES_BLOCK;
        complete(request(page, page + 1));
        const int64_t size = read_image(false, current);
        read_image(true, durable);
        cr_assert(memcmp(current + at, durable + at, FILES_BLOCK) == 0);
        if (round % 4 != 0) continue;
        files_write_back(f, files_last(f));
        cr_assert(read_image(true, durable) == size && memcmp(current, durable, SIZE) == 0);
    }
}
