/* files.h - the disk I/O of server.c: the three files of raft/storage.h in one directory. Any error
 * ends the process. */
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

static inline _Noreturn void stop(const char *what, const char *cause) {
    fprintf(stderr, "server: %s: %s\n", what, cause);
    exit(1);
}

/* Drops trailing slashes, so that "d/" with the suffix ".new" is "d.new". */
static inline void make_path(char path[PATH_MAX], const char *directory, const char *suffix) {
    int length = (int)strlen(directory);
    while (length > 1 && directory[length - 1] == '/') length--;
    if (length == 0) stop("cannot use the directory", "its name is empty");
    if (snprintf(path, PATH_MAX, "%.*s%s", length, directory, suffix) >= PATH_MAX)
        stop(directory, strerror(ENAMETOOLONG));
}

static inline void sync_directory(const char *path) {
    int directory = open(path, O_RDONLY | O_DIRECTORY);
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

/* The first start writes to DIRECTORY.new, and files_publish() renames that when it is complete.
 * Until then the server may be killed and started with --new again. */
static inline void files_create(int files[RAFT_STORAGE_FILES], const char *directory) {
    char path[PATH_MAX];
    make_path(path, directory, ".new");
    if (mkdir(path, 0700) != 0 && errno != EEXIST) stop(path, strerror(errno));
    files_open(files, path, O_CREAT | O_TRUNC);
}

static inline void files_publish(const char *directory) {
    char path[PATH_MAX];
    make_path(path, directory, ".new");
    sync_directory(path);
    if (rename(path, directory) != 0) stop(directory, strerror(errno));
    make_path(path, directory, "/..");
    sync_directory(path);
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

#endif
