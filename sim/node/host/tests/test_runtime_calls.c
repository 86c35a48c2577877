/* test_runtime_calls.c - the calls of host.h for runtimes that simulate an operating system. */
#include <criterion/criterion.h>

#include "node/host/calls.h"

static const uint64_t page = 4096;
static struct calls calls;
static struct host *const h = &calls.host;
static int file;

static void write_pages(void) {
    for (uint64_t i = 0; i < 4; i++) h->pwrite(h, file, "x", 1, i * page);
}

static void synced(void *node, uint64_t token) { (void)node, (void)token; }
static const struct host_impl with_synced = {.synced = synced};

static void set_up(void) {
    calls_init(&calls);
    calls.mode = CALLS_EVENT;
    calls.impl = &with_synced;
    files_set_model(calls.files,
                    (struct files_model){.has_range_syncs = true, .directory_order = 7});
    file = h->open(h, "mapped", HOST_CREATE);
    write_pages();
    calls_clear(&calls);
}

static void tear_down(void) { calls_free(&calls); }

TestSuite(runtime_calls, .init = set_up, .fini = tear_down);

Test(runtime_calls, settings_reach_the_node) {
    cr_assert(h->directory_order(h) == 7);
    cr_assert(!h->splits_writes(h));
    calls.splits_writes = true;
    cr_assert(h->splits_writes(h));
}

Test(runtime_calls, stores_are_one_call_so_no_kill_separates_them) {
    h->begin_stores(h);
    write_pages();
    h->end_stores(h);
    cr_assert_eq(calls.count, 1);
    write_pages();
    cr_assert_eq(calls.count, 5);
}

/* The token 0 stands for a sync that blocks. */
static void expect_sync_of_second_and_third_page(uint64_t token) {
    cr_assert(calls.count == 1 && calls.items[0].type == CALL_SYNC);
    const struct sync_request *sync = &calls.items[0].u.sync;
    cr_assert(sync->token == token && sync->is_blocking == (token == 0));
    cr_assert(sync->what.has_range && sync->what.range.first == 1 && sync->what.range.end == 3);
    calls.count = 0;
}

Test(runtime_calls, msync_covers_the_pages_of_its_bytes) {
    h->msync(h, file, page, 3 * page);
    expect_sync_of_second_and_third_page(0);
    h->msync_async(h, file, 2 * page - 1, 2 * page + 1, 5);
    expect_sync_of_second_and_third_page(5);
}
