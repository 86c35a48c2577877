/* leak_check.c - asks the allocator in use: that of the address sanitizer, or that of glibc. */
#include "leak_check.h"

#include <malloc.h>
#include <stddef.h>
#include <stdlib.h>

/* nullptr without the sanitizer, which has chosen the name. */
/* NOLINTNEXTLINE */
extern size_t __sanitizer_get_current_allocated_bytes(void) __attribute__((weak));

/* glibc counts the freed blocks in its thread cache as allocated. calloc() and realloc() add to that
 * cache without taking from it, which can look like a leak for dozens of runs. A full cache has a
 * constant size. It holds up to 16 blocks for each size up to 1032 bytes, in steps of 16. malloc() may return
 * any number of blocks of the next size, so only those of the right size count. Another allocator has
 * other sizes, so the attempts are limited. */
static void fill_thread_cache(void) {
    constexpr int SIZE_MIN = 24;
    constexpr int SIZE_STEP = 16;
    constexpr int CACHED_SIZE_MAX = 1032;
    constexpr int WANTED = 32;
    constexpr int BLOCKS_MAX = 4096;
    for (size_t size = SIZE_MIN; size <= CACHED_SIZE_MAX; size += SIZE_STEP) {
        void *blocks[BLOCKS_MAX];
        size_t count = 0;
        for (size_t fitting = 0; fitting < WANTED && count < BLOCKS_MAX; count++) {
            blocks[count] = malloc(size);
            fitting += malloc_usable_size(blocks[count]) == size;
        }
        for (size_t i = 0; i < count; i++) free(blocks[i]);
    }
}

uint64_t leak_check_allocated_bytes(void) {
    if (__sanitizer_get_current_allocated_bytes != nullptr)
        return __sanitizer_get_current_allocated_bytes();
    fill_thread_cache();
    struct mallinfo2 info = mallinfo2();
    return info.uordblks + info.hblkhd;
}
