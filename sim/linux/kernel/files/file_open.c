/* file_open.c - opens files, directories and devices, and creates temporary ones. */
#include "attributes.h"
#include "descriptors.h"
#include "devices.h"
#include "disk_sync.h"
#include "linux/kernel/call_result.h"
#include "linux/kernel/random_bytes.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

static bool is_exclusive(int flags) { return (flags & O_CREAT) && (flags & O_EXCL); }

static int open_directory(const struct path *path, int flags, struct description *out) {
    if (is_exclusive(flags)) return -EEXIST;
    if ((flags & (O_ACCMODE | O_CREAT | O_TRUNC)) != O_RDONLY) return -EISDIR;
    out->kind = DESCRIPTION_DIRECTORY;
    out->anchor = anchor_new(path);
    return out->anchor != nullptr ? 0 : -ENOMEM;
}

/* O_APPEND is left to write(), because fcntl() can change it. */
static int open_file(const struct path *path, int flags, struct description *out) {
    const uint32_t host_flags = (flags & O_CREAT ? HOST_CREATE : 0U) |
                                (is_exclusive(flags) ? HOST_EXCLUSIVE : 0U) |
                                (flags & O_TRUNC ? HOST_TRUNCATE : 0U);
    out->kind = DESCRIPTION_FILE;
    out->file = kernel_host->open(kernel_host, path->text, host_flags);
    if (out->file < 0) return out->file;
    struct host_stat status;
    const int error = kernel_host->fstat(kernel_host, out->file, &status);
    out->id = status.id;
    return error;
}

static int open_on_disk(const struct path *path, int flags, mode_t mode, struct description *out) {
    struct host_stat status;
    const int error = path_stat(path, &status);
    if (error == 0 && status.is_directory) {
        out->id = status.id;
        return open_directory(path, flags, out);
    }
    if (flags & O_DIRECTORY) return error < 0 ? error : -ENOTDIR;
    if (error < 0 && !(flags & O_CREAT)) return error;
    const int result = open_file(path, flags, out);
    if (error < 0 && result == 0) attributes_create(path, S_IFREG | (mode & ALLPERMS));
    return result;
}

static int open_at(int directory, const char *name, int flags, mode_t mode) {
    if ((flags & O_TMPFILE) == O_TMPFILE) return -EOPNOTSUPP; /* As in many file systems. */
    if (flags & O_PATH) flags &= O_PATH | O_DIRECTORY | O_CLOEXEC;
    struct description d = {.flags = flags & ~(O_CREAT | O_EXCL | O_NOCTTY | O_TRUNC | O_CLOEXEC),
                            .reported_syncs = disk_sync_reported()};
    struct path path;
    int error = path_resolve(directory, name, &path);
    if (error == 0 && device_find(&path, &d.kind)) {
        if (flags & O_DIRECTORY) error = -ENOTDIR;
    } else if (error == 0) {
        if (flags & O_CREAT) error = path_prepare_creation(&path);
        else path_provide_implied(&path, path.length);
        if (error == 0) error = open_on_disk(&path, flags, mode, &d);
    }
    return error < 0 ? error : descriptor_open(d, (flags & O_CLOEXEC) != 0);
}

REPLACES int openat(int directory, const char *name, int flags, ...) {
    va_list arguments;
    va_start(arguments, flags);
    const mode_t mode = flags & O_CREAT ? va_arg(arguments, mode_t) : 0;
    va_end(arguments);
    return int_result(open_at(directory, name, flags, mode));
}
REPLACES_ALSO(openat, openat64);
REPLACES_ALSO(openat, __openat_2);
REPLACES_ALSO(openat, __openat64_2);

REPLACES int open(const char *name, int flags, ...) {
    va_list arguments;
    va_start(arguments, flags);
    const mode_t mode = flags & O_CREAT ? va_arg(arguments, mode_t) : 0;
    va_end(arguments);
    return int_result(open_at(AT_FDCWD, name, flags, mode));
}
REPLACES_ALSO(open, open64);
REPLACES_ALSO(open, __open_2);
REPLACES_ALSO(open, __open64_2);

REPLACES int creat(const char *name, mode_t mode) {
    return open(name, O_WRONLY | O_CREAT | O_TRUNC, mode);
}
REPLACES_ALSO(creat, creat64);

/* ---- temporary names ---- */

constexpr int RANDOM_LETTERS = 6;

/* Returns the placeholders in a name such as "logXXXXXX.tmp", or nullptr. */
static char *find_placeholders(char *name, int suffix_length) {
    const size_t length = strlen(name);
    if (suffix_length < 0 || length < RANDOM_LETTERS + (size_t)suffix_length) return nullptr;
    char *placeholders = name + length - suffix_length - RANDOM_LETTERS;
    return strncmp(placeholders, "XXXXXX", RANDOM_LETTERS) == 0 ? placeholders : nullptr;
}

static void draw_letters(char *out) {
    unsigned char bytes[RANDOM_LETTERS];
    random_bytes(bytes, sizeof bytes);
    for (size_t i = 0; i < sizeof bytes; i++) out[i] = (char)('a' + bytes[i] % 26);
}

/* The disk holds far fewer names than can be drawn, so the loops below end. */
REPLACES int mkostemps(char *name, int suffix_length, int flags) {
    char *placeholders = find_placeholders(name, suffix_length);
    if (placeholders == nullptr) return int_result(-EINVAL);
    for (;;) {
        draw_letters(placeholders);
        const int result =
            open_at(AT_FDCWD, name, (flags & ~O_ACCMODE) | O_RDWR | O_CREAT | O_EXCL, 0600);
        if (result != -EEXIST) return int_result(result);
    }
}
REPLACES_ALSO(mkostemps, mkostemps64);

REPLACES int mkostemp(char *name, int flags) { return mkostemps(name, 0, flags); }
REPLACES_ALSO(mkostemp, mkostemp64);

REPLACES int mkstemps(char *name, int suffix_length) { return mkostemps(name, suffix_length, 0); }
REPLACES_ALSO(mkstemps, mkstemps64);

REPLACES int mkstemp(char *name) { return mkostemps(name, 0, 0); }
REPLACES_ALSO(mkstemp, mkstemp64);

REPLACES char *mkdtemp(char *name) {
    char *placeholders = find_placeholders(name, 0);
    if (placeholders == nullptr) return null_result(-EINVAL);
    for (;;) {
        draw_letters(placeholders);
        if (mkdir(name, S_IRWXU) == 0) return name;
        if (errno != EEXIST) return nullptr;
    }
}
