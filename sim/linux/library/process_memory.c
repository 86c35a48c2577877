/* process_memory.c - maps the parts of an address space when they are first used. */
#include "process_memory.h"

#include <malloc.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "process_constructors.h"
#include "runtime_services.h"

#define GIB ((uintptr_t)1 << 30)

/* Each runtime has an area of MEMORY_SPACES spaces, after one whose first page marks it as taken. The
 * areas lie between 32 and 81 TiB, where neither Linux, Go nor AddressSanitizer puts anything. */
constexpr int AREAS = 8;
static const uintptr_t first_area = 32 * 1024 * GIB, space_size = 32 * GIB;
static const uintptr_t stacks_offset = 2 * GIB, pages_offset = 16 * GIB;
static uintptr_t area;

struct memory_space *memory_current;

static long map(uintptr_t at, size_t size, int flags) {
    return REAL(mmap, at, size, PROT_READ | PROT_WRITE,
                MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE | flags, -1);
}

static void unmap(uintptr_t at, size_t size) { REAL(munmap, at, size); }

/* An old kernel, or an emulator, takes the address as a mere hint. */
static bool try_map_at(uintptr_t at, size_t size) {
    long result = map(at, size, MAP_FIXED_NOREPLACE);
    if (result >= 0 && (uintptr_t)result != at) unmap((uintptr_t)result, size);
    return (uintptr_t)result == at;
}

static void map_at(const char *at, size_t size) {
    if (!try_map_at((uintptr_t)at, size)) runtime_services->shortage("map the memory of a node");
}

static size_t whole_pages(size_t size) {
    const size_t page = (size_t)getpagesize();
    return (size + page - 1) & ~(page - 1);
}

bool memory_claim(bool is_node) {
    for (uintptr_t i = 0; i < AREAS; i++) {
        area = first_area + (is_node ? i : AREAS - 1 - i) * (MEMORY_SPACES + 1) * space_size;
        if (try_map_at(area, whole_pages(1))) return true;
    }
    return false;
}

void memory_assign(struct memory_space *space, uint32_t number) {
    space->base = (char *)(area + (number + 1) * space_size);
}

/* ---- heaps and stacks ---- */

constexpr int HEAP_STEP = 256 << 10;
constexpr int HEAP_KEPT = 4 << 20;

char *memory_heap(enum heap_id heap) {
    return memory_current->base + (size_t)heap * THREADED_HEAP_SIZE;
}

void memory_grow_heap(enum heap_id heap, size_t size) {
    size_t *mapped = &memory_current->mapped[heap];
    if (size <= *mapped) return;
    size = (size + HEAP_STEP - 1) / HEAP_STEP * HEAP_STEP;
    map_at(memory_heap(heap) + *mapped, size - *mapped);
    *mapped = size;
}

void memory_clear_heap(enum heap_id heap, size_t size) {
    size_t *mapped = &memory_current->mapped[heap];
    if (*mapped > HEAP_KEPT) {
        unmap((uintptr_t)memory_heap(heap) + HEAP_KEPT, *mapped - HEAP_KEPT);
        *mapped = HEAP_KEPT;
    }
    memset(memory_heap(heap), 0, size < *mapped ? size : *mapped);
}

/* A large frame skips a small gap, and lands in another stack. There is no room for a large gap below
 * each possible stack, so each new one halves the largest gap: it skips as many slots from the top as
 * the reversed bits of its index say. */
static size_t stack_slot(uint32_t index) {
    static_assert((THREADED_THREADS_MAX & (THREADED_THREADS_MAX - 1)) == 0, "a power of two");
    size_t slot = index < THREADED_THREADS_MAX ? THREADED_THREADS_MAX : 0;
    for (size_t step = THREADED_THREADS_MAX / 2; index > 0; index /= 2, step /= 2)
        slot -= index % 2 * step;
    return slot;
}

