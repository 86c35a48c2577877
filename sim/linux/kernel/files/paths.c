/* paths.c - paths and the working directory. */
#include "paths.h"

#include "descriptors.h"
#include "linux/kernel/call_result.h"

#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* It is also the head of the list of all anchors. */
static struct anchor working_directory = {.path = {.text = "."}};

/* ---- resolution ---- */

static void cut(struct path *path, size_t length) {
    assert(length <= PATH_LENGTH_MAX);
    path->length = length;
    if (length == 0) path->text[length++] = '.';
    path->text[length] = '\0';
}

static int append(struct path *path, const char *name, size_t size) {
    const size_t start = path->length > 0 ? path->length + 1 : 0;
    if (start + size > PATH_LENGTH_MAX)
        return kernel_fail_at_limit(ENAMETOOLONG, "255 bytes in a path");
    if (start > 0) path->text[start - 1] = '/';
    memcpy(path->text + start, name, size);
    cut(path, start + size);
    return 0;
}

bool path_is_temporary(const struct path *path) {
    return path->length == strlen(PATH_TEMPORARY) &&
           memcmp(path->text, PATH_TEMPORARY, path->length) == 0;
}

static bool is_implied(const struct path *path) {
    struct path plain = *path;
    cut(&plain, path->length);
    return path->is_absolute && path->length > 0 && kernel_hooks.is_implied_directory != nullptr &&
           kernel_hooks.is_implied_directory(plain.text);
}

void path_provide_implied(const struct path *path, size_t length) {
    struct path above = *path;
    cut(&above, length);
    if (!is_implied(&above) ||
        kernel_host->stat(kernel_host, above.text, &(struct host_stat){0}) != -ENOENT)
        return;
    for (size_t end = 1; end <= length; end++) {
        if (end < length && path->text[end] != '/') continue;
        above = *path;
        cut(&above, end);
        if (kernel_host->mkdir(kernel_host, above.text) == 0)
            kernel_hooks.note_implied_directory(above.text);
    }
}

int path_stat(const struct path *path, struct host_stat *out) {
    const int error =
        kernel_host == nullptr ? -ENOENT : kernel_host->stat(kernel_host, path->text, out);
    if (error != -ENOENT || (!path_is_temporary(path) && !is_implied(path))) return error;
    *out = (struct host_stat){.id = PATH_IMPLIED_ID, .links = 1, .is_directory = true};
    return 0;
}

static int require_directory(const struct path *path) {
    struct host_stat status;
    const int error = path_stat(path, &status);
    if (error < 0) return error;
    return status.is_directory ? 0 : -ENOTDIR;
}

static int enter(struct path *path, const char *name, size_t size) {
    path->has_no_name = size <= 2 && strncmp(name, "..", size) == 0;
    if (!path->has_no_name) return append(path, name, size);
    if (path->length == 0) return 0;
    /* The host will not see this component, so it cannot check what precedes it. */
    const int error = require_directory(path);
    if (error < 0 || size == 1) return error;
    const char *slash = strrchr(path->text, '/');
    cut(path, slash != nullptr ? (size_t)(slash - path->text) : 0);
    return 0;
}

static int copy_directory(int directory, struct path *out) {
    const struct anchor *anchor = &working_directory;
    if (directory != AT_FDCWD) {
        const struct description *d = description_of(directory);
        if (d == nullptr) return -EBADF;
        if (d->kind != DESCRIPTION_DIRECTORY) return -ENOTDIR;
        anchor = d->anchor;
    }
    *out = anchor->path;
    return anchor->is_removed ? -ENOENT : 0;
}

int path_resolve(int directory, const char *name, struct path *out) {
    if (name == nullptr) return -EFAULT;
    if (name[0] == '\0') return -ENOENT;
    *out = (struct path){.text = ".", .has_no_name = true};
    int error = name[0] == '/' ? 0 : copy_directory(directory, out);
    out->is_absolute = name[0] == '/';
    for (name += strspn(name, "/"); error == 0 && *name != '\0'; name += strspn(name, "/")) {
        const size_t size = strcspn(name, "/");
        error = enter(out, name, size);
        name += size;
    }
    if (error == 0 && name[-1] == '/' && !out->has_no_name) memcpy(out->text + out->length, "/", 2);
    return error;
}

/* Returns 0 if `path` is no entry of that directory. */
static int provide_directory(const char *directory, const struct path *path) {
    const size_t length = strlen(directory);
    struct host_stat status;
    if (path->length <= length || memcmp(path->text, directory, length) != 0 ||
        memrchr(path->text, '/', path->length) != path->text + length)
        return 0;
    if (kernel_host->stat(kernel_host, directory, &status) != -ENOENT) return 0;
    return kernel_host->mkdir(kernel_host, directory);
}

