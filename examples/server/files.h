/* files.h - the disk I/O of server.c: the three files of raft/storage.h in one directory. Any error
 * ends the process. raftsim runs this file on its simulated file system (disk=files). */
#ifndef FILES_H
#define FILES_H

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "storage.h"

/* Reports an error and ends the process. The file that includes this one defines it. */
static void stop(const char *what, const char *cause);

/* The caller sets the first four fields, and zeroes the others. */
struct server_files {
    const char *directory;
    const struct raft *raft;
    const struct raft_contents *contents;
    void *buffer; /* Has room for raft_storage_size() bytes at each save. */
    int files[RAFT_STORAGE_FILES];
    struct raft_storage storage;
};

/* Drops trailing slashes, so that "d/" with the suffix ".new" is "d.new". */
static inline void make_path(char path[PATH_MAX], const char *directory, const char *suffix) {
    int length = (int)strlen(directory);
    while (length > 1 && directory[length - 1] == '/') length--;
    if (length == 0) stop("cannot use the directory", "its name is empty");
    if (snprintf(path, PATH_MAX, "%.*s%s", length, directory, suffix) >= PATH_MAX)
        stop(directory, strerror(ENAMETOOLONG));
}

static inline void sync_directory(const char *path) {
    int directory = open(path, O_RDONLY | O_DIRECTORY, 0);
    if (directory < 0 || fsync(directory) != 0) stop(path, strerror(errno));
    close(directory);
}

static inline void files_open(int files[RAFT_STORAGE_FILES], const char *directory, int flags) {
    static const char *names[RAFT_STORAGE_FILES] = {"/marks", "/log.even", "/log.odd"};
    for (int i = 0; i < RAFT_STORAGE_FILES; i++) {
        char path[PATH_MAX];
        make_path(path, directory, names[i]);
        files[i] = open(path, O_RDWR | flags, 0600);
        if (files[i] < 0) stop(path, strerror(errno));
    }
}

/* The caller frees the result. Sectors that the disk cannot read remain zeros: raft_storage_load()
 * notices what is missing. */
static inline uint8_t *files_read(int file, struct raft_data *data) {
    off_t size = lseek(file, 0, SEEK_END);
    uint8_t *bytes = size < 0 ? NULL : calloc(1, (size_t)size + RAFT_SECTOR);
    if (bytes == NULL) stop("cannot read a file", strerror(errno));
    for (off_t at = 0; at < size; at += RAFT_SECTOR)
        if (pread(file, bytes + at, RAFT_SECTOR, at) < 0 && errno != EIO)
            stop("cannot read a file", strerror(errno));
    *data = (struct raft_data){bytes, (uint64_t)size};
    return bytes;
}

/* A short write is no error and sets no errno: the rest is written next. A write or a sync that has
 * failed must not be repeated, because the system may then report success although data is gone.
 * The server exits, and restarts from what the disk holds. */
static inline void files_write(const int files[RAFT_STORAGE_FILES],
                               const struct raft_storage_write *w) {
    int file = files[w->file];
    if (w->is_first && ftruncate(file, 0) != 0) stop("cannot truncate a file", strerror(errno));
    for (uint64_t done = 0; done < w->size;) {
        ssize_t size =
            pwrite(file, (const char *)w->bytes + done, w->size - done, (off_t)(w->offset + done));
        if (size <= 0) stop("cannot write", size < 0 ? strerror(errno) : "no bytes were written");
        done += (uint64_t)size;
    }
    if (fdatasync(file) != 0) stop("cannot sync", strerror(errno));
}

/* Makes everything durable that the node has asked to save. */
static inline void files_save(struct server_files *f) {
    struct raft_storage_write writes[RAFT_STORAGE_WRITES_MAX];
    uint32_t count = raft_storage_save(&f->storage, f->raft, f->contents, f->buffer, writes);
    for (uint32_t i = 0; i < count; i++) files_write(f->files, &writes[i]);
}

/* Makes the name of the directory durable. */
static inline void sync_parent(const char *directory) {
    char path[PATH_MAX];
    make_path(path, directory, "/..");
    sync_directory(path);
}

/* The first start writes to DIRECTORY.new, and renames that when it is complete. Until then the
 * server may be killed and started with --new again. */
static inline void files_create(struct server_files *f) {
    char path[PATH_MAX];
    make_path(path, f->directory, ".new");
    if (mkdir(path, 0700) != 0 && errno != EEXIST) stop(path, strerror(errno));
    files_open(f->files, path, O_CREAT | O_TRUNC);
    files_save(f);
    sync_directory(path);
    if (rename(path, f->directory) != 0) stop(f->directory, strerror(errno));
    sync_parent(f->directory);
}

/* Begins any later start. `out` points into `bytes`, which the caller frees. */
static inline enum raft_storage_state files_load(struct server_files *f, struct raft_stored *out,
                                                 uint8_t *bytes[RAFT_STORAGE_FILES]) {
    struct raft_data data[RAFT_STORAGE_FILES];
    files_open(f->files, f->directory, 0);
    for (int i = 0; i < RAFT_STORAGE_FILES; i++) bytes[i] = files_read(f->files[i], &data[i]);
    return raft_storage_load(&f->storage, data, out);
}

/* Completes that start, after raft_init(). Nothing that it has read need be durable, not even the
 * directory: the first start may have been killed just after its rename. */
static inline void files_resume(struct server_files *f) {
    sync_parent(f->directory);
    files_save(f);
}

#endif