char *memory_stack(uint32_t index) {
    constexpr int PAGE_MAX = 64 << 10;
    const size_t slot_size =
        (pages_offset - stacks_offset) / SCHEDULER_STACKS / PAGE_MAX * PAGE_MAX;
    char *stack = memory_current->base + stacks_offset + (stack_slot(index) + 1) * slot_size -
                  THREADED_STACK_SIZE;
    if (index == memory_current->stack_count) {
        map_at(stack, THREADED_STACK_SIZE);
        /* Most threads use a few kilobytes, for which a huge page would be a waste. */
        REAL(madvise, stack, THREADED_STACK_SIZE, MADV_NOHUGEPAGE);
        memory_current->stack_count++;
    }
    return stack;
}

bool memory_is_among_stacks(uintptr_t address) {
    return address - (uintptr_t)memory_current->base - stacks_offset < pages_offset - stacks_offset;
}

/* ---- pages ---- */

/* The pages in use, in ascending order. */
static struct extent {
    struct extent *next;
    uintptr_t begin, end;
} *extents;

static bool insert_extent(struct extent **at, uintptr_t begin, uintptr_t end) {
    struct extent *extent = malloc(sizeof *extent);
    if (extent == nullptr) return false;
    *extent = (struct extent){*at, begin, end};
    *at = extent;
    return true;
}

/* What a constructor maps must be swapped like its other memory, so it comes from its heap. An
 * allocator maps far more than that can hold, but no process will use it if the constructors are
 * repeated. */
static void *take_for_constructor(size_t size) {
    if (constructors_promise_repetition()) return kernel_map_shared(0, size);
    void *pages = memalign(whole_pages(1), size);
    return pages != nullptr ? memset(pages, 0, size) : nullptr;
}

void *memory_take_pages(size_t size) {
    if (size == 0 || size > space_size - pages_offset) return nullptr;
    size = whole_pages(size);
    if (memory_current == nullptr) return take_for_constructor(size);
    uintptr_t begin = (uintptr_t)memory_current->base + pages_offset;
    struct extent **at = &extents;
    for (; *at != nullptr && (*at)->begin - begin < size; at = &(*at)->next) begin = (*at)->end;
    if (begin + size > (uintptr_t)memory_current->base + space_size) return nullptr;
    if (!insert_extent(at, begin, begin + size)) return nullptr;
    map_at((char *)begin, size);
    return (void *)begin;
}

void *memory_take_pages_at(void *pages, size_t size) {
    const uintptr_t begin = (uintptr_t)pages;
    if (memory_current == nullptr) return nullptr;
    const uintptr_t offset = begin - (uintptr_t)memory_current->base;
    if (offset < pages_offset || offset > space_size || size > space_size - offset) return nullptr;
    struct extent **at = &extents;
    while (*at != nullptr && (*at)->end <= begin) at = &(*at)->next;
    if (*at != nullptr && (*at)->begin < begin + size) return nullptr;
    if (!insert_extent(at, begin, begin + size)) return nullptr;
    map_at(pages, size);
    return pages;
}

void memory_replace_pages(void *pages, size_t size) {
    if (map((uintptr_t)pages, size, MAP_FIXED) < 0)
        runtime_services->shortage("map the memory of a node");
}

/* An allocator discards large ranges, most of which it has never touched. */
void memory_zero_pages(void *pages, size_t size) {
    constexpr int WRITTEN_MAX = 64 << 10;
    if (size <= WRITTEN_MAX) memset(pages, 0, size);
    else memory_replace_pages(pages, size);
}

void memory_release_pages(void *pages, size_t size) {
    const uintptr_t begin = (uintptr_t)pages, end = begin + whole_pages(size);
    for (struct extent **at = &extents, *e; (e = *at) != nullptr && e->begin < end;) {
        if (e->end > end && insert_extent(&e->next, end, e->end)) e->end = end;
        if (e->end > begin) {
            const uintptr_t kept_end = e->begin > begin ? e->begin : begin;
            unmap(kept_end, e->end - kept_end);
            e->end = kept_end;
        }
        if (e->begin < e->end) {
            at = &e->next;
        } else {
            *at = e->next;
            free(e);
        }
    }
}

/* The list is not followed, because a process that has crashed may have damaged it. */
void memory_drop_pages(void) {
    if (extents != nullptr)
        unmap((uintptr_t)memory_current->base + pages_offset, space_size - pages_offset);
}
