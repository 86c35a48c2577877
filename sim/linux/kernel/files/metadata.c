/* metadata.c - stat() and its relatives. */
#include "attributes.h"
#include "descriptors.h"
#include "devices.h"
#include "linux/kernel/call_result.h"
#include "linux/kernel/events/readiness.h"
#include "linux/kernel/identity.h"

#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

enum { BLOCK = 4096, DISK_BLOCKS = 1 << 24 /* 64 GiB */, NAMES_MAX = 1024 };

/* ---- files ---- */

static uint64_t count_blocks(const struct host_stat *status) {
    if (kernel_blocks() == nullptr) return (status->size + BLOCK - 1) / BLOCK;
    return kernel_blocks()->count_blocks(status->id);
}

static struct stat from_host(const struct host_stat *status) {
    struct stat out = {.st_dev = makedev(8, 0),
                       .st_ino = status->id,
                       .st_mode = status->is_directory ? S_IFDIR | 0755 : S_IFREG | 0644,
                       .st_nlink = status->links,
                       .st_uid = IDENTITY_USER,
                       .st_gid = IDENTITY_USER,
                       .st_size = (off_t)status->size,
                       .st_blksize = BLOCK,
                       .st_blocks = (blkcnt_t)(count_blocks(status) * (BLOCK / 512))};
    attributes_add(&out);
    return out;
}

static struct stat of_device(enum description_kind kind) {
    return (struct stat){
        .st_ino = (ino_t)kind, .st_mode = S_IFCHR | 0666, .st_nlink = 1, .st_blksize = BLOCK};
}

static int stat_descriptor(int descriptor, struct stat *out) {
    const struct description *d = description_of(descriptor);
    if (d == nullptr) return -EBADF;
    struct host_stat status = {.id = d->id, .is_directory = true};
    int error = 0;
    if (d->kind == DESCRIPTION_DIRECTORY) status.links = d->anchor->is_removed ? 0 : 1;
    if (d->kind == DESCRIPTION_FILE) error = kernel_host->fstat(kernel_host, d->file, &status);
    if (error == 0) *out = d->id != 0 ? from_host(&status) : of_device(d->kind);
    if (d->waitable != nullptr) out->st_mode = d->waitable->mode;
    return error;
}

static int stat_name(int directory, const char *name, struct stat *out) {
    struct path path;
    int error = path_resolve(directory, name, &path);
    if (error < 0) return error;
    enum description_kind device;
    struct host_stat status;
    if (device_find(&path, &device)) {
        *out = of_device(device);
        return 0;
    }
    error = path_stat(&path, &status);
    if (error == 0) *out = from_host(&status);
    return error;
}

/* Rust's std asks whether statx() exists by passing nullptr, although glibc declares `name` nonnull. */
static int stat_at(int directory, const char *volatile name, int flags, struct stat *out) {
    if (flags & ~(AT_SYMLINK_NOFOLLOW | AT_NO_AUTOMOUNT | AT_EMPTY_PATH | AT_STATX_SYNC_TYPE))
        return -EINVAL;
    if (!(flags & AT_EMPTY_PATH) || (name != nullptr && name[0] != '\0'))
        return stat_name(directory, name, out);
    return directory == AT_FDCWD ? stat_name(directory, ".", out) : stat_descriptor(directory, out);
}

REPLACES int fstatat(int directory, const char *name, struct stat *out, int flags) {
    return int_result(stat_at(directory, name, flags, out));
}
REPLACES_ALSO(fstatat, fstatat64);

REPLACES int stat(const char *name, struct stat *out) { return fstatat(AT_FDCWD, name, out, 0); }
REPLACES_ALSO(stat, stat64);
REPLACES_ALSO(stat, lstat);
REPLACES_ALSO(stat, lstat64);

REPLACES int fstat(int descriptor, struct stat *out) {
    return int_result(stat_descriptor(descriptor, out));
}
REPLACES_ALSO(fstat, fstat64);

REPLACES int statx(int directory, const char *name, int flags, unsigned mask, struct statx *out) {
    if ((mask & STATX__RESERVED) || (flags & AT_STATX_SYNC_TYPE) == AT_STATX_SYNC_TYPE)
        return int_result(-EINVAL);
    struct stat status = {0};
    const int error = stat_at(directory, name, flags, &status);
    if (error < 0) return int_result(error);
    *out = (struct statx){
        .stx_mask = STATX_BASIC_STATS,
        .stx_blksize = BLOCK,
        .stx_nlink = (uint32_t)status.st_nlink,
        .stx_uid = status.st_uid,
        .stx_gid = status.st_gid,
        .stx_mode = (uint16_t)status.st_mode,
        .stx_ino = status.st_ino,
        .stx_size = (uint64_t)status.st_size,
        .stx_blocks = (uint64_t)status.st_blocks,
        .stx_mtime = {.tv_sec = status.st_mtime, .tv_nsec = (uint32_t)status.st_mtim.tv_nsec},
        .stx_dev_major = major(status.st_dev)};
    return 0;
}

/* Libraries that were built for glibc before 2.33 call these three. */
REPLACES_UNDECLARED(int, __fxstatat,
                    (int version, int directory, const char *name, struct stat *out, int flags)) {
    (void)version;
    return fstatat(directory, name, out, flags);
}
REPLACES_ALSO(__fxstatat, __fxstatat64);

