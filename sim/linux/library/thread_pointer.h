/* thread_pointer.h - gives each simulated thread a thread pointer of its own, if a library needs that.
 *
 * Allocators such as mimalloc take the thread pointer for the identity of a thread. It must then
 * point into a copy of what surrounds the real one: the C library's record of the thread, and the
 * thread-local variables of both C libraries. raftsim's own code runs with the real pointer. */
#ifndef THREAD_POINTER_H
#define THREAD_POINTER_H

#include "linux/kernel/kernel.h"

uintptr_t pointer_get(void);

/* Makes pointer_create() return copies, which include these variables of the real thread. */
void pointer_enable(const char *libc_variables, size_t size);
/* Returns a pointer for the new thread on this stack, or 0 if copies are not enabled.
 * REQUIRES: the real pointer is in use. */
uintptr_t pointer_create(uint32_t stack_index);

/* These switch from the real pointer to `pointer`, and back. With 0 they do nothing. */
void pointer_enter(uintptr_t pointer);
void pointer_leave(uintptr_t pointer);

#endif
