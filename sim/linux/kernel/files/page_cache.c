#include "page_cache.h"

#include "descriptors.h"
#include "linux/kernel/threads/scheduler.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

constexpr int PAGE = 4096;

/* It lies outside the heap, which a process that has crashed may have damaged. nullptr: the process
 * has never mapped a file. */
static struct cache {
    struct host host; /* The functions that those below have displaced. */
    uint32_t count;
    struct cached_file files[DESCRIPTOR_LIMIT];
} *cache;

static size_t min(size_t a, size_t b) { return a < b ? a : b; }

/* ---- real memory ---- */

static long require(long result) {
    if (result < 0) kernel_hooks.shortage("map a file of a node");
    return result;
}

/* The nodes of a cluster together may map more files than the usual soft limit of descriptors. */
static int create_memory(void) {
    static const char name[] = "raftsim-mapping";
    const long memory = REAL(memfd_create, name, MFD_CLOEXEC);
    if (memory != -EMFILE) return (int)require(memory);
    struct rlimit limit = {0};
    REAL(prlimit64, 0, RLIMIT_NOFILE, 0, &limit);
    limit.rlim_cur = limit.rlim_max;
    REAL(prlimit64, 0, RLIMIT_NOFILE, &limit);
    return (int)require(REAL(memfd_create, name, MFD_CLOEXEC));
}

static void write_memory(struct cached_file *f, const char *bytes, size_t size, size_t offset) {
    for (size_t done = 0; done < size;)
        done +=
            (size_t)require(REAL(pwrite64, f->memory, bytes + done, size - done, offset + done));
}

/* Moves to the next range of pages that were ever touched. Skipping the holes keeps the cost of a
 * large preallocated file in proportion to its use. */
static bool next_extent(const struct cached_file *f, size_t *begin, size_t *end) {
    if (*end >= f->size) return false;
    const long data = REAL(lseek, f->memory, *end, SEEK_DATA);
    if (data == -ENXIO) return false;
    *begin = (size_t)require(data);
    *end = (size_t)require(REAL(lseek, f->memory, data, SEEK_HOLE));
    return true;
}

static void unwatch(struct cached_file *f) {
    if (f->view == nullptr) return;
    REAL(munmap, f->view, f->capacity);
    REAL(munmap, f->clean, f->capacity);
    f->view = f->clean = nullptr;
}

static void release(struct cached_file *f) {
    unwatch(f);
    REAL(close, f->memory);
    f->id = 0;
}

void page_cache_watch(struct cached_file *f) {
    if (f->view != nullptr) return;
    f->capacity = 2 * f->size + PAGE;
    f->view = (char *)require(REAL(mmap, 0, f->capacity, PROT_READ, MAP_SHARED, f->memory));
    f->clean = kernel_map_shared(0, f->capacity);
    for (size_t begin, end = 0; next_extent(f, &begin, &end);)
        memcpy(f->clean + begin, f->view + begin, end - begin);
}

/* REQUIRES: all stores have been written back. */
static void resize(struct cached_file *f, size_t size) {
    if (size == f->size) return;
    if (size > f->size_max)
        kernel_unsupported("mmap",
                           "a file grows beyond 256 MiB in an earlier mapping; set its size first");
    const bool needs_new_copy = f->view != nullptr && (size < f->size || size > f->capacity);
    require(REAL(ftruncate, f->memory, size));
    f->size = size;
    if (!needs_new_copy) return;
    unwatch(f);
    page_cache_watch(f);
}

/* ---- from memory to the disk ---- */

/* Returns false if the disk has refused a page. */
static bool write_changes(struct cached_file *f, bool *has_begun) {
    for (size_t begin, end = 0; f->view != nullptr && next_extent(f, &begin, &end);)
        for (size_t at = begin; at < end; at += PAGE) {
            const size_t size = min(PAGE, end - at);
            if (memcmp(f->view + at, f->clean + at, size) == 0) continue;
            if (!*has_begun) kernel_host->begin_stores(kernel_host);
            *has_begun = true;
            if (cache->host.pwrite(kernel_host, f->file, f->view + at, size, at) < 0) return false;
            memcpy(f->clean + at, f->view + at, size);
        }
    return true;
}

