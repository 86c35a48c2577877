/* temporary.h - the real directory in which confined code (confine.h) may write. It lasts for one command.
 *
 *     raftsim-XXXXXX/
 *         node-XXXXXX/      TMPDIR; each process that runs nodes has its own
 *         outbox/PATH       the file that a tool means to write at the absolute PATH (tool_files.h)
 *
 * A child of raftsim waits for the command's end, however that comes. It then copies each file of the outbox to its PATH,
 * and removes the directory. */
#ifndef TEMPORARY_H
#define TEMPORARY_H

#include <limits.h>

/* Creates the directory, allows changes in it, and starts that child. Without a writable place, there is no directory. */
void temporary_begin(void);
/* Gives this process a new TMPDIR. Links to the contents of the former one keep what a library has unpacked while the parent
 * loaded it. REQUIRES: the process is not yet confined. */
void temporary_enter(bool has_links);
/* Returns when the directory has gone. It does nothing in a child, and is safe in a signal handler. */
void temporary_end(void);

/* Writes the place of a path in the outbox, and creates its directory. Returns false if there is none. An empty file there
 * has its PATH removed, unless that has contents. */
[[nodiscard]] bool temporary_outbox_path(const char *path, char out[PATH_MAX]);

/* Like setenv(), but a library in Go sees the value too. */
void temporary_set_variable(const char *name, const char *value);

#endif
