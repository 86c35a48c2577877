/* mappings.c - mmap(). The mapping of a file is a real one, of its memory in the page cache. */
#include "mappings.h"

#include "descriptors.h"
#include "linux/kernel/call_result.h"
#include "page_cache.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

constexpr int ACCESS = PROT_READ | PROT_WRITE;

struct mapping {
    uint64_t block; /* Numbers the calls of mmap(). If a mapping is split, its parts share this. */
    char *start;
    size_t size;
    int protection, flags;
    struct description *file; /* nullptr: it is anonymous. */
    uint64_t offset;          /* Of `start` in the file. */
    bool is_cut;              /* The program has asked for more pages after its end; see cut(). */
    struct cached_file *cached;
    struct mapping *next;
};
static struct mapping *mappings;
static uint64_t last_block;

static size_t min(size_t a, size_t b) { return a < b ? a : b; }

static bool is_aligned(uintptr_t value) { return value % (size_t)getpagesize() == 0; }

/* Returns 0 after an overflow. */
static size_t whole_pages(size_t size) {
    const size_t page = (size_t)getpagesize();
    return (size + page - 1) / page * page;
}

static bool is_shared_file(const struct mapping *m) {
    return m->file != nullptr && (m->flags & MAP_TYPE) != MAP_PRIVATE;
}

static bool writes_file(const struct mapping *m) {
    return is_shared_file(m) && (m->protection & PROT_WRITE);
}

static struct mapping *find(const void *address) {
    struct mapping *m = mappings;
    while (m != nullptr && (uintptr_t)address - (uintptr_t)m->start >= m->size) m = m->next;
    return m;
}

size_t mappings_first_part(const void *start, size_t size, bool *is_mapped) {
    const struct mapping *m = find(start);
    *is_mapped = m != nullptr;
    if (m != nullptr) return min(size, m->size - (size_t)((const char *)start - m->start));
    for (m = mappings; m != nullptr; m = m->next)
        size = min(size, (uintptr_t)m->start - (uintptr_t)start);
    return size;
}

/* ---- ranges ---- */

static struct mapping *add(struct mapping contents) {
    struct mapping *m = malloc(sizeof *m);
    if (m == nullptr) kernel_panic("out of memory", "the heap has no room for another mapping");
    *m = contents;
    m->next = mappings;
    mappings = m;
    if (m->file != nullptr) description_hold(m->file);
    return m;
}

/* Stores such as LMDB map terabytes, but must not touch what lies beyond the end of the file, so those
 * pages need no addresses. */
static void cut(struct mapping *m) {
    size_t size = kernel_hooks.file_mapping_max;
    if (m->file == nullptr || m->size <= size) return;
    const uint64_t end = (uint64_t)kernel_host->size(kernel_host, m->file->file);
    if (end > m->offset + size) size = whole_pages(end - m->offset);
    m->is_cut = m->size > size;
    m->size = min(m->size, size);
}

/* A file that grew beyond a cut would let the program reach the pages of another mapping. */
static void bound_size(struct cached_file *f) {
    f->size_max = SIZE_MAX;
    for (const struct mapping *m = mappings; m != nullptr; m = m->next)
        if (m->cached == f && m->is_cut) f->size_max = min(f->size_max, m->offset + m->size);
}

static void split_at(uint64_t block, char *address) {
    struct mapping *m = find(address);
    if (m == nullptr || m->block != block || m->start == address) return;
    const size_t kept = (size_t)(address - m->start);
    struct mapping *rest = add(*m);
    rest->start = address;
    rest->size -= kept;
    rest->offset += kept;
    m->size = kept;
    m->is_cut = false;
}

/* A range selects the mappings of one call of mmap() between two addresses. A huge mapping of a file
 * may be cut, so the range may extend over the mappings of other calls. `block` keeps those from being
 * selected. */
struct range {
    uint64_t block;
    char *start;
    size_t size;
};

