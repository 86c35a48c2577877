/* process_heap.c - a free list for each size class, and untouched memory after the last block.
 *
 * A process lives for moments, so blocks are never merged. The same calls give the same addresses
 * and contents in every run, even if the program reads memory that it has not written. */
#include "process_heap.h"

#include <errno.h>
#include <malloc.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "linux/kernel/threads/scheduler.h"
#include "process_failure.h"
#include "process_image.h"

/* Classes are 16 bytes apart up to SMALL_MAX. Above it there are four for each power of two. */
constexpr int ALIGNMENT = 16;
constexpr int SMALL_MAX = 1024;
constexpr int SMALL_CLASSES = SMALL_MAX / ALIGNMENT + 1;
constexpr int CLASSES = 148;

enum block_state : uint16_t { BLOCK_USED = 0x5573, BLOCK_FREE = 0x4672 };

/* It precedes each block. */
struct block_header {
    enum block_state state;
    uint8_t size_class, heap;
    uint32_t offset; /* Not 0: this aligned block lies so far inside another one. */
    union {
        uint64_t size;
        void *next_free; /* It is not in the block, whose first word is filled like the others. */
    };
};

static struct heap {
    char *begin;
    size_t used, allocated;
    void *free_lists[CLASSES];
} heaps[HEAP_COUNT];

const char heap_limit_kind[] = KERNEL_FULL_HEAP;
const char heap_limit_message[] = "the heap exceeds raftsim's limit of 1 GiB";

/* ---- the heap of the constructors ---- */

constexpr int CONSTRUCTOR_HEAP_SIZE = 64 << 20;
constexpr int CONSTRUCTOR_HEAP = HEAP_COUNT;
static const uintptr_t constructor_heap_hint = (uintptr_t)31 << 40;

/* libstdc++ reserves about 72 kB for the exceptions that it throws when malloc() fails, as ours never
 * does for such sizes. Its first word is its size. */
static struct {
    size_t *block, size;
} emergency_pool;

static void note_emergency_pool(void *block, size_t size) {
    constexpr int POOL_MIN = 70 << 10;
    constexpr int POOL_MAX = 74 << 10;
    if (emergency_pool.block != nullptr || size < POOL_MIN || size > POOL_MAX) return;
    emergency_pool.block = block;
    emergency_pool.size = size;
}

void heap_allocate_constants(void (*function)(void)) {
    struct heap *heap = &heaps[HEAP_MAIN];
    const size_t before = heap->used;
    memset((void *)heap->free_lists, 0, sizeof heap->free_lists);
    function();
    memset((void *)heap->free_lists, 0, sizeof heap->free_lists);
    image_exclude(heap->begin + before, heap->used - before);
}

static size_t size_before_constructors;

char *heap_begin_constructors(size_t *size) {
    *size = size_before_constructors = heaps[HEAP_MAIN].used;
    return heaps[HEAP_MAIN].begin;
}

void heap_end_constructors(bool are_repeated) {
    image_add(heaps[HEAP_MAIN].begin,
              are_repeated ? size_before_constructors : heaps[HEAP_MAIN].used);
    if (emergency_pool.block != nullptr && *emergency_pool.block == emergency_pool.size)
        image_exclude(emergency_pool.block, emergency_pool.size);
    memset(heaps, 0, sizeof heaps);
}

/* ---- the heaps of a process ---- */

void heap_start(void) {
    for (enum heap_id id = 0; id < HEAP_COUNT; id++)
        heaps[id] = (struct heap){.begin = memory_heap(id)};
}

void heap_drop(void) {
    for (enum heap_id id = 0; id < HEAP_COUNT; id++) memory_clear_heap(id, heaps[id].used);
}

size_t heap_allocated_bytes(void) { return heaps[HEAP_MAIN].allocated; }