/* A status must not change the disk, so its stores wait for the next event. */
void page_cache_write_back(void) {
    if (cache == nullptr || scheduler_is_observing()) return;
    bool has_begun = false, is_written = true;
    for (uint32_t i = 0; i < cache->count && is_written; i++)
        is_written = write_changes(&cache->files[i], &has_begun);
    if (has_begun) kernel_host->end_stores(kernel_host);
    if (!is_written && !scheduler_has_failed())
        kernel_hooks.fail("mapping exceeds a limit", "the disk cannot take the stores to a mapping",
                          false);
}

/* ---- the calls of the host ---- */

static struct cached_file *find_id(uint64_t id) {
    for (uint32_t i = 0; i < cache->count; i++)
        if (cache->files[i].id == id) return &cache->files[i];
    return nullptr;
}

/* Gives the memory of a cached file the size of that file. Returns nullptr for any other. */
static struct cached_file *follow(int file) {
    struct host_stat status;
    if (cache->host.fstat(kernel_host, file, &status) < 0) return nullptr;
    struct cached_file *f = find_id(status.id);
    if (f != nullptr) resize(f, status.size);
    return f;
}

#define UNPACK(...) __VA_ARGS__

#define AFTER_STORES(name, parameters, arguments)                                                  \
    static void cached_##name(struct host *host, UNPACK parameters) {                              \
        page_cache_write_back();                                                                   \
        cache->host.name(host, UNPACK arguments);                                                  \
    }

#define RESULT_AFTER_STORES(name, parameters, arguments)                                           \
    static int cached_##name(struct host *host, UNPACK parameters) {                               \
        page_cache_write_back();                                                                   \
        return cache->host.name(host, UNPACK arguments);                                           \
    }

/* clang-format off */
AFTER_STORES(send, (uint32_t to, const void *bytes, size_t size, const char *label,
                    const struct host_promise *promise), (to, bytes, size, label, promise))
AFTER_STORES(apply, (uint64_t index, const void *command, size_t size, enum host_verdict verdict),
             (index, command, size, verdict))
AFTER_STORES(restore, (uint64_t index, const void *bytes, size_t size), (index, bytes, size))
AFTER_STORES(reply, (uint64_t request, enum host_outcome outcome, uint64_t value),
             (request, outcome, value))
AFTER_STORES(kv_reply, (uint64_t request, const struct host_kv_result *result), (request, result))
AFTER_STORES(kv_event, (uint64_t request, const struct host_kv_event *event), (request, event))
RESULT_AFTER_STORES(sync, (int file), (file))
RESULT_AFTER_STORES(sync_async, (int file, uint64_t token), (file, token))
RESULT_AFTER_STORES(sync_directory, (const char *path), (path))
RESULT_AFTER_STORES(sync_directory_async, (const char *path, uint64_t token), (path, token))
RESULT_AFTER_STORES(rename, (const char *from, const char *to), (from, to))
RESULT_AFTER_STORES(unlink, (const char *path), (path))
RESULT_AFTER_STORES(mkdir, (const char *path), (path))
RESULT_AFTER_STORES(link, (const char *from, const char *to), (from, to))
RESULT_AFTER_STORES(msync, (int file, uint64_t start, uint64_t end), (file, start, end))
RESULT_AFTER_STORES(msync_async, (int file, uint64_t start, uint64_t end, uint64_t token),
                    (file, start, end, token))
/* clang-format on */

static int cached_open(struct host *host, const char *path, uint32_t flags) {
    if (flags != 0) page_cache_write_back();
    const int file = cache->host.open(host, path, flags);
    if (file > 0 && (flags & HOST_TRUNCATE)) follow(file);
    return file;
}

static int cached_close(struct host *host, int file) {
    struct cached_file *f = follow(file);
    if (f != nullptr && f->file == file) {
        if (f->view != nullptr) page_cache_write_back();
        release(f);
    }
    return cache->host.close(host, file);
}

