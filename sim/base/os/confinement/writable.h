/* writable.h - the real files that confined code (confine.h) may change: a temporary directory, and the files that
 * runtimes and tools keep for themselves. */
#ifndef WRITABLE_H
#define WRITABLE_H

#include <stdbool.h>

/* Creates the temporary directory, names it in TMPDIR, and reads the variables that tell tools where to write. */
void writable_begin(void);
/* Returns the directory, or "" if there is none. */
const char *writable_temporary(void);
/* Removes the directory with its contents, if this process has created it. */
void writable_remove_temporary(void);

/* Adds the files whose paths start with `prefix` and then `suffix`. REQUIRES: the caller is not yet confined. */
void writable_add(const char *prefix, const char *suffix);

/* The greater the value, the freer is the code under test. */
enum writable { WRITABLE_NOT, WRITABLE_BY_TOOL, WRITABLE_TEMPORARY };

/* A new directory may also be one that leads to a tool's files. REQUIRES: the path is one of writable_resolve(). */
enum writable writable_classify(const char *path, bool is_new_directory);

/* Writes the absolute path without links, of which only a part needs to exist. A link in the last component stays unless
 * `follows` is set. `out` has PATH_MAX bytes. Returns false if the path is too long. */
bool writable_resolve(const char *path, bool follows, char *out);

#endif
