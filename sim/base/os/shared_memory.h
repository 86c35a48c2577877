/* shared_memory.h - memory that a process shares with the children that it starts afterwards. What
 * a child writes there survives its crash. */
#ifndef SHARED_MEMORY_H
#define SHARED_MEMORY_H

#include <stddef.h>

/* Returns zeroed memory, whose pages are allocated when they are first used. On failure, returns
 * nullptr and sets os_error. */
void *shared_memory_new(size_t size);
/* Does nothing if `memory` is nullptr. */
void shared_memory_free(void *memory, size_t size);

#endif