static int64_t cached_pread(struct host *host, int file, void *bytes, size_t size,
                            uint64_t offset) {
    const struct cached_file *f = follow(file);
    if (f != nullptr && f->view != nullptr) page_cache_write_back();
    return cache->host.pread(host, file, bytes, size, offset);
}

static int64_t cached_pwrite(struct host *host, int file, const void *bytes, size_t size,
                             uint64_t offset) {
    page_cache_write_back();
    const int64_t written = cache->host.pwrite(host, file, bytes, size, offset);
    struct cached_file *f = written > 0 ? follow(file) : nullptr;
    if (f == nullptr) return written;
    if (f->clean != nullptr) bytes = memcpy(f->clean + offset, bytes, (size_t)written);
    write_memory(f, bytes, (size_t)written, offset);
    return written;
}

static int cached_truncate(struct host *host, int file, uint64_t size) {
    page_cache_write_back();
    const int error = cache->host.truncate(host, file, size);
    follow(file);
    return error;
}

static int cached_allocate(struct host *host, int file, uint64_t size) {
    page_cache_write_back();
    const int error = cache->host.allocate(host, file, size);
    follow(file);
    return error;
}

/* A process that maps no file never pays for these. */
static void create_cache(void) {
    struct host *host = kernel_host;
    cache = kernel_map_shared(0, sizeof *cache);
    cache->host = *host;
    host->send = cached_send;
    host->apply = cached_apply;
    host->restore = cached_restore;
    host->reply = cached_reply;
    host->kv_reply = cached_kv_reply;
    host->kv_event = cached_kv_event;
    host->open = cached_open;
    host->close = cached_close;
    host->pread = cached_pread;
    host->pwrite = cached_pwrite;
    host->truncate = cached_truncate;
    host->allocate = cached_allocate;
    host->sync = cached_sync;
    host->sync_async = cached_sync_async;
    host->sync_directory = cached_sync_directory;
    host->sync_directory_async = cached_sync_directory_async;
    host->rename = cached_rename;
    host->unlink = cached_unlink;
    host->mkdir = cached_mkdir;
    host->link = cached_link;
    host->msync = cached_msync;
    host->msync_async = cached_msync_async;
}

/* ---- the life of a cached file ---- */

static size_t skip_hole(const struct cached_file *f, size_t offset) {
    if (kernel_hooks.next_data == nullptr || offset >= f->size) return offset;
    return kernel_hooks.next_data(f->file, offset);
}

/* Parts that hold only zeros stay holes. */
static int load(struct cached_file *f) {
    constexpr int PART = 16 * PAGE;
    char *part = malloc(PART);
    long size = part != nullptr ? 0 : -ENOMEM;
    for (size_t at = skip_hole(f, 0); at < f->size && size >= 0; at = skip_hole(f, at + PART)) {
        size = cache->host.pread(kernel_host, f->file, part, PART, at);
        if (size > 0 && (part[0] != 0 || memcmp(part, part + 1, (size_t)size - 1) != 0))
            write_memory(f, part, (size_t)size, at);
    }
    free(part);
    return size < 0 ? (int)size : 0;
}

int page_cache_open(int file, struct cached_file **out) {
    if (cache == nullptr) create_cache();
    struct host_stat status;
    cache->host.fstat(kernel_host, file, &status);
    *out = find_id(status.id);
    if (*out != nullptr) {
        (*out)->file = file;
        return 0;
    }
    struct cached_file *f = find_id(0);
    if (f == nullptr) f = &cache->files[cache->count++];
    assert(cache->count <= DESCRIPTOR_LIMIT);
    *f = (struct cached_file){
        .id = status.id, .file = file, .memory = create_memory(), .size_max = SIZE_MAX};
    resize(f, status.size);
    const int error = load(f);
    if (error < 0) release(f);
    else *out = f;
    return error;
}

void page_cache_drop(void) {
    if (cache == nullptr) return;
    for (uint32_t i = 0; i < cache->count; i++)
        if (cache->files[i].id != 0) release(&cache->files[i]);
    REAL(munmap, cache, sizeof *cache);
    cache = nullptr;
}
