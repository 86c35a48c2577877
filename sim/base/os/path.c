/* path.c - queries about paths and the files that they name. */
#include "path.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/common/text.h"
#include "executable.h"

bool path_is_directory(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

bool path_is_link(const char *path) {
    struct stat status;
    return lstat(path, &status) == 0 && S_ISLNK(status.st_mode);
}

bool path_is_same(const char *a, const char *b) {
    struct stat x, y;
    return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

bool path_has_suffix(const char *path, const char *suffix) {
    size_t length = strlen(path), suffix_length = strlen(suffix);
    return length > suffix_length && strcasecmp(path + length - suffix_length, suffix) == 0;
}

bool path_from(const char *directory, const char *file, char *out, size_t size) {
    char from[PATH_MAX + 1], to[PATH_MAX];
    if (realpath(directory, from) == nullptr || realpath(file, to) == nullptr) return false;
    if (from[1] != 0) memcpy(from + strlen(from), "/", sizeof "/");
    size_t common = 0;
    for (size_t i = 0; from[i] != 0 && from[i] == to[i]; i++)
        if (from[i] == '/') common = i + 1;
    struct text t = text_begin(out, size);
    for (const char *at = from + common; *at != 0; at++)
        if (*at == '/') text_add(&t, "../");
    text_add(&t, "%s", to + common);
    return !t.is_cut;
}

/* tee() copies from a pipe without consuming it. A named pipe is skipped, because opening it a second
 * time would wait for a writer. */
size_t path_peek(const char *path, void *bytes, size_t size) {
    int ends[2];
    struct stat status;
    ssize_t count = -1;
    if (stat(path, &status) != 0 || (S_ISFIFO(status.st_mode) && !path_is_link(path))) return 0;
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file >= 0 && !S_ISFIFO(status.st_mode)) {
        count = read(file, bytes, size);
    } else if (file >= 0 && pipe2(ends, O_CLOEXEC) == 0) {
        if (tee(file, ends[1], size, 0) > 0) count = read(ends[0], bytes, size);
        close(ends[0]);
        close(ends[1]);
    }
    if (file >= 0) close(file);
    return count < 0 ? 0 : (size_t)count;
}

char *installed_directory(const char *name) {
    static char path[PATH_MAX];
    if (executable_relative_path(path, "../share/raftsim/%s", name) && path_is_directory(path))
        return path;
    return executable_relative_path(path, "../%s", name) && path_is_directory(path) ? path
                                                                                    : nullptr;
}

bool command_is_installed(const char *name) {
    char path[PATH_MAX];
    for (const char *at = getenv("PATH"); at != nullptr && *at != 0;) {
        size_t length = strcspn(at, ":");
        snprintf(path, sizeof path, "%.*s/%s", (int)length, at, name);
        if (access(path, X_OK) == 0) return true;
        at += length + (at[length] == ':');
    }
    return false;
}
