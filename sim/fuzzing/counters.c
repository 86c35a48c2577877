/* counters.c - compares files by inode, because one library may have several paths. */
#include "counters.h"

#include <dlfcn.h>
#include <stddef.h>
#include <sys/stat.h>

enum { LIBRARIES_MAX = 64 };

static const void *registered[LIBRARIES_MAX];
static size_t registered_count;

/* Each object file of a library registers the same address. */
void counters_register(const void *counters) {
    for (size_t i = 0; i < registered_count; i++)
        if (registered[i] == counters) return;
    if (registered_count < LIBRARIES_MAX) registered[registered_count++] = counters;
}

bool counters_are_in(const char *path) {
    struct stat wanted, found;
    if (stat(path, &wanted) != 0) return false;
    for (size_t i = 0; i < registered_count; i++) {
        Dl_info library;
        if (dladdr(registered[i], &library) == 0 || stat(library.dli_fname, &found) != 0) continue;
        if (found.st_dev == wanted.st_dev && found.st_ino == wanted.st_ino) return true;
    }
    return false;
}
