/* crash_stack.h - finds the faulting function on the stack of a crashing process. */
#ifndef CRASH_STACK_H
#define CRASH_STACK_H

#include <stddef.h>

#include "crash_site.h"

/* Sets the site, the position and the frames, if it finds the function. Allocates nothing, because the heap may
 * be corrupt; may fault if the stack is. `context` is the third argument of a signal handler, or
 * nullptr in a function that exit() or a sanitizer has called. */
void crash_stack_locate(const void *context, struct crash *out);

/* Writes the symbol of the function that starts at this address, or its offset in a stripped file.
 * False: it belongs to a run-time library, or to no file. */
[[nodiscard]] bool crash_stack_name(uintptr_t function, char *name, size_t size);

#endif
