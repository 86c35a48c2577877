/* large_memory.c - anonymous private mappings with transparent huge pages. */
#include "large_memory.h"

#include <string.h>
#include <sys/mman.h>

/* nullptr without ThreadSanitizer, which has chosen the name. */
/* NOLINTNEXTLINE(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
extern void __tsan_acquire(void *address) __attribute__((weak));

static void *prefer_huge_pages(void *memory, size_t size) {
    if (memory == MAP_FAILED) return nullptr;
    madvise(memory, size, MADV_HUGEPAGE);
    return memory;
}

void *large_memory_new(size_t size) {
    void *memory = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    return prefer_huge_pages(memory, size);
}

/* ThreadSanitizer does not intercept mremap(). It would keep the access history of the old
 * addresses, and report races when another thread's table moves there. So it gets a copy instead. */
void *large_memory_grow(void *memory, size_t size, size_t new_size) {
    if (__tsan_acquire == nullptr)
        return prefer_huge_pages(mremap(memory, size, new_size, MREMAP_MAYMOVE), new_size);
    void *copy = large_memory_new(new_size);
    if (copy == nullptr) return nullptr;
    memcpy(copy, memory, size);
    large_memory_free(memory, size);
    return copy;
}

void large_memory_free(void *memory, size_t size) {
    if (memory != nullptr) munmap(memory, size);
}
