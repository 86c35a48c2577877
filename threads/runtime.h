/* runtime.h - what the replacements of the C library's functions need of the runtime.
 *
 * Every variable of the runtime belongs to the current process, like those of the code under test:
 * it has the value that the constructors left when the process starts, and is dropped with it. The
 * same holds for malloc(). Only one thread runs at a time, and only the functions that say so let
 * another one run, so the runtime needs no locks. */
#ifndef RUNTIME_H
#define RUNTIME_H

#include <link.h>
#include <raftsim/host.h>
#include <raftsim/threaded.h>

/* Marks a definition that replaces that of the C library. All others are hidden. */
#define REPLACES __attribute__((visibility("default")))
/* Exports `name`, which this file defines, as `alias`, too, whatever type the headers give that. */
#define REPLACES_ALSO(name, alias)                                                                 \
    __asm__(".globl " #alias "\n.type " #alias ", %function\n.set " #alias ", " #name)

/* The files, clocks and log of the current process; NULL while the constructors of the libraries
 * run. Its sync() and sync_directory() block the calling thread, and let others run. */
extern struct host *runtime_host;
/* If false, runtime_host->log() drops its lines. */
extern bool runtime_is_tracing;

/* Ends the process with the finding "unsupported call: NAME". `advice` may be NULL. In a constructor,
 * this and threaded_panic() end raftsim with an error that says why the library cannot be loaded. */
_Noreturn void runtime_unsupported(const char *name, const char *advice);

/* Makes later findings name a limit of the runtime at which a call fails. Returns the negated errno. */
int runtime_fail_at_limit(int error, const char *limit);

/* Calls the real kernel. A result from -4095 to -1 is a negated errno. */
long kernel_call(long number, long a, long b, long c, long d, long e, long f);

/* The libraries of the process, in the order of loading, without the dynamic linker. */
struct runtime_object {
    const char *path;
    uintptr_t base;
    const ElfW(Phdr) * segments;
    size_t segment_count;
    const ElfW(Dyn) * dynamic;
    size_t tls_module; /* 0: it has no thread-local variables. */
    bool is_runtime, is_libc;
};
enum { RUNTIME_OBJECTS_MAX = 64 };
extern struct runtime_object runtime_objects[RUNTIME_OBJECTS_MAX];
extern size_t runtime_object_count;
void runtime_objects_scan(void);                                   /* Fills them in. */
const struct runtime_object *runtime_object_at(uintptr_t address); /* NULL: there is none. */

/* The value of an entry of the dynamic section, or 0; and the same for one that is an address. */
uintptr_t runtime_object_value(const struct runtime_object *, ElfW(Sxword) tag);
const void *runtime_object_table(const struct runtime_object *, ElfW(Sxword) tag);
/* The first segment of this type, or NULL. */
const ElfW(Phdr) * runtime_object_segment(const struct runtime_object *, ElfW(Word) type);

/* The operations of syscall() that concern threads, clocks and random bytes. Returns false for any
 * other number. Otherwise `result` is that of the kernel. May let other threads run. */
bool runtime_system_call(long number, const long arguments[6], long *result);

/* Zeroed pages of the process, for mmap(); NULL if its address space is full. Any part of them may
 * be released. Sizes are rounded up to whole pages. */
void *runtime_pages_take(size_t size);
void runtime_pages_release(void *at, size_t size);

/* Keeps the end of what a thread writes to stderr, which explains an abort() that follows. */
void runtime_note_error_output(const void *bytes, size_t size);

/* The process's stream of random bytes, for getrandom() and /dev/urandom. */
void runtime_random_bytes(void *bytes, size_t size);

#endif