/* Splits mappings, so that each is inside the range or outside of it. */
static int isolate(void *start, size_t size, struct range *out) {
    if (!is_aligned((uintptr_t)start)) return -EINVAL;
    const struct mapping *first = find(start);
    if (first == nullptr) return -ENOMEM;
    *out = (struct range){first->block, start, whole_pages(size)};
    split_at(out->block, out->start);
    split_at(out->block, out->start + out->size);
    return 0;
}

static bool is_inside(const struct mapping *m, const struct range *range) {
    return m->block == range->block && (uintptr_t)m->start - (uintptr_t)range->start < range->size;
}

/* The cache must keep a file while it has any mapping. REQUIRES: this one has left the list. */
static void release_file(const struct mapping *m) {
    const struct mapping *other = mappings;
    while (other != nullptr && other->cached != m->cached) other = other->next;
    if (other != nullptr) m->cached->file = other->file->file;
    bound_size(m->cached);
    description_release(m->file);
}

static void remove_range(const struct range *range, bool keeps_pages) {
    for (struct mapping **link = &mappings; *link != nullptr;) {
        struct mapping *m = *link;
        if (!is_inside(m, range)) {
            link = &m->next;
            continue;
        }
        *link = m->next;
        if (m->file != nullptr) release_file(m);
        if (!keeps_pages) kernel_hooks.release_pages(m->start, m->size);
        else if (m->file != nullptr) kernel_hooks.replace_pages(m->start, m->size);
        free(m);
    }
}

/* ---- the calls ---- */

static void *map_failure(int error) {
    errno = -error;
    return MAP_FAILED;
}

static int lack_addresses(void) {
    return kernel_fail_at_limit(ENOMEM, kernel_hooks.mappings_limit);
}

static int check_file(const struct mapping *m) {
    if (m->file == nullptr) return -EBADF;
    if (!description_is_readable(m->file)) return -EACCES;
    if (writes_file(m) && !description_is_writable(m->file)) return -EACCES;
    return m->file->kind == DESCRIPTION_FILE ? 0 : -ENODEV;
}

static int take_place_of(void *start, struct mapping *m) {
    struct range range = {0};
    const int error = isolate(start, m->size, &range);
    const struct mapping *last = find((char *)start + m->size - 1);
    if (error == -EINVAL) return error;
    if (error < 0 || last == nullptr || last->block != range.block)
        kernel_unsupported("mmap", "MAP_FIXED can only replace a part of an earlier mapping");
    remove_range(&range, true);
    m->block = range.block;
    m->start = start;
    kernel_hooks.zero_pages(start, m->size);
    return 0;
}

/* Every address outside the process's area for mappings counts as occupied. */
static int take_free_place(void *start, struct mapping *m) {
    if (!is_aligned((uintptr_t)start)) return -EINVAL;
    m->start = kernel_hooks.take_pages_at(start, m->size);
    return m->start != nullptr ? 0 : -EEXIST;
}

static void require(long result) {
    if (result < 0) kernel_hooks.shortage("map a file of a node");
}

static int attach_file(struct mapping *m) {
    const int error = page_cache_open(m->file->file, &m->cached);
    if (error < 0) return error;
    if (writes_file(m)) page_cache_watch(m->cached);
    const int type = is_shared_file(m) ? MAP_SHARED : MAP_PRIVATE;
    require(REAL(mmap, m->start, m->size, m->protection & ACCESS, type | MAP_FIXED | MAP_NORESERVE,
                 m->cached->memory, m->offset));
    return 0;
}

/* Places a mapping that has its size, protection, flags and file. */
static void *map(struct mapping wanted, void *start, off_t offset) {
    int error = 0;
    wanted.block = ++last_block;
    wanted.offset = (uint64_t)offset;
    cut(&wanted);
    if (wanted.flags & MAP_FIXED_NOREPLACE) error = take_free_place(start, &wanted);
    else if (wanted.flags & MAP_FIXED) error = take_place_of(start, &wanted);
    else wanted.start = kernel_hooks.take_pages(wanted.size);
    if (wanted.start == nullptr) return map_failure(error < 0 ? error : lack_addresses());
    if (wanted.file != nullptr) error = attach_file(&wanted);
    if (error < 0) {
        kernel_hooks.release_pages(wanted.start, wanted.size);
        return map_failure(error);
    }
    add(wanted);
    if (wanted.is_cut) bound_size(wanted.cached);
    return wanted.start;
}

