/* libc_system_calls.h - system calls by number, which lead to the same replacements as the named
 * functions. They come from syscall() and from libc_inline_calls.h. */
#ifndef LIBC_SYSTEM_CALLS_H
#define LIBC_SYSTEM_CALLS_H

#include <stddef.h>

/* Both architectures are little-endian, so each member reads the low bytes of the register. */
union argument {
    long value;
    int number;
    unsigned bits;
    size_t size;
    void *at;
};

const char *system_call_name(long number); /* NULL: there is no such call. */

/* Behaves like the kernel: it returns an error as a negated number, and leaves errno alone. A call
 * that is not simulated is a finding that names it. */
long system_call_serve(long number, const long arguments[6]);

#endif
