/* kernel.h - what all files of the simulated kernel share.
 *
 * The kernel serves a call under the name that the C library has for it, so open() is the simulated one in all
 * files below sim/linux. Its variables and its heap belong to the current process. Only one thread runs at a
 * time, and only the functions that say so let another one run, so the kernel needs no locks. */
#ifndef KERNEL_H
#define KERNEL_H

#include <assert.h>
#include <raftsim/host.h>
#include <raftsim/threaded.h>
#include <sys/syscall.h>

#include "kernel_hooks.h"

/* Marks a definition that replaces that of the C library. All others are hidden. */
#define REPLACES __attribute__((visibility("default")))
/* Exports `name`, which this file defines, as `alias`, too, whatever type the headers give that. */
#define REPLACES_ALSO(name, alias)                                                                 \
    __asm__(".globl " #alias "\n.type " #alias ", %function\n.set " #alias ", " #name)

/* The files, clocks and log of the current process; nullptr while the constructors of the libraries
 * run. Its sync() and sync_directory() block the calling thread, and let others run. */
extern struct host *kernel_host;
/* If false, kernel_host->log() drops its lines. */
extern bool kernel_is_tracing;

#define KERNEL_FULL_HEAP "heap limit" /* The kind of that finding. */

/* These end the process with a finding. */
[[noreturn]] void kernel_panic(const char *kind, const char *message);
[[noreturn]] void kernel_unsupported(const char *call, const char *advice);
/* Makes later findings name a limit of raftsim at which a call fails. Returns the negated errno. */
int kernel_fail_at_limit(int error, const char *limit);

/* REAL(open, ...) calls the real Linux. A result from -4095 to -1 is a negated errno. */
#define REAL(name, ...) REAL_PADDED(SYS_##name, __VA_ARGS__, 0, 0, 0, 0, 0, 0)
#define REAL_PADDED(number, a, b, c, d, e, f, ...)                                                 \
    real_call(number, (long)(a), (long)(b), (long)(c), (long)(d), (long)(e), (long)(f))
long real_call(long number, long a, long b, long c, long d, long e, long f);
/* Returns zeroed real memory that belongs to no process. `hint` may be 0. */
void *kernel_map_shared(uintptr_t hint, size_t size);

#endif
