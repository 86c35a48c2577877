/* process_hooks.h - the heap of the process's own code, which the program never sees. */
#ifndef PROCESS_HOOKS_H
#define PROCESS_HOOKS_H

#include "linux/kernel/kernel.h"

/* These return zeroed memory or a copy, or end the process. */
void *process_allocate(size_t size);
char *process_copy_text(const char *text);

#endif
