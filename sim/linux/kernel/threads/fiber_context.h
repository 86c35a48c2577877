/* fiber_context.h - switches between stacks. swapcontext() would make a system call each time. */
#ifndef FIBER_CONTEXT_H
#define FIBER_CONTEXT_H

#include <stdint.h>

/* A context is the stack pointer of a suspended call of fiber_switch(). */

/* Returns a context that calls `function`, which must not return. `top` is aligned to 16 bytes. */
void *fiber_make(void *top, void (*function)(void));
void fiber_switch(void **suspended, void *resumed);

/* These take the third argument of a signal handler. */
uintptr_t fiber_interrupted_stack(const void *signal_context);
/* If a call has jumped to `fault_address`, where there is no code and thus no unwind table, makes
 * the context show its caller. */
void fiber_undo_wild_call(void *signal_context, uintptr_t fault_address);

#endif
