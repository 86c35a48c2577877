#include "libc_mappings.h"

#include "libc_result.h"
#include "process_memory.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* No file is larger. Stores such as LMDB map terabytes, but must not touch what lies beyond the end
 * of the file, so those pages need no addresses. */
enum { FILE_SIZE_MAX = 256 << 20 };

struct mapping {
    uint64_t block; /* Numbers the calls of mmap(). If a mapping is split, its parts share this. */
    char *start;
    size_t size;
    size_t
        used; /* Of a file: all later bytes are 0, and their pages may never have been touched. */
    int protection, flags;
    struct description *file; /* NULL: it is anonymous. */
    uint64_t offset;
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
    return m->file != NULL && (m->flags & MAP_TYPE) != MAP_PRIVATE;
}

static bool writes_file(const struct mapping *m) {
    return is_shared_file(m) && (m->protection & PROT_WRITE);
}

/* POSIX leaves open whether a private mapping sees writes. Here it does if it has no stores to lose. */
static bool shows(const struct mapping *m, const struct description *d) {
    return m->file != NULL && m->file->id == d->id &&
           (is_shared_file(m) || !(m->protection & PROT_WRITE));
}

static struct mapping *find(const void *address) {
    struct mapping *m = mappings;
    while (m != NULL && (uintptr_t)address - (uintptr_t)m->start >= m->size) m = m->next;
    return m;
}

/* ---- from the file to its mappings ---- */

void mappings_show_write(const struct description *d, const void *bytes, size_t size,
                         uint64_t offset) {
    for (struct mapping *m = mappings; m != NULL; m = m->next) {
        const uint64_t first = offset > m->offset ? offset : m->offset;
        const uint64_t end = min(offset + size, m->offset + m->size);
        if (!shows(m, d) || first >= end) continue;
        memcpy(m->start + (first - m->offset), (const char *)bytes + (first - offset), end - first);
        if (m->used < end - m->offset) m->used = end - m->offset;
    }
}

void mappings_show_truncation(const struct description *d, uint64_t size) {
    for (struct mapping *m = mappings; m != NULL; m = m->next) {
        const size_t kept = size > m->offset ? size - m->offset : 0;
        if (!shows(m, d) || kept >= m->used) continue;
        memset(m->start + kept, 0, m->used - kept);
        m->used = kept;
    }
}

/* ---- from a mapping to its file ---- */

/* Writes the pages that differ from the file. A mapping never extends its file. */
static int write_back(struct mapping *m) {
    enum { PAGE = 4096 };
    if (!writes_file(m)) return 0;
    const int file = m->file->file;
    for (size_t done = 0; done < m->size; done += PAGE) {
        char page[PAGE];
        const long size = runtime_host->pread(runtime_host, file, page, PAGE, m->offset + done);
        if (size <= 0) return (int)size;
        if (memcmp(page, m->start + done, (size_t)size) == 0) continue;
        if (m->used < done + (size_t)size) m->used = done + (size_t)size;
        const long written = runtime_host->pwrite(runtime_host, file, m->start + done, (size_t)size,
                                                  m->offset + done);
        if (written != size) return written < 0 ? (int)written : -EIO;
    }
    return 0;
}

int mappings_write_back(const struct description *d) {
    int error = 0;
    for (struct mapping *m = mappings; m != NULL && error == 0; m = m->next)
        if (shows(m, d)) error = write_back(m);
    return error;
}

/* Two copies of the same bytes would not see each other's stores. */
static void refuse_aliases(const struct mapping *m, const char *call) {
    for (const struct mapping *other = mappings; other != NULL; other = other->next)
        if (other != m && is_shared_file(m) && is_shared_file(other) &&
            other->file->id == m->file->id && (writes_file(m) || writes_file(other)) &&
            other->offset < m->offset + m->size && m->offset < other->offset + other->size)
            runtime_unsupported(call, "two shared mappings of a file overlap, and one is writable");
}

/* ---- ranges ---- */

static struct mapping *add(struct mapping contents) {
    struct mapping *m = malloc(sizeof *m);
    if (m == NULL) threaded_panic("out of memory", "the heap has no room for another mapping");
    *m = contents;
    m->next = mappings;
    mappings = m;
    if (m->file != NULL) description_hold(m->file);
    return m;
}

static void split_at(uint64_t block, char *address) {
    struct mapping *m = find(address);
    if (m == NULL || m->block != block || m->start == address) return;
    const size_t kept = (size_t)(address - m->start);
    struct mapping *rest = add(*m);
    rest->start = address;
    rest->size -= kept;
    rest->offset += kept;
    rest->used -= min(kept, rest->used);
    m->size = kept;
    m->used = min(kept, m->used);
}

