/* directories.c - reads directories.
 *
 * host.h counts names by their position, which changes when the caller removes the entries that it has
 * read. So the first read lists the whole directory, and later ones use that listing. */
#include "descriptors.h"
#include "linux/kernel/call_result.h"
#include "linux/kernel/random_bytes.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

struct __dirstream {
    int descriptor;
};

/* ---- listings ---- */

/* Returns the length of the name, or 0 at the end. */
static int name_at(const struct anchor *directory, size_t nth, char *name, size_t size) {
    if (directory->is_removed) return 0;
    if (nth >= 2 && kernel_host == nullptr) return 0;
    if (nth >= 2)
        return kernel_host->list(kernel_host, directory->path.text, (uint32_t)nth - 2, name, size);
    memcpy(name, nth == 0 ? ".\0" : "..", 3);
    return (int)nth + 1;
}

static int compare_offsets(const void *a, const void *b) {
    const off_t first = ((const struct dirent *)a)->d_off,
                second = ((const struct dirent *)b)->d_off;
    return (first > second) - (first < second);
}

/* As in ext4, a hash of the names decides, and "." and ".." may be anywhere. */
static void shuffle(struct listing *listing, uint64_t seed) {
    for (struct dirent *e = listing->entries; e < listing->entries + listing->count; e++) {
        uint64_t hash = seed;
        for (const char *c = e->d_name; *c != '\0'; c++)
            hash = random_step(&(uint64_t){hash + (unsigned char)*c});
        e->d_off = (off_t)hash;
    }
    qsort(listing->entries, listing->count, sizeof listing->entries[0], compare_offsets);
}

static void arrange(struct listing *listing) {
    const uint32_t seed = kernel_host != nullptr ? kernel_host->directory_order(kernel_host) : 0;
    if (seed > 0) shuffle(listing, seed);
    for (size_t i = 0; i < listing->count; i++) listing->entries[i].d_off = (off_t)i + 1;
}

static int list(int descriptor, struct description *d) {
    struct dirent entry;
    size_t count = 0;
    while (name_at(d->anchor, count, entry.d_name, sizeof entry.d_name) > 0) count++;
    free(d->listing);
    d->listing = calloc(1, sizeof *d->listing + count * sizeof entry);
    if (d->listing == nullptr) return -ENOMEM;
    for (size_t i = 0; i < count; i++) {
        struct dirent *e = &d->listing->entries[d->listing->count];
        const size_t length = (size_t)name_at(d->anchor, i, e->d_name, sizeof e->d_name);
        if (d->anchor->path.length == 0 && strcmp(e->d_name, PATH_TEMPORARY) == 0) continue;
        struct stat status;
        if (fstatat(descriptor, e->d_name, &status, 0) < 0) return -errno;
        e->d_ino = status.st_ino;
        e->d_reclen = (unsigned short)((offsetof(struct dirent, d_name) + length + 8) / 8 * 8);
        e->d_type = IFTODT(status.st_mode);
        d->listing->count++;
    }
    arrange(d->listing);
    return 0;
}

/* Sets `out` to nullptr at the end. The entry is valid until the directory is read from its start. */
static int read_entry(int descriptor, struct dirent **out) {
    struct description *d = description_of(descriptor);
    *out = nullptr;
    if (d == nullptr) return -EBADF;
    const bool is_on_disk =
        d->kind == DESCRIPTION_DIRECTORY; /* A mounted one brings its listing. */
    if (!is_on_disk && d->listing == nullptr) return -ENOTDIR;
    const int error =
        is_on_disk && (d->listing == nullptr || d->offset == 0) ? list(descriptor, d) : 0;
    if (error == 0 && d->offset < d->listing->count) *out = &d->listing->entries[d->offset++];
    return error;
}

REPLACES ssize_t getdents64(int descriptor, void *out, size_t size) {
    for (size_t used = 0;;) {
        struct dirent *entry;
        const int error = read_entry(descriptor, &entry);
        if (entry == nullptr) return long_result(error < 0 ? error : (long)used);
        if (entry->d_reclen > size - used) {
            description_of(descriptor)->offset--;
            return long_result(used > 0 ? (long)used : -EINVAL);
        }
        memcpy((char *)out + used, entry, entry->d_reclen);
        used += entry->d_reclen;
    }
}

/* ---- directory streams ---- */

REPLACES DIR *fdopendir(int descriptor) {
    const struct description *d = description_of(descriptor);
    if (d == nullptr) return null_result(-EBADF);
    if (d->kind != DESCRIPTION_DIRECTORY) return null_result(-ENOTDIR);
    DIR *stream = malloc(sizeof *stream);
    if (stream != nullptr) stream->descriptor = descriptor;
    return stream;
}

REPLACES DIR *opendir(const char *name) {
    const int descriptor = open(name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (descriptor < 0) return nullptr;
    DIR *stream = fdopendir(descriptor);
    if (stream == nullptr) close(descriptor);
    return stream;
}

REPLACES int dirfd(DIR *stream) { return stream->descriptor; }

REPLACES struct dirent *readdir(DIR *stream) {
    struct dirent *entry;
    const int error = read_entry(stream->descriptor, &entry);
    return error < 0 ? null_result(error) : entry;
}
REPLACES_ALSO(readdir, readdir64);

REPLACES int readdir_r(DIR *stream, struct dirent *buffer, struct dirent **out) {
    const int error = read_entry(stream->descriptor, out);
    if (*out != nullptr) *out = memcpy(buffer, *out, (*out)->d_reclen);
    return -error;
}
REPLACES_ALSO(readdir_r, readdir64_r);

REPLACES long telldir(DIR *stream) { return lseek(stream->descriptor, 0, SEEK_CUR); }

REPLACES void seekdir(DIR *stream, long position) { lseek(stream->descriptor, position, SEEK_SET); }

REPLACES void rewinddir(DIR *stream) { seekdir(stream, 0); }

REPLACES int closedir(DIR *stream) {
    const int descriptor = stream->descriptor;
    free(stream);
    return close(descriptor);
}

/* ---- scandir() ---- */

static int copy_entries(struct listing *listing, struct dirent ***out,
                        int (*is_wanted)(const struct dirent *)) {
    struct dirent **copies = (struct dirent **)calloc(listing->count + 1, sizeof(struct dirent *));
    int count = 0;
    for (size_t i = 0; copies != nullptr && i < listing->count; i++) {
        if (is_wanted != nullptr && !is_wanted(&listing->entries[i])) continue;
        copies[count] = malloc(sizeof **copies);
        if (copies[count] == nullptr) {
            while (count > 0) free(copies[--count]);
            free((void *)copies);
            return -ENOMEM;
        }
        *copies[count++] = listing->entries[i];
    }
    *out = copies;
    return copies != nullptr ? count : -ENOMEM;
}

REPLACES int scandir(const char *name, struct dirent ***out,
                     int (*is_wanted)(const struct dirent *),
                     int (*compare)(const struct dirent **, const struct dirent **)) {
    const int descriptor = open(name, O_RDONLY | O_DIRECTORY);
    if (descriptor < 0) return -1;
    struct description *d = description_of(descriptor);
    int result = list(descriptor, d);
    if (result == 0) result = copy_entries(d->listing, out, is_wanted);
    close(descriptor);
    if (result > 0 && compare != nullptr)
        qsort((void *)*out, (size_t)result, sizeof(struct dirent *), (comparison_fn_t)compare);
    return int_result(result);
}
REPLACES_ALSO(scandir, scandir64);
