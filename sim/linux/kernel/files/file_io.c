/* file_io.c - reads, writes, resizes and syncs files. */
#include "descriptors.h"
#include "devices.h"
#include "io_vectors.h"
#include "linux/kernel/call_result.h"
#include "linux/kernel/events/readiness.h"
#include "page_cache.h"

#include <fcntl.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

/* Instead of an offset: that of the description, which then advances. */
constexpr int AT_OWN_OFFSET = -1;

/* ---- reads ---- */

static long read_waitable(struct description *d, void *bytes, size_t size) {
    if (d->waitable->read == nullptr) return -EINVAL;
    description_hold(d);
    const long result = d->waitable->read(d, bytes, size);
    description_release(d);
    return result;
}

static long read_at(int descriptor, void *bytes, size_t size, off_t offset) {
    struct description *d = description_of(descriptor);
    if (d == nullptr || !description_is_readable(d)) return -EBADF;
    if (d->kind == DESCRIPTION_DIRECTORY) return -EISDIR;
    if (d->waitable != nullptr)
        return offset == AT_OWN_OFFSET ? read_waitable(d, bytes, size) : -ESPIPE;
    if (d->kind != DESCRIPTION_FILE) return device_read(d->kind, bytes, size);
    const uint64_t start = offset == AT_OWN_OFFSET ? d->offset : (uint64_t)offset;
    const long result = kernel_host->pread(kernel_host, d->file, bytes, size, start);
    if (result > 0 && offset == AT_OWN_OFFSET) d->offset += (uint64_t)result;
    return result;
}

REPLACES ssize_t read(int descriptor, void *bytes, size_t size) {
    return long_result(read_at(descriptor, bytes, size, AT_OWN_OFFSET));
}

REPLACES ssize_t pread(int descriptor, void *bytes, size_t size, off_t offset) {
    return long_result(offset < 0 ? -EINVAL : read_at(descriptor, bytes, size, offset));
}
REPLACES_ALSO(pread, pread64);

REPLACES_UNDECLARED(ssize_t, __read_chk, (int descriptor, void *bytes, size_t size, size_t room)) {
    require_room(size, room, "read() is given a size beyond its buffer");
    return read(descriptor, bytes, size);
}

REPLACES_UNDECLARED(ssize_t, __pread_chk,
                    (int descriptor, void *bytes, size_t size, off_t offset, size_t room)) {
    require_room(size, room, "pread() is given a size beyond its buffer");
    return pread(descriptor, bytes, size, offset);
}
REPLACES_ALSO(__pread_chk, __pread64_chk);

/* ---- writes ---- */

static long write_waitable(struct description *d, const void *bytes, size_t size) {
    if (d->waitable->write == nullptr) return -EINVAL;
    description_hold(d);
    const long result = d->waitable->write(d, bytes, size);
    description_release(d);
    return result;
}

/* `flags` adds O_APPEND or O_DSYNC to those of the description. As on Linux, O_APPEND overrides the
 * offset of pwrite(). */
static long write_at(int descriptor, const void *bytes, size_t size, off_t offset, int flags) {
    struct description *d = description_of(descriptor);
    if (d == nullptr || !description_is_writable(d)) return -EBADF;
    if (descriptor == STDERR_FILENO) CALL_HOOK(note_error_output, (bytes, size));
    if (d->waitable != nullptr)
        return offset == AT_OWN_OFFSET ? write_waitable(d, bytes, size) : -ESPIPE;
    if (d->kind != DESCRIPTION_FILE) return device_write(d->kind, bytes, size);
    flags |= d->flags;
    uint64_t start = offset == AT_OWN_OFFSET ? d->offset : (uint64_t)offset;
    if (flags & O_APPEND) start = (uint64_t)kernel_host->size(kernel_host, d->file);
    const long written = kernel_host->pwrite(kernel_host, d->file, bytes, size, start);
    if (written <= 0) return written;
    if (offset == AT_OWN_OFFSET) d->offset = start + (uint64_t)written;
    /* O_SYNC includes the bit of O_DSYNC. */
    const int error = flags & O_DSYNC ? kernel_host->sync(kernel_host, d->file) : 0;
    return error < 0 ? error : written;
}