REPLACES_UNDECLARED(int, __xstat, (int version, const char *name, struct stat *out)) {
    (void)version;
    return stat(name, out);
}
REPLACES_ALSO(__xstat, __xstat64);
REPLACES_ALSO(__xstat, __lxstat);
REPLACES_ALSO(__xstat, __lxstat64);

REPLACES_UNDECLARED(int, __fxstat, (int version, int descriptor, struct stat *out)) {
    (void)version;
    return fstat(descriptor, out);
}
REPLACES_ALSO(__fxstat, __fxstat64);

REPLACES int faccessat(int directory, const char *name, int mode, int flags) {
    if ((mode & ~(R_OK | W_OK | X_OK)) ||
        (flags & ~(AT_EACCESS | AT_SYMLINK_NOFOLLOW | AT_EMPTY_PATH)))
        return int_result(-EINVAL);
    struct stat status;
    const int error = stat_at(directory, name, flags & ~AT_EACCESS, &status);
    return int_result(error == 0 && (mode & X_OK) && !(status.st_mode & S_IXUSR) ? -EACCES : error);
}

REPLACES int access(const char *name, int mode) { return faccessat(AT_FDCWD, name, mode, 0); }
REPLACES_ALSO(access, eaccess);
REPLACES_ALSO(access, euidaccess);

/* No name is a symbolic link. */
REPLACES ssize_t readlinkat(int directory, const char *name, char *out, size_t size) {
    (void)out, (void)size;
    return faccessat(directory, name, F_OK, 0) < 0 ? -1 : long_result(-EINVAL);
}
REPLACES_ALSO(readlinkat, __readlinkat_chk);

REPLACES ssize_t readlink(const char *name, char *out, size_t size) {
    return readlinkat(AT_FDCWD, name, out, size);
}
REPLACES_ALSO(readlink, __readlink_chk);

/* ---- the file system: it claims to be a large ext4, so that no store refuses to start ---- */

static uint64_t count_free_blocks(void) {
    return kernel_blocks() != nullptr ? kernel_blocks()->count_free_blocks() : DISK_BLOCKS;
}

static struct statfs file_system(void) {
    const uint64_t free_blocks = count_free_blocks();
    return (struct statfs){.f_type = EXT4_SUPER_MAGIC,
                           .f_bsize = BLOCK,
                           .f_frsize = BLOCK,
                           .f_blocks = DISK_BLOCKS,
                           .f_bfree = free_blocks,
                           .f_bavail = free_blocks,
                           .f_files = NAMES_MAX,
                           .f_ffree = NAMES_MAX,
                           .f_namelen = PATH_LENGTH_MAX};
}

static struct statvfs posix_file_system(void) {
    const uint64_t free_blocks = count_free_blocks();
    return (struct statvfs){.f_bsize = BLOCK,
                            .f_frsize = BLOCK,
                            .f_blocks = DISK_BLOCKS,
                            .f_bfree = free_blocks,
                            .f_bavail = free_blocks,
                            .f_files = NAMES_MAX,
                            .f_ffree = NAMES_MAX,
                            .f_favail = NAMES_MAX,
                            .f_namemax = PATH_LENGTH_MAX};
}

REPLACES int statfs(const char *name, struct statfs *out) {
    *out = file_system();
    return access(name, F_OK);
}
REPLACES_ALSO(statfs, statfs64);

REPLACES int fstatfs(int descriptor, struct statfs *out) {
    *out = file_system();
    return faccessat(descriptor, "", F_OK, AT_EMPTY_PATH);
}
REPLACES_ALSO(fstatfs, fstatfs64);

REPLACES int statvfs(const char *name, struct statvfs *out) {
    *out = posix_file_system();
    return access(name, F_OK);
}
REPLACES_ALSO(statvfs, statvfs64);

REPLACES int fstatvfs(int descriptor, struct statvfs *out) {
    *out = posix_file_system();
    return faccessat(descriptor, "", F_OK, AT_EMPTY_PATH);
}
REPLACES_ALSO(fstatvfs, fstatvfs64);

/* The other names have no definite limit. */
static long file_system_limit(int name) {
    switch (name) {
    case _PC_NAME_MAX:
    case _PC_PATH_MAX: return PATH_LENGTH_MAX;
    case _PC_LINK_MAX: return NAMES_MAX;
    case _PC_PIPE_BUF: return PIPE_BUF;
    case _PC_FILESIZEBITS: return 64;
    case _PC_CHOWN_RESTRICTED:
    case _PC_NO_TRUNC: return 1;
    case _PC_2_SYMLINKS: return 0;
    case _PC_REC_MIN_XFER_SIZE:
    case _PC_REC_XFER_ALIGN:
    case _PC_ALLOC_SIZE_MIN: return BLOCK;
    default: return name < 0 || name > _PC_2_SYMLINKS ? long_result(-EINVAL) : -1;
    }
}

REPLACES long pathconf(const char *name, int limit) {
    return access(name, F_OK) < 0 ? -1 : file_system_limit(limit);
}

REPLACES long fpathconf(int descriptor, int limit) {
    return description_of(descriptor) == nullptr ? long_result(-EBADF) : file_system_limit(limit);
}
