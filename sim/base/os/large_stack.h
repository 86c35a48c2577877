/* large_stack.h - gives the program the stack that Linux has by default, also under a lower `ulimit -s`. */
#ifndef LARGE_STACK_H
#define LARGE_STACK_H

/* Calls the function with a stack of at least 8 MiB, of which at least half is available even when the address space is used up.
 * Returns false, with os_error set, if that is impossible. */
[[nodiscard]] bool large_stack_call(void (*function)(void *context), void *context);

#endif
