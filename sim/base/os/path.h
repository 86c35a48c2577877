/* path.h - queries about paths and the files that they name. */
#ifndef PATH_H
#define PATH_H

#include <stddef.h>

bool path_is_directory(const char *path);
bool path_is_link(const char *path);
/* True if both paths name one existing file. */
bool path_is_same(const char *a, const char *b);
/* Ignores case, because Windows writes some extensions in capitals. */
bool path_has_suffix(const char *path, const char *suffix);

/* Writes the path that leads from the directory to the file. Returns false if either is missing. */
[[nodiscard]] bool path_from(const char *directory, const char *file, char *out, size_t size);

/* Reads the first bytes of a file and returns their number, or 0 on any error. A pipe such as
 * /dev/stdin keeps its bytes. */
size_t path_peek(const char *path, void *bytes, size_t size);

/* Returns a directory that ships with the program, such as "scenarios", from the installation or the
 * checkout that it was built in; nullptr if there is none. The path is valid until the next call. */
char *installed_directory(const char *name);

/* Returns true if the PATH has a program of that name. */
bool command_is_installed(const char *name);

#endif
