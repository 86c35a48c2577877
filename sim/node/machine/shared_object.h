/* shared_object.h - a shared library that exports an implementation of one of the simulator's
 * interfaces. */
#ifndef SHARED_OBJECT_H
#define SHARED_OBJECT_H

#include <stddef.h>
#include <stdint.h>

#include "base/common/usage.h"

enum {
    SHARED_PATH_SIZE = 1024, /* A line of a scenario must hold three paths. */
    SHARED_COPIES = 3        /* The program, its child, and a dry run (crash_trap.h). */
};

struct shared_object {
    uint64_t hash;          /* Of the file's bytes. */
    const void *symbol;     /* What it exports, */
    const char *name;       /* under this name. */
    size_t symbol_size;     /* In bytes; 0: it is not known. */
    bool is_threaded;       /* It uses raftsim/threaded.h, and `symbol` is the runtime's wrapper. */
    bool is_go;             /* It has a runtime that handles SIGSEGV. */
    usage_measure *measure; /* nullptr unless it is threaded. */
    /* A library with a runtime of its own, as one in Go has it, starts threads when it is loaded. A
     * process that is forked has none of them, and the runtime would wait for them for ever: the
     * process loads the library again. As the same file would not be loaded twice, these files in
     * memory are copies. */
    uint32_t copy_count;
    int copies[SHARED_COPIES];
};

struct shared_error {
    char text[400]; /* The fault of the library, without its path. */
};

#define SERVER_SUFFIX ".server" /* That of the description of an executable. */

/* True if the name is that of a file: it has a '/', or ends in ".so" or SERVER_SUFFIX. */
bool shared_is_meant(const char *name);
/* True if the name is that of a file, and the file exists. */
bool shared_exists(const char *name);
/* Returns an ending for the error about an unknown name if a file has that name, and otherwise "". */
const char *shared_name_advice(const char *name);
/* Loads the library, confined (confine.h). This build stays until the process ends: also one that lacks the symbol, since its
 * code may have left something behind. If it lacks `symbol`, it may export `alternative`, unless that
 * is nullptr; a threaded library must export that one. Both are borrowed for ever. */
[[nodiscard]] bool shared_open(const char *path, const char *symbol, const char *alternative,
                               struct shared_object *out, struct shared_error *error);
/* For a process that was forked: true if the library was loaded again, and `symbol` is another one. */
bool shared_renew(struct shared_object *object);
/* True if a library with a runtime is loaded, and has installed its own handler of SIGSEGV. */
bool shared_runtime_handles_faults(void);
/* Notes the text. Returns false. */
__attribute__((format(printf, 2, 3))) bool shared_fail(struct shared_error *error,
                                                       const char *format, ...);

#endif
