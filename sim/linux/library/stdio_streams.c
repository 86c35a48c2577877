/* stdio_streams.c - stdio.
 *
 * glibc's own streams call the kernel from inside the C library, where nothing can be replaced. So the
 * functions here create custom streams on the simulated descriptors, and all other functions of stdio
 * stay glibc's. Its locks do not exclude simulated threads, so no stream may ever block. */
#include "linux/kernel/call_result.h"
#include "linux/kernel/files/descriptors.h"

#include <fcntl.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* ---- custom streams, whose cookie is their descriptor ---- */

static int descriptor_of(void *cookie) { return (int)(intptr_t)cookie; }

static ssize_t stream_read(void *cookie, char *bytes, size_t size) {
    return read(descriptor_of(cookie), bytes, size);
}

/* A short count means an error, which errno then names. */
static ssize_t stream_write(void *cookie, const char *bytes, size_t size) {
    const struct description *d = description_of(descriptor_of(cookie));
    if (d != nullptr && (d->flags & O_DSYNC))
        kernel_unsupported("stdio with O_SYNC or O_DSYNC", "call fflush() and fsync() instead");
    size_t done = 0;
    while (done < size) {
        const ssize_t written = write(descriptor_of(cookie), bytes + done, size - done);
        if (written <= 0) break;
        done += (size_t)written;
    }
    return (ssize_t)done;
}

static int stream_seek(void *cookie, off64_t *offset, int whence) {
    *offset = lseek(descriptor_of(cookie), *offset, whence);
    return *offset < 0 ? -1 : 0;
}

static int stream_close(void *cookie) { return close(descriptor_of(cookie)); }

static FILE *stream_new(int descriptor, int flags) {
    const bool is_append = (flags & O_APPEND) != 0;
    const char *mode = "r";
    if ((flags & O_ACCMODE) == O_WRONLY) mode = is_append ? "a" : "w";
    if ((flags & O_ACCMODE) == O_RDWR) mode = is_append ? "a+" : "r+";
    const cookie_io_functions_t functions = {stream_read, stream_write, stream_seek, stream_close};
    FILE *stream = fopencookie((void *)(intptr_t)descriptor, mode, functions);
    if (stream != nullptr) stream->_fileno = descriptor; /* For fileno(). */
    return stream;
}

/* This runs before the node's libraries are loaded, so std::cout gets the new stream, too. The log
 * assembles lines, and a buffer would lose the last ones before a crash. */
__attribute__((constructor)) static void replace_standard_streams(void) {
    stdin = stream_new(STDIN_FILENO, O_RDONLY);
    stdout = stream_new(STDOUT_FILENO, O_WRONLY);
    stderr = stream_new(STDERR_FILENO, O_WRONLY);
    setvbuf(stdout, nullptr, _IONBF, 0);
    setvbuf(stderr, nullptr, _IONBF, 0);
}

/* ---- opening ---- */

/* Returns the flags of open(). */
static int parse_mode(const char *mode) {
    int flags;
    switch (mode[0]) {
    case 'r': flags = O_RDONLY; break;
    case 'w': flags = O_WRONLY | O_CREAT | O_TRUNC; break;
    case 'a': flags = O_WRONLY | O_CREAT | O_APPEND; break;
    default: return -EINVAL;
    }
    if (strchr(mode, '+') != nullptr) flags = (flags & ~O_ACCMODE) | O_RDWR;
    if (strchr(mode, 'x') != nullptr) flags |= O_EXCL;
    if (strchr(mode, 'e') != nullptr) flags |= O_CLOEXEC;
    return flags;
}

REPLACES FILE *fdopen(int descriptor, const char *mode) {
    struct description *d = description_of(descriptor);
    const int flags = parse_mode(mode);
    if (flags < 0) return null_result(flags);
    if (d == nullptr) return null_result(-EBADF);
    if (d->waitable != nullptr)
        kernel_unsupported("stdio on a pipe or socket", "call read() and write() instead");
    const int access_mode = d->flags & O_ACCMODE;
    if (access_mode != O_RDWR && access_mode != (flags & O_ACCMODE)) return null_result(-EINVAL);
    d->flags |= flags & O_APPEND;
    if (d->kind == DESCRIPTION_FILE && (flags & (O_ACCMODE | O_APPEND)) == (O_WRONLY | O_APPEND))
        lseek(descriptor, 0, SEEK_END);
    return stream_new(descriptor, flags);
}

/* Closes the descriptor after a failure. */
static FILE *adopt(int descriptor, const char *mode) {
    if (descriptor < 0) return nullptr;
    FILE *stream = fdopen(descriptor, mode);
    if (stream == nullptr) close(descriptor);
    return stream;
}

REPLACES FILE *fopen(const char *name, const char *mode) {
    const int flags = parse_mode(mode);
    return flags < 0 ? null_result(flags) : adopt(open(name, flags, 0666), mode);
}
REPLACES_ALSO(fopen, fopen64);

/* A node's disk has no table of mounts, as in a chroot, unless the node writes one. */
REPLACES FILE *setmntent(const char *name, const char *mode) { return fopen(name, mode); }

/* The file loses its name at once, so it need not be in the temporary directory. */
REPLACES FILE *tmpfile(void) {
    char name[] = "/tmpfXXXXXX";
    const int descriptor = mkstemp(name);
    if (descriptor >= 0) unlink(name);
    return adopt(descriptor, "w+");
}
REPLACES_ALSO(tmpfile, tmpfile64);

/* ---- formatted output to a descriptor ---- */

REPLACES int vdprintf(int descriptor, const char *format, va_list arguments) {
    char *text;
    const int length = vasprintf(&text, format, arguments);
    if (length < 0) return -1;
    ssize_t done = 0, written = 0;
    while (done < length && (written = write(descriptor, text + done, (size_t)(length - done))) > 0)
        done += written;
    free(text);
    return done == length ? length : -1;
}

REPLACES int dprintf(int descriptor, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    const int result = vdprintf(descriptor, format, arguments);
    va_end(arguments);
    return result;
}

REPLACES_UNDECLARED(int, __vdprintf_chk,
                    (int descriptor, int level, const char *format, va_list arguments)) {
    (void)level;
    return vdprintf(descriptor, format, arguments);
}

REPLACES_UNDECLARED(int, __dprintf_chk, (int descriptor, int level, const char *format, ...)) {
    va_list arguments;
    va_start(arguments, format);
    const int result = __vdprintf_chk(descriptor, level, format, arguments);
    va_end(arguments);
    return result;
}