REPLACES void *mmap(void *start, size_t size, int protection, int flags, int descriptor,
                    off_t offset) {
    if (protection & PROT_EXEC) kernel_unsupported("mmap", "memory cannot be executable");
    struct mapping wanted = {.size = whole_pages(size), .protection = protection, .flags = flags};
    int error = 0;
    if (!(flags & MAP_ANONYMOUS)) {
        wanted.file = description_of(descriptor);
        if (wanted.file != nullptr && wanted.file->kind == DESCRIPTION_ZERO) wanted.file = nullptr;
        else error = check_file(&wanted);
    }
    if (wanted.size == 0 || offset < 0 || !is_aligned((uintptr_t)offset) ||
        (flags & MAP_TYPE) == 0 || (flags & MAP_TYPE) > MAP_SHARED_VALIDATE)
        error = -EINVAL;
    if (error == 0 && wanted.file != nullptr &&
        (uint64_t)offset > INT64_MAX - min(wanted.size, kernel_hooks.file_mapping_max))
        error = -EOVERFLOW;
    return error < 0 ? map_failure(error) : map(wanted, start, offset);
}
REPLACES_ALSO(mmap, mmap64);

REPLACES int munmap(void *start, size_t size) {
    struct range range = {0};
    const int error = size == 0 ? -EINVAL : isolate(start, size, &range);
    if (error == 0) remove_range(&range, false);
    return int_result(error == -ENOMEM ? 0 : error);
}

/* The kernel moves the pages of a file, so that those of a private mapping keep their stores. */
static void *move(struct mapping *m, size_t size) {
    struct mapping moved = {.size = size, .file = m->file, .offset = m->offset};
    cut(&moved);
    char *start = kernel_hooks.take_pages(moved.size);
    if (start == nullptr) return map_failure(lack_addresses());
    if (m->file == nullptr) memcpy(start, m->start, m->size);
    else require(REAL(mremap, m->start, m->size, moved.size, MREMAP_MAYMOVE | MREMAP_FIXED, start));
    kernel_hooks.release_pages(m->start, m->size);
    m->block = ++last_block;
    m->start = start;
    m->size = moved.size;
    m->is_cut = moved.is_cut;
    if (m->file != nullptr) bound_size(m->cached);
    return start;
}

REPLACES void *mremap(void *start, size_t old_size, size_t new_size, int flags, ...) {
    if (flags & ~MREMAP_MAYMOVE) kernel_unsupported("mremap", "only MREMAP_MAYMOVE is simulated");
    old_size = whole_pages(old_size);
    new_size = whole_pages(new_size);
    struct range range = {0};
    const int error = old_size == 0 || new_size == 0 ? -EINVAL : isolate(start, old_size, &range);
    if (error < 0) return map_failure(error == -ENOMEM ? -EFAULT : error);
    if (new_size > old_size) return flags != 0 ? move(find(start), new_size) : map_failure(-ENOMEM);
    const struct mapping *tail = find(range.start + new_size);
    if (new_size < old_size && tail != nullptr && tail->block == range.block)
        munmap(range.start + new_size, old_size - new_size);
    return start;
}

/* Anonymous memory is not protected, because that of a constructor is a part of the heap. */
static int protect(struct mapping *m, int protection) {
    if (is_shared_file(m) && (protection & PROT_WRITE) && !description_is_writable(m->file))
        return -EACCES;
    m->protection = protection;
    if (writes_file(m)) page_cache_watch(m->cached);
    if (m->file != nullptr) require(REAL(mprotect, m->start, m->size, protection & ACCESS));
    return 0;
}