REPLACES ssize_t write(int descriptor, const void *bytes, size_t size) {
    return long_result(write_at(descriptor, bytes, size, AT_OWN_OFFSET, 0));
}

REPLACES ssize_t pwrite(int descriptor, const void *bytes, size_t size, off_t offset) {
    return long_result(offset < 0 ? -EINVAL : write_at(descriptor, bytes, size, offset, 0));
}
REPLACES_ALSO(pwrite, pwrite64);

/* ---- vectors ---- */

REPLACES ssize_t preadv2(int descriptor, const struct iovec *parts, int count, off_t offset,
                         int flags) {
    /* A read of a file never waits, so the known flags change nothing. */
    if (flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_NOWAIT | RWF_APPEND))
        return long_result(-EOPNOTSUPP);
    char *buffer;
    const long size =
        offset < AT_OWN_OFFSET ? -EINVAL : vector_allocate(parts, (size_t)count, &buffer);
    if (size < 0) return long_result(size);
    const long result = read_at(descriptor, buffer, (size_t)size, offset);
    vector_scatter(parts, buffer, result);
    free(buffer);
    return long_result(result);
}
REPLACES_ALSO(preadv2, preadv64v2);

REPLACES ssize_t preadv(int descriptor, const struct iovec *parts, int count, off_t offset) {
    return offset < 0 ? long_result(-EINVAL) : preadv2(descriptor, parts, count, offset, 0);
}
REPLACES_ALSO(preadv, preadv64);

REPLACES ssize_t readv(int descriptor, const struct iovec *parts, int count) {
    return preadv2(descriptor, parts, count, AT_OWN_OFFSET, 0);
}

REPLACES ssize_t pwritev2(int descriptor, const struct iovec *parts, int count, off_t offset,
                          int flags) {
    if (flags & ~(RWF_HIPRI | RWF_DSYNC | RWF_SYNC | RWF_APPEND)) return long_result(-EOPNOTSUPP);
    char *buffer;
    const long size =
        offset < AT_OWN_OFFSET ? -EINVAL : vector_gather(parts, (size_t)count, &buffer);
    if (size < 0) return long_result(size);
    const int open_flags =
        (flags & (RWF_DSYNC | RWF_SYNC) ? O_DSYNC : 0) | (flags & RWF_APPEND ? O_APPEND : 0);
    const long result = write_at(descriptor, buffer, (size_t)size, offset, open_flags);
    free(buffer);
    return long_result(result);
}
REPLACES_ALSO(pwritev2, pwritev64v2);

REPLACES ssize_t pwritev(int descriptor, const struct iovec *parts, int count, off_t offset) {
    return offset < 0 ? long_result(-EINVAL) : pwritev2(descriptor, parts, count, offset, 0);
}
REPLACES_ALSO(pwritev, pwritev64);

REPLACES ssize_t writev(int descriptor, const struct iovec *parts, int count) {
    return pwritev2(descriptor, parts, count, AT_OWN_OFFSET, 0);
}

/* ---- offsets ---- */

/* Without blocks, the only hole is at the end of the file, which POSIX allows. */
static long seek_extent(const struct description *d, off_t offset, int whence, long size) {
    if (offset < 0 || offset >= size) return -ENXIO;
    if (kernel_blocks() == nullptr) return whence == SEEK_DATA ? offset : size;
    page_cache_write_back();
    if (whence == SEEK_HOLE) return (long)kernel_blocks()->next_hole(d->file, (uint64_t)offset);
    const long data = (long)kernel_hooks.next_data(d->file, (uint64_t)offset);
    return data < size ? data : -ENXIO;
}

static long seek_target(const struct description *d, off_t offset, int whence) {
    const long size = d->kind == DESCRIPTION_FILE ? kernel_host->size(kernel_host, d->file) : 0;
    if (whence == SEEK_DATA || whence == SEEK_HOLE) return seek_extent(d, offset, whence, size);
    if (whence != SEEK_SET && whence != SEEK_CUR && whence != SEEK_END) return -EINVAL;
    const long base = whence == SEEK_SET ? 0 : whence == SEEK_CUR ? (long)d->offset : size;
    long target;
    return ckd_add(&target, base, offset) || target < 0 ? -EINVAL : target;
}

