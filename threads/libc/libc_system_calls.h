/* libc_system_calls.h - syscall(), which leads to the same replacements as the named functions. */
#ifndef LIBC_SYSTEM_CALLS_H
#define LIBC_SYSTEM_CALLS_H

#include <stddef.h>

/* Writes the name of a system call, or "system call N" if it is a rare one. */
void system_call_name(long number, char *out, size_t size);

#endif
