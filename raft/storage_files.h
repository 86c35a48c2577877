/* storage_files.h - keeps the three files of storage.h in one directory. It is not part of the
 * library, which does no I/O. examples/server runs it on POSIX, and raftsim on a simulated file
 * system (disk=files). */
#ifndef RAFT_STORAGE_FILES_H
#define RAFT_STORAGE_FILES_H

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/types.h>

#include "storage.h"

/* The file system. As in POSIX, a call that fails returns -1 and sets errno. */
struct storage_calls {
    /* Reports an error, after which the server must not continue. */
    void (*fail)(void *context, const char *what, const char *cause);
    int (*open)(void *context, const char *path, int flags);
    int (*close)(void *context, int file);
    int (*mkdir)(void *context, const char *path);
    int (*rename)(void *context, const char *from, const char *to);
    off_t (*size)(void *context, int file);
    ssize_t (*read)(void *context, int file, void *bytes, size_t size, off_t offset);
    ssize_t (*write)(void *context, int file, const void *bytes, size_t size, off_t offset);
    int (*truncate)(void *context, int file, off_t size);
    int (*sync)(void *context, int file);      /* fsync() */
    int (*sync_data)(void *context, int file); /* fdatasync() */
};

/* The caller sets the fields up to `buffer`, and zeroes the others. */
struct storage_files {
    const struct storage_calls *calls;
    void *context;
    const char *directory;
    const struct raft *raft;
    const struct raft_contents *contents;
    void *buffer; /* Has room for raft_storage_size() bytes at each save. */
    int files[RAFT_STORAGE_FILES];
    struct raft_storage storage;
};

/* ---- single files ---- */

static inline void storage_fail(const struct storage_files *f, const char *what) {
    f->calls->fail(f->context, what, strerror(errno));
}

/* Drops trailing slashes, so that "d/" with the suffix ".new" is "d.new". */
static inline void storage_path(const struct storage_files *f, char path[PATH_MAX],
                                const char *directory, const char *suffix) {
    int length = (int)strlen(directory);
    while (length > 1 && directory[length - 1] == '/') length--;
    if (length == 0) f->calls->fail(f->context, "cannot use the directory", "its name is empty");
    if (snprintf(path, PATH_MAX, "%.*s%s", length, directory, suffix) >= PATH_MAX)
        f->calls->fail(f->context, directory, strerror(ENAMETOOLONG));
}

static inline void storage_sync_directory(const struct storage_files *f, const char *path) {
    int directory = f->calls->open(f->context, path, O_RDONLY | O_DIRECTORY);
    if (directory < 0 || f->calls->sync(f->context, directory) != 0) storage_fail(f, path);
    f->calls->close(f->context, directory);
}

/* Makes the name of the directory durable. */
static inline void storage_sync_parent(const struct storage_files *f) {
    char path[PATH_MAX];
    storage_path(f, path, f->directory, "/..");
    storage_sync_directory(f, path);
}

static inline void storage_open(struct storage_files *f, const char *directory, int flags) {
    static const char *names[RAFT_STORAGE_FILES] = {"/marks", "/log.even", "/log.odd"};
    for (int i = 0; i < RAFT_STORAGE_FILES; i++) {
        char path[PATH_MAX];
        storage_path(f, path, directory, names[i]);
        f->files[i] = f->calls->open(f->context, path, O_RDWR | flags);
        if (f->files[i] < 0) storage_fail(f, path);
    }
}

/* The caller frees the result. Sectors that the disk cannot read remain zeros: raft_storage_load()
 * notices what is missing. */
static inline uint8_t *storage_read(const struct storage_files *f, int file,
                                    struct raft_data *data) {
    off_t size = f->calls->size(f->context, file);
    uint8_t *bytes = size < 0 ? NULL : calloc(1, (size_t)size + RAFT_SECTOR);
    if (bytes == NULL) storage_fail(f, "cannot read a file");
    for (off_t at = 0; at < size; at += RAFT_SECTOR)
        if (f->calls->read(f->context, file, bytes + at, RAFT_SECTOR, at) < 0 && errno != EIO)
            storage_fail(f, "cannot read a file");
    *data = (struct raft_data){bytes, (uint64_t)size};
    return bytes;
}

/* A short write is no error and sets no errno: the rest is written next. A write or a sync that has
 * failed must not be repeated, because the system may then report success although data is gone.
 * The server exits, and restarts from what the disk holds. */
static inline void storage_write(const struct storage_files *f,
                                 const struct raft_storage_write *w) {
    int file = f->files[w->file];
    if (w->is_first && f->calls->truncate(f->context, file, 0) != 0)
        storage_fail(f, "cannot truncate a file");
    for (uint64_t done = 0; done < w->size;) {
        ssize_t size = f->calls->write(f->context, file, (const char *)w->bytes + done,
                                       (size_t)(w->size - done), (off_t)(w->offset + done));
        if (size < 0) storage_fail(f, "cannot write");
        if (size == 0) f->calls->fail(f->context, "cannot write", "no bytes were written");
        done += (uint64_t)size;
    }
    if (f->calls->sync_data(f->context, file) != 0) storage_fail(f, "cannot sync");
}

/* ---- the interface ---- */

/* Makes everything durable that the node has asked to save. */
static inline void storage_files_save(struct storage_files *f) {
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    uint32_t count = raft_storage_save(&f->storage, f->raft, f->contents, f->buffer, writes);
    for (uint32_t i = 0; i < count; i++) storage_write(f, &writes[i]);
}

/* The first start writes to DIRECTORY.new, and renames that when it is complete. Until then the
 * server may be killed and repeat its first start. */
static inline void storage_files_create(struct storage_files *f) {
    char path[PATH_MAX];
    storage_path(f, path, f->directory, ".new");
    if (f->calls->mkdir(f->context, path) != 0 && errno != EEXIST) storage_fail(f, path);
    storage_open(f, path, O_CREAT | O_TRUNC);
    storage_files_save(f);
    storage_sync_directory(f, path);
    if (f->calls->rename(f->context, path, f->directory) != 0) storage_fail(f, f->directory);
    storage_sync_parent(f);
}

/* Begins any later start. `out` points into `bytes`, which the caller frees. */
static inline enum raft_storage_state storage_files_load(struct storage_files *f,
                                                         struct raft_stored *out,
                                                         uint8_t *bytes[RAFT_STORAGE_FILES]) {
    struct raft_data data[RAFT_STORAGE_FILES];
    storage_open(f, f->directory, 0);
    for (int i = 0; i < RAFT_STORAGE_FILES; i++) bytes[i] = storage_read(f, f->files[i], &data[i]);
    return raft_storage_load(&f->storage, data, out);
}

/* Completes that start, after raft_init(). Nothing that it has read need be durable, not even the
 * directory: the first start may have been killed just after its rename. */
static inline void storage_files_resume(struct storage_files *f) {
    storage_sync_parent(f);
    storage_files_save(f);
}

#endif
