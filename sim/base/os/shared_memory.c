/* shared_memory.c - anonymous shared mappings. */
#include "shared_memory.h"

#include <sys/mman.h>

#include "os_error.h"

void *shared_memory_new(size_t size) {
    void *memory = mmap(nullptr, size, PROT_READ | PROT_WRITE,
                        MAP_SHARED | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (memory != MAP_FAILED) return memory;
    os_fail("mmap");
    return nullptr;
}

void shared_memory_free(void *memory, size_t size) {
    if (memory != nullptr) munmap(memory, size);
}
