/* file_disk.c - POSIX calls on the simulated file system, and their interruption. */
#include "file_disk.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "node/files/files.h"
#include "raftsim/host.h"

static_assert((int)FILE_DISK_SECTOR == (int)FILES_SECTOR, "the sectors are the same");

/* The storage code opens one directory at a time. */
constexpr int DIRECTORY = FILES_OPEN_MAX + 1;

/* ---- calls ---- */

static void call_fail(void *disk, const char *what, const char *cause) {
    struct file_disk *d = disk;
    if (!d->is_dead) snprintf(d->problem, sizeof d->problem, "%s: %s", what, cause);
    d->is_dead = true;
}

static int64_t set_errno(int64_t result) {
    if (result < 0) errno = (int)-result;
    return result < 0 ? -1 : result;
}

static void interrupt(struct file_disk *d) { d->is_dead = d->is_torn = d->has_abandoned = true; }

static void count_write(struct file_disk *d) {
    if (d->current.write > 0 && --d->current.write == 0) interrupt(d);
}

static int call_open(void *disk, const char *path, int flags) {
    struct file_disk *d = disk;
    if (d->is_dead) return DIRECTORY;
    if (flags & O_DIRECTORY) {
        struct files_sync sync;
        int found = files_sync_directory(d->files, path, &sync);
        snprintf(d->directory, sizeof d->directory, "%s", path);
        return (int)set_errno(found < 0 ? found : DIRECTORY);
    }
    uint32_t how = (flags & O_CREAT ? HOST_CREATE : 0) | (flags & O_TRUNC ? HOST_TRUNCATE : 0);
    return (int)set_errno(files_open(d->files, path, how));
}

static int call_close(void *disk, int file) {
    struct file_disk *d = disk;
    return file == DIRECTORY ? 0 : (int)set_errno(files_close(d->files, file));
}

static int call_mkdir(void *disk, const char *path) {
    struct file_disk *d = disk;
    return d->is_dead ? 0 : (int)set_errno(files_mkdir(d->files, path));
}

static int call_rename(void *disk, const char *from, const char *to) {
    struct file_disk *d = disk;
    if (d->is_dead) return 0;
    int result = files_rename(d->files, from, to);
    if (result == 0) count_write(d);
    return (int)set_errno(result);
}

static off_t call_size(void *disk, int file) {
    struct file_disk *d = disk;
    return d->is_dead ? 0 : (off_t)set_errno(files_size(d->files, file));
}

static ssize_t call_pread(void *disk, int file, void *bytes, size_t size, off_t offset) {
    struct file_disk *d = disk;
    return (ssize_t)set_errno(files_pread(d->files, file, bytes, size, (uint64_t)offset));
}

static ssize_t call_pwrite(void *disk, int file, const void *bytes, size_t size, off_t offset) {
    struct file_disk *d = disk;
    if (d->is_dead) return (ssize_t)size;
    int64_t result = files_pwrite(d->files, file, bytes, size, (uint64_t)offset);
    if (result < 0) return (ssize_t)set_errno(result);
    for (uint32_t sector = 1; d->current.torn != 0 && sector <= size / FILES_SECTOR; sector++) {
        struct files_tear tear = {.nth = files_unsynced(d->files, UINT64_MAX), .sector = sector};
        if ((d->current.torn & 1) && files_tear(d->files, tear)) interrupt(d);
        d->current.torn >>= 1;
    }
    count_write(d);
    return (ssize_t)result;
}

static int call_truncate(void *disk, int file, off_t size) {
    struct file_disk *d = disk;
    if (d->is_dead || d->is_bare) return 0;
    return (int)set_errno(files_truncate(d->files, file, (uint64_t)size));
}

static int call_sync(void *disk, int file) {
    struct file_disk *d = disk;
    if (d->is_dead) return 0;
    struct files_sync sync;
    int found = file == DIRECTORY ? files_sync_directory(d->files, d->directory, &sync)
                                  : files_sync_file(d->files, file, &sync);
    if (found > 0) files_complete(d->files, &sync);
    return found < 0 ? (int)set_errno(found) : 0;
}

static const struct file_disk_calls calls = {.fail = call_fail,
                                             .open = call_open,
                                             .close = call_close,
                                             .mkdir = call_mkdir,
                                             .rename = call_rename,
                                             .size = call_size,
                                             .read = call_pread,
                                             .write = call_pwrite,
                                             .truncate = call_truncate,
                                             .sync = call_sync};

/* ---- the disk ---- */

void file_disk_clear(struct file_disk *d, bool is_bare) {
    struct files *files = d->files != nullptr ? d->files : files_new();
    files_clear(files);
    *d = (struct file_disk){.files = files, .calls = &calls, .is_bare = is_bare, .log = 1};
}

void file_disk_free(struct file_disk *d) { files_free(d->files); }

void file_disk_crash(struct file_disk *d) {
    bool has_tears = files_has_tears(d->files);
    d->bad_marks += has_tears && d->is_torn;
    files_crash(d->files, files_last(d->files), d->current.is_kill || has_tears ? UINT32_MAX : 0);
    d->current = (struct interruption){0};
    d->is_dead = false;
}
