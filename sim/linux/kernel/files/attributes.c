/* attributes.c - chmod(), utimes() and their relatives. Files have no owners, and no mode forbids anything. */
#include "attributes.h"

#include "descriptors.h"
#include "linux/kernel/call_result.h"

#include <fcntl.h>
#include <sys/time.h>
#include <unistd.h>
#include <utime.h>

constexpr int BILLION = 1000 * 1000 * 1000;

static mode_t creation_mask = 022;

static struct file_attributes change(uint64_t id, struct file_attributes wanted) {
    if (kernel_hooks.change_attributes == nullptr || id == PATH_IMPLIED_ID)
        return (struct file_attributes){0};
    return kernel_hooks.change_attributes(id, wanted);
}

void attributes_add(struct stat *status) {
    const struct file_attributes found = change(status->st_ino, (struct file_attributes){0});
    if (found.mode != 0) status->st_mode = found.mode;
    status->st_mtim = (struct timespec){found.modified_ns / BILLION, found.modified_ns % BILLION};
    status->st_atim = status->st_ctim = status->st_mtim;
}

void attributes_create(const struct path *path, mode_t mode) {
    struct host_stat status;
    mode &= ~creation_mask;
    if (kernel_hooks.change_attributes == nullptr || mode == (S_IFREG | 0644) ||
        mode == (S_IFDIR | 0755))
        return;
    if (path_stat(path, &status) == 0) change(status.id, (struct file_attributes){.mode = mode});
}

REPLACES mode_t umask(mode_t mask) {
    const mode_t previous = creation_mask;
    creation_mask = mask & 0777;
    return previous;
}

/* A file that is not on the disk has no device. An empty `name` means the descriptor. */
static int change_at(int directory, const char *name, int flags, struct file_attributes wanted) {
    struct stat status;
    if (fstatat(directory, name, &status, flags) < 0) return -1;
    if (wanted.mode != 0) wanted.mode = (status.st_mode & S_IFMT) | (wanted.mode & ALLPERMS);
    if (status.st_dev != 0) change(status.st_ino, wanted);
    return 0;
}

/* ---- modes ---- */

REPLACES int fchmodat(int directory, const char *name, mode_t mode, int flags) {
    (void)flags;
    return change_at(directory, name, 0, (struct file_attributes){.mode = S_IFMT | mode});
}

REPLACES int chmod(const char *name, mode_t mode) { return fchmodat(AT_FDCWD, name, mode, 0); }

REPLACES int fchmod(int descriptor, mode_t mode) {
    if (descriptor < 0) return int_result(-EBADF);
    return change_at(descriptor, "", AT_EMPTY_PATH,
                     (struct file_attributes){.mode = S_IFMT | mode});
}

/* ---- owners ---- */

REPLACES int fchownat(int directory, const char *name, uid_t user, gid_t group, int flags) {
    (void)user, (void)group, (void)flags;
    return faccessat(directory, name, F_OK, 0);
}

REPLACES int chown(const char *name, uid_t user, gid_t group) {
    return fchownat(AT_FDCWD, name, user, group, 0);
}
REPLACES_ALSO(chown, lchown);

REPLACES int fchown(int descriptor, uid_t user, gid_t group) {
    (void)user, (void)group;
    return int_result(description_of(descriptor) != nullptr ? 0 : -EBADF);
}

/* ---- times; only that of the last modification is kept ---- */

static struct file_attributes at_time(const struct timespec *time) {
    if (time == nullptr || time->tv_nsec == UTIME_NOW)
        return (struct file_attributes){
            .has_time = true,
            .modified_ns = kernel_host != nullptr ? (int64_t)kernel_host->wall_us * 1000 : 0};
    return (struct file_attributes){
        .has_time = time->tv_nsec != UTIME_OMIT,
        .modified_ns = (int64_t)((uint64_t)time->tv_sec * BILLION + (uint64_t)time->tv_nsec)};
}

static struct file_attributes at_rough_time(const struct timeval times[2]) {
    return at_time(times != nullptr ? &(struct timespec){times[1].tv_sec, times[1].tv_usec * 1000}
                                    : nullptr);
}

REPLACES int utimensat(int directory, const char *name, const struct timespec times[2], int flags) {
    (void)flags;
    return change_at(directory, name, 0, at_time(times != nullptr ? &times[1] : nullptr));
}

REPLACES int futimens(int descriptor, const struct timespec times[2]) {
    if (descriptor < 0) return int_result(-EBADF);
    return change_at(descriptor, "", AT_EMPTY_PATH,
                     at_time(times != nullptr ? &times[1] : nullptr));
}

REPLACES int utimes(const char *name, const struct timeval times[2]) {
    return change_at(AT_FDCWD, name, 0, at_rough_time(times));
}

REPLACES int futimes(int descriptor, const struct timeval times[2]) {
    if (descriptor < 0) return int_result(-EBADF);
    return change_at(descriptor, "", AT_EMPTY_PATH, at_rough_time(times));
}

REPLACES int utime(const char *name, const struct utimbuf *times) {
    return change_at(AT_FDCWD, name, 0,
                     at_time(times != nullptr ? &(struct timespec){times->modtime, 0} : nullptr));
}
