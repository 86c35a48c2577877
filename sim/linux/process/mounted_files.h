/* mounted_files.h - the root of a program is the node's disk. A mount covers one path of it with a real file or
 * directory, or with a given text, all of which are read-only. Linux follows the symbolic links below a mount,
 * so the program sees none. */
#ifndef MOUNTED_FILES_H
#define MOUNTED_FILES_H

#include "linux/kernel/files/descriptors.h"

#include <sys/stat.h>
#include <sys/vfs.h>

enum mount_kind {
    MOUNT_REAL,
    MOUNT_TEXT,
    MOUNT_MEMORY, /* A file of memfd_create(). It has no path, and is the only writable kind. */
    MOUNT_DESCRIPTORS, /* A directory that lists the open ones. */
    MOUNT_LINK         /* Only readlink() and lstat() tell it from its target. */
};

/* `source` is the real path, the text or the target. A later mount covers an earlier one. */
void mount_add(enum mount_kind, const char *path, const char *source);
/* Adds a MOUNT_TEXT that may contain zeros. It keeps the bytes. */
void mount_add_bytes(const char *path, const char *bytes, size_t size);
void mounted_set_real_home(const char *path); /* The path appears only in reports. */
/* Returns the descriptor of Linux, or -1 if the description is nullptr or not of a mounted file. */
int mounted_file_descriptor(const struct description *);
bool mounted_has_listed(void); /* True once the program has read a real directory. */
bool mounted_covers(int directory, const char *name);
/* True for /tmp and its like, and for the directories above a mount. `path` lacks the first slash. */
bool mounted_implies_directory(const char *path);
/* Makes such a directory, which is new on the disk, a file system in memory if it is one on Linux. */
void mounted_note_directory(const char *path);

long mounted_create_memory(unsigned flags);

/* These system calls pass to the kernel unless a mount covers their file. Any other call goes to the disk, and
 * finds no mounted file there. */
long mounted_open(int directory, const char *name, int flags, mode_t mode);
long mounted_stat(int directory, const char *name, struct stat *out, int flags);
long mounted_access(int directory, const char *name, int mode);
long mounted_statfs(const char *name, struct statfs *out);
long mounted_read_link(int directory, const char *name, char *out, size_t size);
long mounted_chdir(const char *name);
long mounted_read(int descriptor, void *bytes, size_t size, long offset);
long mounted_write(int descriptor, const void *bytes, size_t size, long offset);
long mounted_truncate(int descriptor, long size);
long mounted_allocate(int descriptor, int mode, long offset, long size);
long mounted_sync(int descriptor);
long mounted_seek(int descriptor, long offset, int whence);
long mounted_fstat(int descriptor, struct stat *out);
void mounted_provide_listing(int descriptor); /* It precedes getdents64(). */

#endif
