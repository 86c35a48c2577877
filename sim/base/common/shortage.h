/* shortage.h - ends a process in which raftsim itself has run out of memory.
 *
 * A run must depend only on its choices. Passing the failure on to a node, or dropping the data, would
 * change the run, and a crash would count as the node's. Either would be a false finding. */
#ifndef SHORTAGE_H
#define SHORTAGE_H

#include <stddef.h>

/* Prints "raftsim: cannot PURPOSE: out of memory", and exits with the code of an internal error. */
[[noreturn]] void shortage_exit(const char *purpose);

/* Like realloc(), but it calls shortage_exit() instead of returning nullptr. REQUIRES: size > 0. */
void *shortage_realloc(void *memory, size_t size, const char *purpose);

/* Makes shortage_exit() call this function instead, which must not return. */
void shortage_set_handler(void (*handler)(const char *purpose));

#endif
