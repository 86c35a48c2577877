/* gcov.c - saves the line coverage counters of users' libraries from a child process. */
#include "gcov.h"

#include <dlfcn.h>
#include <stddef.h>
#include <string.h>
#include <unistd.h>

/* Every node of a scenario may have its own library, and so may the state machine. */
constexpr int LIBRARIES_MAX = 128;

typedef void gcov_function(void);
static struct library {
    gcov_function *dump, *reset; /* Without `reset`, a dump replaces the earlier ones. */
    pid_t owner;                 /* The only process that may call them; 0: any. */
} libraries[LIBRARIES_MAX];
static size_t library_count;

static gcov_function *find_function(void *library, const char *name) {
    void *symbol = dlsym(library, name);
    gcov_function *function; /* ISO C has no cast from an object pointer to a function pointer. */
    memcpy((void *)&function, (const void *)&symbol, sizeof function);
    return function;
}

void gcov_register(void *library, bool has_runtime) {
    struct library found = {.reset = find_function(library, "__gcov_reset"),
                            .owner = has_runtime ? getpid() : 0};
    found.dump = find_function(library, found.reset ? "__gcov_dump" : "raftsim_write_counters");
    if (found.dump == nullptr) return;
    for (size_t i = 0; i < library_count; i++)
        if (libraries[i].dump == found.dump) return;
    if (library_count < LIBRARIES_MAX) libraries[library_count++] = found;
}

void gcov_flush(void) {
    for (size_t i = 0; i < library_count; i++) {
        if (libraries[i].owner != 0 && libraries[i].owner != getpid()) continue;
        libraries[i].dump();
        /* A dump of gcov adds to the files, so nothing may be dumped twice. */
        if (libraries[i].reset != nullptr) libraries[i].reset();
    }
}