REPLACES int mprotect(void *start, size_t size, int protection) {
    constexpr int PROCESSOR_BITS = 0x38; /* PROT_SEM, and PROT_BTI and PROT_MTE of AArch64. */
    if (protection & PROT_EXEC) kernel_unsupported("mprotect", "memory cannot be executable");
    if (protection & ~(ACCESS | PROT_GROWSDOWN | PROCESSOR_BITS)) return int_result(-EINVAL);
    struct range range = {0};
    int error = isolate(start, size, &range);
    if (error < 0) return int_result(error == -ENOMEM ? 0 : error); /* It may be from malloc(). */
    for (struct mapping *m = mappings; m != nullptr && error == 0; m = m->next)
        if (is_inside(m, &range)) error = protect(m, protection);
    return int_result(error);
}

static int sync_pages(const struct mapping *m, const char *start, size_t size) {
    const uint64_t offset = m->offset + (size_t)(start - m->start);
    /* NOLINTNEXTLINE(clang-analyzer-core.NullDereference): a shared mapping of a file has one. */
    return kernel_host->msync(kernel_host, m->file->file, offset, offset + size);
}

/* The size of a mapping together with those that continue it, as after mprotect(). */
static size_t joined_size(const struct mapping *m) {
    for (size_t size = m->size;;) {
        const struct mapping *next = find(m->start + size);
        if (next == nullptr || !is_shared_file(next) || !is_shared_file(m) ||
            next->cached != m->cached || next->offset != m->offset + size)
            return size;
        size += next->size;
    }
}

/* Like sync_file_range(), MS_ASYNC makes nothing durable. Other threads may change the mappings during
 * each sync. */
REPLACES int msync(void *start, size_t size, int flags) {
    const int kind = flags & ~MS_INVALIDATE;
    if (!is_aligned((uintptr_t)start) || (kind != 0 && kind != MS_SYNC && kind != MS_ASYNC))
        return int_result(-EINVAL);
    size = whole_pages(size);
    for (const char *at = start;;) {
        const struct mapping *m = find(at);
        if (m == nullptr) return int_result(size > 0 ? -ENOMEM : 0);
        const size_t joined = joined_size(m), part = min(size, joined - (size_t)(at - m->start));
        const bool is_cut = find(m->start + joined - 1)->is_cut;
        const int error = is_shared_file(m) && kind == MS_SYNC ? sync_pages(m, at, part) : 0;
        if (error < 0 || part == size || is_cut) return int_result(error);
        at += part;
        size -= part;
    }
}

/* Only one advice changes what a program sees: MADV_DONTNEED discards the stores to private memory. */
REPLACES int madvise(void *start, size_t size, int advice) {
    constexpr int ADVICE_MAX = 25; /* MADV_COLLAPSE of Linux 6.1, which uname() reports. */
    if (!is_aligned((uintptr_t)start) || advice < 0 || advice > ADVICE_MAX ||
        (advice > MADV_DONTNEED && advice < MADV_FREE))
        return int_result(-EINVAL);
    if (advice != MADV_DONTNEED) return 0;
    /* After mprotect(), the range may consist of several mappings. */
    const uintptr_t begin = (uintptr_t)start, end = begin + whole_pages(size);
    for (const struct mapping *m = mappings; m != nullptr; m = m->next) {
        const uintptr_t first = begin > (uintptr_t)m->start ? begin : (uintptr_t)m->start;
        const uintptr_t last = min(end, (uintptr_t)m->start + m->size);
        if (first >= last || (m->flags & MAP_SHARED)) continue;
        if (m->file == nullptr) kernel_hooks.zero_pages((void *)first, last - first);
        else REAL(madvise, first, last - first, MADV_DONTNEED);
    }
    return 0;
}

/* Nothing is ever swapped out. libunwind asks this before it reads a stack. */
REPLACES int mincore(void *start, size_t size, unsigned char *out) {
    if (!is_aligned((uintptr_t)start)) return int_result(-EINVAL);
    memset(out, 1, whole_pages(size) / (size_t)getpagesize());
    return 0;
}

REPLACES int mlock(const void *start, size_t size) {
    (void)start, (void)size;
    return 0;
}
REPLACES_ALSO(mlock, munlock);
REPLACES_ALSO(mlock, mlockall);
REPLACES_ALSO(mlock, munlockall);
REPLACES_ALSO(mlock, posix_madvise);
