/* mounted_files.h - the root of a program is the node's disk. A mount covers one path of it with a real file or
 * directory, or with a given text, all of which are read-only. Linux follows the symbolic links below a mount,
 * so the program sees none. */
#ifndef MOUNTED_FILES_H
#define MOUNTED_FILES_H

#include "threads/libc/libc_descriptors.h"

enum mount_kind {
    MOUNT_REAL,
    MOUNT_TEXT,
    MOUNT_LINK /* Only readlink() tells it from its target. */
};

/* `source` is the real path, the text or the target. A later mount covers an earlier one. */
void mount_add(enum mount_kind, const char *path, const char *source);
/* Returns the descriptor of Linux, or -1 if the description is NULL or not of a mounted file. */
int mounted_file_descriptor(const struct description *);

#endif
