/* executable.h - finds the files that are built or installed next to this program. */
#ifndef EXECUTABLE_H
#define EXECUTABLE_H

#include <limits.h>

/* Sets `path` to the directory of the running executable, a slash, and a relative path that is
 * formatted as by printf(). The file need not exist. On failure, returns false and sets os_error. */
[[nodiscard]] __attribute__((format(printf, 2, 3))) bool
executable_relative_path(char path[PATH_MAX], const char *format, ...);

/* Finds a file that a build has below fuzz/, and an installation below libexec/raftsim/. On failure,
 * returns false and sets os_error. */
[[nodiscard]] bool executable_find_part(char path[PATH_MAX], const char *name);

#endif
