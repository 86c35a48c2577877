/* dependencies.h - the shared libraries that a loaded library needs. */
#ifndef DEPENDENCIES_H
#define DEPENDENCIES_H

#include <stddef.h>

/* True if both paths are loaded libraries that need a library of the same name, which their search paths
 * find in different files. `name` then gets it. The dynamic linker has given both the same file. */
bool dependencies_conflict(const char *a, const char *b, char *name, size_t size);

#endif