/* Rounds the size up to that of its class. REQUIRES: it is at most THREADED_HEAP_SIZE. */
static unsigned classify(size_t *size) {
    if (*size <= SMALL_MAX) {
        *size = *size == 0 ? ALIGNMENT : (*size + ALIGNMENT - 1) / ALIGNMENT * ALIGNMENT;
        return (unsigned)(*size / ALIGNMENT);
    }
    const unsigned power = 63 - (unsigned)__builtin_clzl(*size - 1), shift = power - 2;
    const size_t quarters = ((*size - 1) >> shift) + 1; /* From 5 to 8. */
    *size = quarters << shift;
    return SMALL_CLASSES + (power - 10) * 4 + (unsigned)(quarters - 5);
}

static struct block_header *header_of(void *block) { return (struct block_header *)block - 1; }

static struct block_header *extend(enum heap_id id, size_t size) {
    struct heap *heap = &heaps[id];
    const size_t limit = memory_current != nullptr ? THREADED_HEAP_SIZE : CONSTRUCTOR_HEAP_SIZE;
    if (size > limit - heap->used) return nullptr;
    if (memory_current != nullptr) memory_grow_heap(id, heap->used + size);
    else if (heap->begin == nullptr) heap->begin = kernel_map_shared(constructor_heap_hint, limit);
    heap->used += size;
    return (struct block_header *)(heap->begin + heap->used - size);
}

static void *try_allocate(size_t wanted, bool is_zeroed) {
    if (wanted > THREADED_HEAP_SIZE) return nullptr;
    const enum heap_id id =
        scheduler_is_quiet() && memory_current != nullptr ? HEAP_SIDE : HEAP_MAIN;
    size_t size = wanted;
    const unsigned size_class = classify(&size);
    void *block = heaps[id].free_lists[size_class];
    if (block != nullptr) {
        heaps[id].free_lists[size_class] = header_of(block)->next_free;
        header_of(block)->state = BLOCK_USED;
        header_of(block)->size = size;
        heaps[id].allocated += size;
        return is_zeroed ? memset(block, 0, wanted) : block;
    }
    struct block_header *header = extend(id, sizeof *header + size);
    if (header == nullptr) return nullptr;
    *header =
        (struct block_header){.state = BLOCK_USED,
                              .size_class = (uint8_t)size_class,
                              .heap = memory_current != nullptr ? (uint8_t)id : CONSTRUCTOR_HEAP,
                              .size = size};
    heaps[id].allocated += size;
    if (memory_current == nullptr) note_emergency_pool(header + 1, wanted);
    return header + 1;
}

void *heap_try_allocate(size_t size) { return try_allocate(size, false); }

/* Linux grants a huge block, such as a buffer for a torn length field, and pays only for the pages in use.
 * One such block at a time lies outside the heap. Only its start is usable, which can hold any file, so
 * that a node cannot fill the real memory. */
constexpr int HUGE_USABLE = 256 << 20;
static struct block_header *huge;

static void *allocate_huge(size_t size) {
    if (size <= HUGE_USABLE || huge != nullptr || memory_current == nullptr) return nullptr;
    huge = memory_take_pages(sizeof *huge + size);
    if (huge == nullptr) return nullptr;
    REAL(mprotect, (char *)huge + HUGE_USABLE, sizeof *huge + size - HUGE_USABLE, PROT_NONE);
    *huge = (struct block_header){.state = BLOCK_USED, .size = size};
    return huge + 1;
}

bool heap_is_in_huge_block(uintptr_t address) {
    return huge != nullptr && address - (uintptr_t)(huge + 1) < huge->size;
}

/* Only a request that no real machine would grant fails as it would there. Otherwise the program
 * would report the limit of the simulator as an error of its own. */
static void *allocate(size_t size, bool is_zeroed) {
    const size_t impossible = (size_t)1 << 40;
    void *block = try_allocate(size, is_zeroed);
    if (block == nullptr && size < impossible) block = allocate_huge(size);
    if (block != nullptr) return block;
    if (size < impossible)
        threaded_panic(heap_limit_kind, memory_current != nullptr
                                            ? heap_limit_message
                                            : "the heap exceeds raftsim's limit of 64 MiB");
    errno = ENOMEM;
    return nullptr;
}

/* ---- the functions of the C library ---- */

