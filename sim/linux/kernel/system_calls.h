/* system_calls.h - serves a system call by its number, with its row of linux/system_call_table.h. */
#ifndef SYSTEM_CALLS_H
#define SYSTEM_CALLS_H

#include <errno.h>
#include <string.h>

#include "kernel.h"

/* Older headers lack these. Their numbers are the same on all processors. */
#ifndef SYS_epoll_pwait2
#undef SYS_io_uring_setup
#undef SYS_openat2
#undef SYS_faccessat2
constexpr int SYS_io_uring_setup = 425;
constexpr int SYS_openat2 = 437;
constexpr int SYS_faccessat2 = 439;
constexpr int SYS_epoll_pwait2 = 441;
#endif

/* Both architectures are little-endian, so each member reads the low bytes of the register. */
union argument {
    long value;
    int number;
    unsigned bits;
    size_t size;
    void *at;
};

/* The arguments of a row, as an int, an unsigned, a long, a size or a pointer. */
#define N(i) a[i].number
#define U(i) a[i].bits
#define L(i) a[i].value
#define S(i) a[i].size
#define P(i) a[i].at

/* The handlers of a row. Each gives a result as Linux does, where an error is a negated errno. */
#define SERVED(result) (result)
#define LIBC(result) from_libc(result) /* It is served by a function that sets errno. */
#define HARMLESS(result) (result)      /* It has no effect, and a fixed answer is true enough. */
#define REFUSED(error) (-(error))      /* It is not simulated, and callers know another way. */
#define UNSUPPORTED system_call_refuse(number) /* It is not simulated, and ends the run. */

static inline long from_libc(long result) { return result == -1 ? -errno : result; }

static inline long zeros(void *out, size_t size) {
    if (out != nullptr) memset(out, 0, size);
    return 0;
}

long system_call_serve(long number, const union argument a[6]);
long system_call_refuse(long number);      /* It does not return. */
const char *system_call_name(long number); /* nullptr: there is no such call. */

#endif
