/* files.h - the POSIX calls with which raft/storage_files.h keeps the server's state on a real disk. */
#ifndef FILES_H
#define FILES_H

#include <sys/stat.h>
#include <unistd.h>

#include "storage_files.h"

/* Reports an error and ends the process. The file that includes this one defines it. */
static void stop(const char *what, const char *cause);

static void posix_fail(void *context, const char *what, const char *cause) {
    (void)context;
    stop(what, cause);
}

static int posix_open(void *context, const char *path, int flags) {
    (void)context;
    return open(path, flags, 0600);
}

static int posix_close(void *context, int file) {
    (void)context;
    return close(file);
}

static int posix_mkdir(void *context, const char *path) {
    (void)context;
    return mkdir(path, 0700);
}

static int posix_rename(void *context, const char *from, const char *to) {
    (void)context;
    return rename(from, to);
}

static off_t posix_size(void *context, int file) {
    (void)context;
    return lseek(file, 0, SEEK_END);
}

static ssize_t posix_pread(void *context, int file, void *bytes, size_t size, off_t offset) {
    (void)context;
    return pread(file, bytes, size, offset);
}

static ssize_t posix_pwrite(void *context, int file, const void *bytes, size_t size, off_t offset) {
    (void)context;
    return pwrite(file, bytes, size, offset);
}

static int posix_truncate(void *context, int file, off_t size) {
    (void)context;
    return ftruncate(file, size);
}

static int posix_sync(void *context, int file) {
    (void)context;
    return fsync(file);
}

static int posix_sync_data(void *context, int file) {
    (void)context;
    return fdatasync(file);
}

static const struct storage_calls posix_calls = {
    .fail = posix_fail,
    .open = posix_open,
    .close = posix_close,
    .mkdir = posix_mkdir,
    .rename = posix_rename,
    .size = posix_size,
    .read = posix_pread,
    .write = posix_pwrite,
    .truncate = posix_truncate,
    .sync = posix_sync,
    .sync_data = posix_sync_data,
};

#endif
