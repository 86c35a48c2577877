/* test_leak_check.c - the count of allocated bytes grows with a leak, and only then. */
#include "base/os/leak_check.h"

#include <criterion/criterion.h>
#include <stdlib.h>

/* Method: glibc's calloc() bypasses the thread cache, in which free() then leaves the block. */
Test(leak_check, counts_only_live_blocks) {
    constexpr int SIZE = 700;
    uint64_t before = leak_check_allocated_bytes();
    void *volatile block = calloc(1, SIZE);
    uint64_t allocated = leak_check_allocated_bytes();
    free(block);
    block = calloc(1, SIZE + 100);
    free(block);
    uint64_t freed = leak_check_allocated_bytes();
    cr_assert_neq(before, 0, "the C library does not count allocated bytes");
    cr_expect_geq(allocated, before + SIZE);
    cr_expect_eq(freed, before);
}