/* The parts of one block within some addresses. Its end may lie in another block (FILE_SIZE_MAX). */
struct range {
    uint64_t block;
    char *start;
    size_t size;
};

/* Splits mappings, so that each is inside the range or outside of it. */
static int isolate(void *start, size_t size, struct range *out) {
    if (!is_aligned((uintptr_t)start)) return -EINVAL;
    const struct mapping *first = find(start);
    if (first == NULL) return -ENOMEM;
    *out = (struct range){first->block, start, whole_pages(size)};
    split_at(out->block, out->start);
    split_at(out->block, out->start + out->size);
    return 0;
}

static bool is_inside(const struct mapping *m, const struct range *range) {
    return m->block == range->block && (uintptr_t)m->start - (uintptr_t)range->start < range->size;
}

/* A kernel reports no failed write here, either. */
static void remove_range(const struct range *range, bool keeps_pages) {
    for (struct mapping **link = &mappings; *link != NULL;) {
        struct mapping *m = *link;
        if (!is_inside(m, range)) {
            link = &m->next;
            continue;
        }
        write_back(m);
        if (m->file != NULL) description_release(m->file);
        if (!keeps_pages) runtime_pages_release(m->start, m->size);
        *link = m->next;
        free(m);
    }
}

/* ---- the calls ---- */

static void *map_failure(int error) {
    errno = -error;
    return MAP_FAILED;
}

static int check_file(const struct mapping *m) {
    if (m->file == NULL) return -EBADF;
    if (!description_is_readable(m->file)) return -EACCES;
    if (writes_file(m) && !description_is_writable(m->file)) return -EACCES;
    return m->file->kind == DESCRIPTION_FILE ? 0 : -ENODEV;
}

static int take_place_of(void *start, struct mapping *m) {
    struct range range = {0};
    const int error = isolate(start, m->size, &range);
    const struct mapping *last = find((char *)start + m->size - 1);
    if (error == -EINVAL) return error;
    if (error < 0 || last == NULL || last->block != range.block)
        runtime_unsupported("mmap", "MAP_FIXED can only replace a part of an earlier mapping");
    remove_range(&range, true);
    m->block = range.block;
    m->start = start;
    memory_zero_pages(start, m->size);
    return 0;
}

/* Every address outside the process's area for mappings counts as occupied. */
static int take_free_place(void *start, struct mapping *m) {
    if (!is_aligned((uintptr_t)start)) return -EINVAL;
    m->start = memory_take_pages_at(start, m->size);
    return m->start != NULL ? 0 : -EEXIST;
}

/* Places and fills a mapping that has its size, protection, flags, file and offset. */
static void *map(struct mapping wanted, void *start) {
    int error = wanted.file != NULL ? mappings_write_back(wanted.file) : 0;
    wanted.block = ++last_block;
    wanted.start = NULL;
    if (wanted.file != NULL) wanted.size = min(wanted.size, FILE_SIZE_MAX);
    if (error == 0 && (wanted.flags & MAP_FIXED_NOREPLACE)) error = take_free_place(start, &wanted);
    else if (error == 0 && (wanted.flags & MAP_FIXED)) error = take_place_of(start, &wanted);
    else if (error == 0) wanted.start = runtime_pages_take(wanted.size);
    if (wanted.start == NULL) return map_failure(error < 0 ? error : -ENOMEM);
    struct mapping *m = add(wanted);
    if (m->file == NULL) return m->start;
    refuse_aliases(m, "mmap");
    const long size =
        runtime_host->pread(runtime_host, m->file->file, m->start, m->size, m->offset);
    if (size >= 0) {
        m->used = (size_t)size;
        return m->start;
    }
    m->protection = PROT_NONE; /* Its zeros must not be written back. */
    munmap(m->start, m->size);
    return map_failure((int)size);
}

REPLACES void *mmap(void *start, size_t size, int protection, int flags, int descriptor,
                    off_t offset) {
    if (protection & PROT_EXEC) runtime_unsupported("mmap", "memory cannot be executable");
    struct mapping wanted = {.size = whole_pages(size),
                             .protection = protection,
                             .flags = flags,
                             .offset = (uint64_t)offset};
    int error = 0;
    if (!(flags & MAP_ANONYMOUS)) {
        wanted.file = description_of(descriptor);
        if (wanted.file != NULL && wanted.file->kind == DESCRIPTION_ZERO) wanted.file = NULL;
        else error = check_file(&wanted);
    }
    if (wanted.size == 0 || offset < 0 || !is_aligned((uintptr_t)offset) ||
        (flags & MAP_TYPE) == 0 || (flags & MAP_TYPE) > MAP_SHARED_VALIDATE)
        error = -EINVAL;
    return error < 0 ? map_failure(error) : map(wanted, start);
}
REPLACES_ALSO(mmap, mmap64);