REPLACES off_t lseek(int descriptor, off_t offset, int whence) {
    struct description *d = description_of(descriptor);
    if (d == nullptr || (d->flags & O_PATH)) return long_result(-EBADF);
    if (d->kind == DESCRIPTION_LOG) return long_result(-ESPIPE);
    if (d->waitable != nullptr) return long_result(d->waitable->mode & S_IFMT ? -ESPIPE : 0);
    const long target = seek_target(d, offset, whence);
    if (target >= 0) d->offset = (uint64_t)target;
    return long_result(target);
}
REPLACES_ALSO(lseek, lseek64);

/* ---- copies ---- */

static long copy(int source, off64_t *source_offset, int target, off64_t *target_offset,
                 size_t size) {
    constexpr int COPY_MAX = 1 << 20; /* Callers must expect a short count. */
    const off_t start = source_offset != nullptr ? *source_offset : lseek(source, 0, SEEK_CUR);
    if (start < 0 || (target_offset != nullptr && *target_offset < 0)) return -EINVAL;
    if (size > COPY_MAX) size = COPY_MAX;
    char *buffer = malloc(size + 1);
    long result = buffer != nullptr ? read_at(source, buffer, size, start) : -ENOMEM;
    const off_t offset = target_offset != nullptr ? *target_offset : AT_OWN_OFFSET;
    if (result >= 0) result = write_at(target, buffer, (size_t)result, offset, 0);
    free(buffer);
    if (result < 0) return result;
    if (source_offset != nullptr) *source_offset += result;
    else lseek(source, start + result, SEEK_SET);
    if (target_offset != nullptr) *target_offset += result;
    return result;
}

/* Like Linux, it counts only the bytes that the source has. */
static bool overlaps(const struct description *source, uint64_t source_start,
                     const struct description *target, uint64_t target_start, size_t size) {
    if (source->id != target->id) return false;
    const uint64_t end = (uint64_t)kernel_host->size(kernel_host, source->file);
    if (source_start >= end) return false;
    if (size > end - source_start) size = end - source_start;
    return target_start < source_start + size && source_start < target_start + size;
}

REPLACES ssize_t copy_file_range(int source, off64_t *source_offset, int target,
                                 off64_t *target_offset, size_t size, unsigned flags) {
    const struct description *from = description_of(source), *to = description_of(target);
    if (from == nullptr || to == nullptr) return long_result(-EBADF);
    if (from->kind == DESCRIPTION_DIRECTORY || to->kind == DESCRIPTION_DIRECTORY)
        return long_result(-EISDIR);
    if (flags != 0 || from->kind != DESCRIPTION_FILE || to->kind != DESCRIPTION_FILE)
        return long_result(-EINVAL);
    if (!description_is_readable(from) || !description_is_writable(to) || (to->flags & O_APPEND))
        return long_result(-EBADF);
    if (overlaps(from, source_offset != nullptr ? (uint64_t)*source_offset : from->offset, to,
                 target_offset != nullptr ? (uint64_t)*target_offset : to->offset, size))
        return long_result(-EINVAL);
    return long_result(copy(source, source_offset, target, target_offset, size));
}

REPLACES ssize_t sendfile(int target, int source, off_t *offset, size_t size) {
    const struct description *to = description_of(target);
    if (to == nullptr || description_of(source) == nullptr) return long_result(-EBADF);
    return long_result(to->flags & O_APPEND ? -EINVAL
                                            : copy(source, offset, target, nullptr, size));
}
REPLACES_ALSO(sendfile, sendfile64);

/* ---- sizes ---- */