int path_prepare_creation(const struct path *path) {
    if (kernel_host == nullptr)
        kernel_panic("file in a constructor", "there is no disk yet; create files in start()");
    const char *slash = memrchr(path->text, '/', path->length);
    if (slash != nullptr) path_provide_implied(path, (size_t)(slash - path->text));
    const int error = provide_directory(PATH_TEMPORARY, path);
    return error == 0 && path->is_absolute ? provide_directory("tmp", path) : error;
}

/* ---- anchors ---- */

static void anchor_set(struct anchor *anchor, const struct path *path) {
    anchor->path = *path;
    cut(&anchor->path, path->length);
    anchor->is_removed = false;
}

struct anchor *anchor_new(const struct path *path) {
    struct anchor *anchor = malloc(sizeof *anchor);
    if (anchor == nullptr) return nullptr;
    anchor_set(anchor, path);
    anchor->next = working_directory.next;
    working_directory.next = anchor;
    return anchor;
}

void anchor_free(struct anchor *anchor) {
    struct anchor *previous = &working_directory;
    while (previous->next != anchor) previous = previous->next;
    previous->next = anchor->next;
    free(anchor);
}

static bool is_within(const struct path *path, const struct path *directory) {
    const size_t length = directory->length;
    return strncmp(path->text, directory->text, length) == 0 &&
           (path->text[length] == '\0' || path->text[length] == '/');
}

static void move_anchor(struct anchor *anchor, const struct path *source,
                        const struct path *target) {
    struct path moved = *target;
    const char *rest = anchor->path.text + source->length;
    if (*rest == '/' && append(&moved, rest + 1, strlen(rest + 1)) < 0)
        kernel_unsupported("rename", "an open directory gets a path of more than 255 bytes");
    anchor_set(anchor, &moved);
}

void anchors_follow(const struct path *source, const struct path *target) {
    for (struct anchor *a = &working_directory; a != nullptr; a = a->next) {
        if (a->is_removed) continue;
        if (!is_within(&a->path, source)) a->is_removed = target && is_within(&a->path, target);
        else if (target == nullptr) a->is_removed = true;
        else move_anchor(a, source, target);
    }
}

/* ---- the working directory ---- */

static int change_directory(int directory, const char *name) {
    struct path path;
    int error = path_resolve(directory, name, &path);
    if (error == 0) path_provide_implied(&path, path.length);
    if (error == 0) error = require_directory(&path);
    if (error == 0) anchor_set(&working_directory, &path);
    return error;
}

REPLACES int chdir(const char *name) { return int_result(change_directory(AT_FDCWD, name)); }

REPLACES int fchdir(int directory) { return int_result(change_directory(directory, ".")); }

/* With `out` nullptr, it allocates the result. */
static char *absolute_text(const struct path *path, char *out, size_t size) {
    if (size < path->length + 2) return null_result(-ERANGE);
    if (out == nullptr) out = malloc(size);
    if (out == nullptr) return null_result(-ENOMEM);
    out[0] = '/';
    memcpy(out + 1, path->text, path->length);
    out[path->length + 1] = '\0';
    return out;
}

REPLACES char *getcwd(char *out, size_t size) {
    if (out != nullptr && size == 0) return null_result(-EINVAL);
    if (working_directory.is_removed) return null_result(-ENOENT);
    const struct path *path = &working_directory.path;
    return absolute_text(path, out, size > 0 ? size : path->length + 2);
}

REPLACES char *get_current_dir_name(void) { return realpath(".", nullptr); }

REPLACES char *realpath(const char *name, char *out) {
    struct path path;
    struct host_stat status;
    int error = path_resolve(AT_FDCWD, name, &path);
    if (error == 0) error = path_stat(&path, &status);
    return error < 0 ? null_result(error) : absolute_text(&path, out, path.length + 2);
}

REPLACES char *canonicalize_file_name(const char *name) { return realpath(name, nullptr); }

REPLACES_UNDECLARED(char *, __getcwd_chk, (char *out, size_t size, size_t room)) {
    require_room(size, room, "getcwd() is given a size beyond its buffer");
    return getcwd(out, size);
}

REPLACES_UNDECLARED(char *, __realpath_chk, (const char *name, char *out, size_t room)) {
    require_room(PATH_MAX, room, "realpath() needs a buffer of PATH_MAX bytes");
    return realpath(name, out);
}