REPLACES int munmap(void *start, size_t size) {
    struct range range = {0};
    const int error = size == 0 ? -EINVAL : isolate(start, size, &range);
    if (error == 0) remove_range(&range, false);
    return int_result(error == -ENOMEM ? 0 : error);
}

static void *move(struct mapping *m, size_t size) {
    struct mapping wanted = *m;
    const struct mapping old = *m;
    wanted.size = size;
    wanted.used = 0;
    wanted.flags &= ~(MAP_FIXED | MAP_FIXED_NOREPLACE);
    const int error = write_back(m);
    if (error < 0) return map_failure(error);
    m->flags = MAP_PRIVATE; /* It is no alias of its successor, and has nothing to write back. */
    void *start = map(wanted, NULL);
    if (start == MAP_FAILED) {
        m->flags = old.flags;
        return start;
    }
    if (old.file == NULL || !shows(&old, old.file)) memcpy(start, old.start, old.size);
    munmap(old.start, old.size);
    return start;
}

REPLACES void *mremap(void *start, size_t old_size, size_t new_size, int flags, ...) {
    if (flags & ~MREMAP_MAYMOVE) runtime_unsupported("mremap", "only MREMAP_MAYMOVE is simulated");
    old_size = whole_pages(old_size);
    new_size = whole_pages(new_size);
    struct range range = {0};
    const int error = old_size == 0 || new_size == 0 ? -EINVAL : isolate(start, old_size, &range);
    if (error < 0) return map_failure(error == -ENOMEM ? -EFAULT : error);
    if (new_size > old_size) return flags != 0 ? move(find(start), new_size) : map_failure(-ENOMEM);
    const struct mapping *tail = find(range.start + new_size);
    if (new_size < old_size && tail != NULL && tail->block == range.block)
        munmap(range.start + new_size, old_size - new_size);
    return start;
}

/* Protection is not enforced. It only decides whether a mapping is written back. */
REPLACES int mprotect(void *start, size_t size, int protection) {
    enum { PROCESSOR_BITS = 0x38 }; /* PROT_SEM, and PROT_BTI and PROT_MTE of AArch64. */
    if (protection & PROT_EXEC) runtime_unsupported("mprotect", "memory cannot be executable");
    if (protection & ~(PROT_READ | PROT_WRITE | PROT_GROWSDOWN | PROCESSOR_BITS))
        return int_result(-EINVAL);
    struct range range = {0};
    int error = isolate(start, size, &range);
    if (error < 0) return int_result(error == -ENOMEM ? 0 : error); /* It may be from malloc(). */
    for (struct mapping *m = mappings; m != NULL && error == 0; m = m->next) {
        if (!is_inside(m, &range)) continue;
        if (is_shared_file(m) && (protection & PROT_WRITE) && !description_is_writable(m->file))
            error = -EACCES;
        else error = write_back(m);
        if (error == 0) m->protection = protection;
        refuse_aliases(m, "mprotect");
    }
    return int_result(error);
}

/* Like sync_file_range(), MS_ASYNC makes nothing durable. MS_SYNC syncs the whole file. */
REPLACES int msync(void *start, size_t size, int flags) {
    (void)size;
    const int kind = flags & ~MS_INVALIDATE;
    if (!is_aligned((uintptr_t)start) || (kind != 0 && kind != MS_SYNC && kind != MS_ASYNC))
        return int_result(-EINVAL);
    const struct mapping *m = find(start);
    if (m == NULL) return int_result(-ENOMEM);
    if (!is_shared_file(m)) return 0;
    int error = mappings_write_back(m->file);
    if (error == 0 && (flags & MS_SYNC)) error = runtime_host->sync(runtime_host, m->file->file);
    return int_result(error);
}

/* Only one advice changes what a program sees: MADV_DONTNEED zeroes private anonymous memory. */
REPLACES int madvise(void *start, size_t size, int advice) {
    enum { ADVICE_MAX = 25 }; /* MADV_COLLAPSE of Linux 6.1, which uname() reports. */
    if (!is_aligned((uintptr_t)start) || advice < 0 || advice > ADVICE_MAX ||
        (advice > MADV_DONTNEED && advice < MADV_FREE))
        return int_result(-EINVAL);
    if (advice != MADV_DONTNEED) return 0;
    /* After mprotect(), the range may consist of several mappings. */
    const uintptr_t begin = (uintptr_t)start, end = begin + whole_pages(size);
    for (const struct mapping *m = mappings; m != NULL; m = m->next) {
        const uintptr_t first = begin > (uintptr_t)m->start ? begin : (uintptr_t)m->start;
        const uintptr_t last = min(end, (uintptr_t)m->start + m->size);
        if (first < last && m->file == NULL && !(m->flags & MAP_SHARED))
            memory_zero_pages((void *)first, last - first);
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