REPLACES int ftruncate(int descriptor, off_t size) {
    const struct description *d = description_of(descriptor);
    if (d == nullptr) return int_result(-EBADF);
    if (size < 0 || d->kind != DESCRIPTION_FILE || !description_is_writable(d))
        return int_result(-EINVAL);
    return int_result(kernel_host->truncate(kernel_host, d->file, (uint64_t)size));
}
REPLACES_ALSO(ftruncate, ftruncate64);

REPLACES int truncate(const char *name, off_t size) {
    const int descriptor = open(name, O_WRONLY);
    if (descriptor < 0) return -1;
    const int result = ftruncate(descriptor, size);
    close(descriptor);
    return result;
}
REPLACES_ALSO(truncate, truncate64);

/* Like many file systems, the disk refuses the modes that punch holes or move data. The call of host.h
 * reserves a whole file, and nothing beyond its end. */
static int allocate(int descriptor, int mode, off_t offset, off_t size) {
    const struct description *d = description_of(descriptor);
    if (d != nullptr && (offset < 0 || size <= 0)) return -EINVAL;
    if (d == nullptr || !description_is_writable(d)) return -EBADF;
    if (d->kind != DESCRIPTION_FILE) return -ENODEV;
    if (mode != 0 && mode != FALLOC_FL_KEEP_SIZE) return -EOPNOTSUPP;
    const uint64_t end = (uint64_t)offset + (uint64_t)size;
    if (kernel_blocks() == nullptr)
        return mode == 0 ? kernel_host->allocate(kernel_host, d->file, end) : 0;
    const int error = kernel_blocks()->reserve(d->file, (uint64_t)offset, end);
    if (error < 0 || mode != 0 || end <= (uint64_t)kernel_host->size(kernel_host, d->file))
        return error;
    return kernel_host->truncate(kernel_host, d->file, end);
}

REPLACES int fallocate(int descriptor, int mode, off_t offset, off_t size) {
    return int_result(allocate(descriptor, mode, offset, size));
}
REPLACES_ALSO(fallocate, fallocate64);

REPLACES int posix_fallocate(int descriptor, off_t offset, off_t size) {
    return -allocate(descriptor, 0, offset, size);
}
REPLACES_ALSO(posix_fallocate, posix_fallocate64);

/* ---- syncs ---- */

static int sync_description(const struct description *d) {
    if (d == nullptr || (d->flags & O_PATH)) return -EBADF;
    if (d->kind == DESCRIPTION_DIRECTORY) {
        const struct anchor *a = d->anchor;
        return a->is_removed ? 0 : kernel_host->sync_directory(kernel_host, a->path.text);
    }
    return d->kind == DESCRIPTION_FILE ? kernel_host->sync(kernel_host, d->file) : -EINVAL;
}

/* fdatasync() differs only in the times of a file, which are not simulated. */
REPLACES int fsync(int descriptor) {
    return int_result(sync_description(description_of(descriptor)));
}
REPLACES_ALSO(fsync, fdatasync);

/* ---- hints ---- */

REPLACES int posix_fadvise(int descriptor, off_t offset, off_t size, int advice) {
    (void)offset;
    if (description_of(descriptor) == nullptr) return EBADF;
    return size < 0 || advice < POSIX_FADV_NORMAL || advice > POSIX_FADV_NOREUSE ? EINVAL : 0;
}
REPLACES_ALSO(posix_fadvise, posix_fadvise64);

REPLACES ssize_t readahead(int descriptor, off64_t offset, size_t size) {
    return long_result(-posix_fadvise(descriptor, offset, (off_t)size, POSIX_FADV_WILLNEED));
}

/* It flushes neither metadata nor the cache of the disk, so it makes nothing durable. */
REPLACES int sync_file_range(int descriptor, off64_t offset, off64_t size, unsigned flags) {
    (void)offset, (void)size, (void)flags;
    const struct description *d = description_of(descriptor);
    if (d == nullptr) return int_result(-EBADF);
    if (d->kind != DESCRIPTION_FILE) return 0;
    if (kernel_hooks.note_range_sync == nullptr || !kernel_hooks.note_range_sync(d->file))
        kernel_host->log(kernel_host, "sync_file_range() makes nothing durable");
    return 0;
}