REPLACES void *malloc(size_t size) { return allocate(size, false); }

REPLACES void *calloc(size_t count, size_t size) {
    return allocate(ckd_mul(&size, count, size) ? SIZE_MAX : size, true);
}

/* The scheduler frees the record of an ended thread outside any thread, where it cannot be halted. */
static void refuse_free(const struct block_header *header) {
    if (!scheduler_is_in_thread() && memory_current != nullptr)
        failure_report(SITE_NONE, "corrupt heap",
                       "a buffer overflow or a use after free has overwritten the "
                       "record of a thread");
    else if (header->state == BLOCK_FREE) threaded_panic("double free", "a block is freed twice");
    else threaded_panic("invalid free", "free() gets no block, or one after a buffer overflow");
}

/* Returns false if the block was not in use. */
static bool mark_free(struct block_header *header) {
    if (header->state != BLOCK_USED) {
        refuse_free(header);
        return false;
    }
    header->state = BLOCK_FREE;
    return true;
}

/* A use after free must not read the old value. Few objects are larger than FILLED_MAX, but many
 * buffers are. */
REPLACES void free(void *block) {
    constexpr int FILLED_MAX = 4096;
    if (block == nullptr) return;
    struct block_header *header = header_of(block);
    if (!mark_free(header)) return;
    memset(block, HEAP_FILL_BYTE, header->size < FILLED_MAX ? header->size : FILLED_MAX);
    if (header->offset != 0) {
        block = (char *)block - header->offset;
        header = header_of(block);
        if (!mark_free(header)) return;
    }
    if (header == huge) {
        huge = nullptr;
        memory_release_pages(header, sizeof *header + header->size);
        return;
    }
    /* Using a constructor's block again would only enlarge what is swapped. */
    if (header->heap == CONSTRUCTOR_HEAP && memory_current != nullptr) return;
    struct heap *heap = &heaps[header->heap == HEAP_SIDE ? HEAP_SIDE : HEAP_MAIN];
    heap->allocated -= header->size;
    header->next_free = heap->free_lists[header->size_class];
    heap->free_lists[header->size_class] = block;
}
REPLACES_ALSO(free, free_sized);
REPLACES_ALSO(free, free_aligned_sized);

REPLACES size_t malloc_usable_size(void *block) {
    return block != nullptr ? header_of(block)->size : 0;
}

REPLACES void *realloc(void *block, size_t size) {
    if (block == nullptr) return malloc(size);
    if (header_of(block)->state != BLOCK_USED) refuse_free(header_of(block));
    const size_t old_size = malloc_usable_size(block);
    if (size > 0 && size <= old_size) return block;
    void *moved = size > 0 ? malloc(size) : nullptr;
    if (moved != nullptr) memcpy(moved, block, old_size);
    if (moved != nullptr || size == 0) free(block);
    return moved;
}

REPLACES void *memalign(size_t alignment, size_t size) {
    if (alignment <= ALIGNMENT) return malloc(size);
    if ((alignment & (alignment - 1)) != 0) {
        errno = EINVAL;
        return nullptr;
    }
    char *outer = malloc(size > SIZE_MAX - alignment ? SIZE_MAX : size + alignment);
    if (outer == nullptr) return nullptr;
    const size_t offset = alignment - (uintptr_t)outer % alignment;
    *header_of(outer + offset) =
        (struct block_header){.state = BLOCK_USED, .offset = (uint32_t)offset, .size = size};
    return outer + offset;
}
REPLACES_ALSO(memalign, aligned_alloc);

REPLACES int posix_memalign(void **out, size_t alignment, size_t size) {
    if (alignment < sizeof(void *) || (alignment & (alignment - 1)) != 0) return EINVAL;
    void *block = memalign(alignment, size);
    if (block == nullptr) return ENOMEM;
    *out = block;
    return 0;
}

REPLACES void *valloc(size_t size) { return memalign((size_t)getpagesize(), size); }

REPLACES int malloc_trim(size_t kept) {
    (void)kept;
    return 0;
}
