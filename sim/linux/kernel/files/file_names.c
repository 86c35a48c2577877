/* file_names.c - creates, renames and removes names. */
#include "attributes.h"
#include "linux/kernel/call_result.h"
#include "paths.h"

#include <fcntl.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

static int find_existing(int directory, const char *name, struct path *path,
                         struct host_stat *status) {
    const int error = path_resolve(directory, name, path);
    return error < 0 ? error : path_stat(path, status);
}

/* ---- creation ---- */

REPLACES int mkdirat(int directory, const char *name, mode_t mode) {
    struct path path;
    int error = path_resolve(directory, name, &path);
    if (error == 0) error = path_is_temporary(&path) ? -EEXIST : path_prepare_creation(&path);
    if (error < 0) return int_result(error);
    if (path.length > 0) path.text[path.length] = '\0'; /* "file/" gives EEXIST, not ENOTDIR. */
    path_provide_implied(&path, path.length);
    error = kernel_host->mkdir(kernel_host, path.text);
    if (error == 0) attributes_create(&path, S_IFDIR | (mode & ALLPERMS));
    return int_result(error);
}

REPLACES int mkdir(const char *name, mode_t mode) { return mkdirat(AT_FDCWD, name, mode); }

REPLACES int linkat(int source_directory, const char *source_name, int target_directory,
                    const char *target_name, int flags) {
    if ((flags & ~(AT_SYMLINK_FOLLOW | AT_EMPTY_PATH)) != 0) return int_result(-EINVAL);
    struct path source, target;
    struct host_stat status;
    int error = find_existing(source_directory, source_name, &source, &status);
    if (error == 0) error = path_resolve(target_directory, target_name, &target);
    if (error == 0) error = path_prepare_creation(&target);
    if (error == 0) error = kernel_host->link(kernel_host, source.text, target.text);
    return int_result(error);
}

REPLACES int link(const char *source, const char *target) {
    return linkat(AT_FDCWD, source, AT_FDCWD, target, 0);
}

/* Like FAT, the file system has no symbolic links. */
REPLACES int symlinkat(const char *contents, int directory, const char *name) {
    struct path path;
    struct host_stat status;
    int error = contents[0] != '\0' ? path_resolve(directory, name, &path) : -ENOENT;
    if (error == 0) error = path_stat(&path, &status) == 0 ? -EEXIST : -EPERM;
    return int_result(error);
}

REPLACES int symlink(const char *contents, const char *name) {
    return symlinkat(contents, AT_FDCWD, name);
}

/* ---- renames ---- */

static int rename_path(const struct path *source, const struct host_stat *moved,
                       const struct path *target, unsigned flags) {
    if (source->has_no_name || target->has_no_name) return -EBUSY;
    struct host_stat replaced;
    const bool is_replacing = path_stat(target, &replaced) == 0;
    if (is_replacing && (flags & RENAME_NOREPLACE)) return -EEXIST;
    const int error = kernel_host->rename(kernel_host, source->text, target->text);
    if (error == 0 && moved->is_directory) anchors_follow(source, target);
    return error;
}

/* Many file systems refuse RENAME_EXCHANGE with EINVAL, too. */
REPLACES int renameat2(int source_directory, const char *source_name, int target_directory,
                       const char *target_name, unsigned flags) {
    if (flags != 0 && flags != RENAME_NOREPLACE) return int_result(-EINVAL);
    struct path source, target;
    struct host_stat moved;
    int error = find_existing(source_directory, source_name, &source, &moved);
    if (error == 0) error = path_resolve(target_directory, target_name, &target);
    if (error == 0) error = path_prepare_creation(&target);
    return int_result(error != 0 ? error : rename_path(&source, &moved, &target, flags));
}

REPLACES int renameat(int source_directory, const char *source, int target_directory,
                      const char *target) {
    return renameat2(source_directory, source, target_directory, target, 0);
}

REPLACES int rename(const char *source, const char *target) {
    return renameat2(AT_FDCWD, source, AT_FDCWD, target, 0);
}

/* ---- removal ---- */

static int remove_name(int directory, const char *name, bool is_directory) {
    struct path path;
    struct host_stat status;
    int error = find_existing(directory, name, &path, &status);
    if (error < 0) return error;
    if (status.is_directory != is_directory) return is_directory ? -ENOTDIR : -EISDIR;
    if (path.has_no_name) return -EINVAL;
    error = kernel_host->unlink(kernel_host, path.text);
    if (error == 0 && is_directory) anchors_follow(&path, nullptr);
    return error;
}

REPLACES int unlinkat(int directory, const char *name, int flags) {
    if ((flags & ~AT_REMOVEDIR) != 0) return int_result(-EINVAL);
    return int_result(remove_name(directory, name, flags != 0));
}

REPLACES int unlink(const char *name) { return unlinkat(AT_FDCWD, name, 0); }

REPLACES int rmdir(const char *name) { return unlinkat(AT_FDCWD, name, AT_REMOVEDIR); }

REPLACES int remove(const char *name) {
    const int error = remove_name(AT_FDCWD, name, false);
    return error == -EISDIR ? rmdir(name) : int_result(error);
}
