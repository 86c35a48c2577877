/* large_memory.h - memory for large tables. It uses huge pages where the system has them, because
 * they make random access faster, and it grows without being copied. */
#ifndef LARGE_MEMORY_H
#define LARGE_MEMORY_H

#include <stddef.h>

/* Returns zeroed memory. On failure, returns nullptr and leaves the cause in errno. */
void *large_memory_new(size_t size);
/* Returns the extended memory, which may have moved. On failure, returns nullptr and leaves the memory
 * unchanged. */
void *large_memory_grow(void *memory, size_t size, size_t new_size);
/* Does nothing if `memory` is nullptr. */
void large_memory_free(void *memory, size_t size);

#endif
