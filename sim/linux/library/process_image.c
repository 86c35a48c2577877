/* process_image.c - copies the blocks of the globals that some process has ever changed.
 *
 * A block is cold until a swap finds that it differs from its first value, and hot from then on.
 * Comparing is several times faster than copying out and in, because nothing is written. Most cold
 * blocks hold only zeros, whose untouched pages even share their lines of the cache. Which
 * blocks are hot affects nothing but the speed. */
#include "process_image.h"

#include <string.h>

#include "process_memory.h"
#include "runtime_objects.h"

constexpr int BLOCK_SIZE = 256;
constexpr int RANGES_MAX = 4 * RUNTIME_OBJECTS_MAX;

struct ranges {
    struct range {
        uintptr_t begin;
        size_t size;
    } items[RANGES_MAX];
    size_t count;
};

struct span {
    char *at;
    size_t size;
    size_t offset; /* In an image. */
};

struct spans {
    struct span *items;
    size_t count;
};

enum block_state { BLOCK_COLD, BLOCK_ZERO /* Cold, and of full size. */, BLOCK_HOT, BLOCK_STATES };

struct image {
    struct image *next;
    alignas(64) char bytes[]; /* Only the hot blocks are valid. */
};

/* It belongs to no process. */
static struct layout {
    struct ranges included, excluded;
    size_t size;
    struct spans blocks;
    enum block_state *states;
    struct spans
        merged[BLOCK_STATES]; /* The blocks of each state, joined where they are adjacent. */
    char *first_values;
    struct image *images;
} *layout;

/* ---- the ranges ---- */

static void add_range(struct ranges *ranges, const void *begin, size_t size) {
    if (ranges->count == RANGES_MAX)
        threaded_panic("too many segments", "its libraries have too many writable segments");
    if (size > 0) ranges->items[ranges->count++] = (struct range){(uintptr_t)begin, size};
}

/* The priority puts this before the constructors that exclude something. */
__attribute__((constructor(101))) static void create_layout(void) {
    layout = kernel_map_shared(0, sizeof *layout);
}

void image_add(void *begin, size_t size) { add_range(&layout->included, begin, size); }

/* Each object file of an instrumented library excludes the same counters. */
void image_exclude(const void *begin, size_t size) {
    struct ranges *excluded = &layout->excluded;
    if (excluded->count == 0 || excluded->items[excluded->count - 1].begin != (uintptr_t)begin)
        add_range(excluded, begin, size);
}

bool image_excludes(const void *address) {
    const struct ranges *excluded = &layout->excluded;
    for (size_t i = 0; i < excluded->count; i++)
        if ((uintptr_t)address - excluded->items[i].begin < excluded->items[i].size) return true;
    return false;
}

static void subtract(struct ranges *ranges, struct range hole) {
    const uintptr_t hole_end = hole.begin + hole.size;
    for (size_t i = 0, count = ranges->count; i < count; i++) {
        struct range *range = &ranges->items[i];
        const uintptr_t end = range->begin + range->size;
        if (hole_end <= range->begin || end <= hole.begin) continue;
        range->size = hole.begin > range->begin ? hole.begin - range->begin : 0;
        if (hole_end < end) add_range(ranges, (void *)hole_end, end - hole_end);
    }
}

/* The addresses of imported functions are constant, because all were bound at once. */
static void exclude_constants(const struct runtime_object *object) {
    constexpr int RESERVED_ENTRIES = 3;
    const ElfW(Phdr) *relro = runtime_object_segment(object, PT_GNU_RELRO);
    if (relro != nullptr) image_exclude((void *)(object->base + relro->p_vaddr), relro->p_memsz);
    const void *table = runtime_object_table(object, DT_PLTGOT);
    const size_t count = runtime_object_value(object, DT_PLTRELSZ) / sizeof(ElfW(Rela));
    if (count > 0) image_exclude(table, (RESERVED_ENTRIES + count) * sizeof(void *));
}

void image_add_libraries(void) {
    for (size_t i = 0; i < runtime_object_count; i++) {
        const struct runtime_object *object = &runtime_objects[i];
        for (size_t s = 0; s < object->segment_count; s++) {
            const ElfW(Phdr) *segment = &object->segments[s];
            if (segment->p_type == PT_LOAD && (segment->p_flags & PF_W))
                image_add((void *)(object->base + segment->p_vaddr), segment->p_memsz);
        }
        exclude_constants(object);
    }
}

/* ---- the blocks ---- */

/* A block has the same alignment in an image as in memory, which makes copies faster. */
static void cut_into_blocks(const struct range *range) {
    layout->size += (range->begin - layout->size) % BLOCK_SIZE;
    for (char *at = (char *)range->begin, *end = at + range->size; at < end;) {
        size_t size = BLOCK_SIZE - (uintptr_t)at % BLOCK_SIZE;
        if (size > (size_t)(end - at)) size = (size_t)(end - at);
        layout->blocks.items[layout->blocks.count++] = (struct span){at, size, layout->size};
        layout->size += size;
        at += size;
    }
}

static void merge_blocks(void) {
    for (size_t state = 0; state < BLOCK_STATES; state++) layout->merged[state].count = 0;
    for (size_t i = 0; i < layout->blocks.count; i++) {
        const struct span *block = &layout->blocks.items[i];
        struct spans *spans = &layout->merged[layout->states[i]];
        struct span *last = &spans->items[spans->count > 0 ? spans->count - 1 : 0];
        if (spans->count > 0 && last->at + last->size == block->at &&
            last->offset + last->size == block->offset)
            last->size += block->size;
        else spans->items[spans->count++] = *block;
    }
}

static bool has_changed(const struct span *span) {
    return memcmp(span->at, layout->first_values + span->offset, span->size) != 0;
}

void image_freeze(void) {
    struct ranges *ranges = &layout->included;
    size_t capacity = 0;
    for (size_t i = 0; i < layout->excluded.count; i++) subtract(ranges, layout->excluded.items[i]);
    for (size_t i = 0; i < ranges->count; i++) capacity += ranges->items[i].size / BLOCK_SIZE + 2;
    layout->blocks.items = kernel_map_shared(0, capacity * sizeof(struct span));
    layout->states = kernel_map_shared(0, capacity * sizeof *layout->states);
    for (size_t state = 0; state < BLOCK_STATES; state++)
        layout->merged[state].items = kernel_map_shared(0, capacity * sizeof(struct span));
    for (size_t i = 0; i < ranges->count; i++) cut_into_blocks(&ranges->items[i]);
    layout->first_values = kernel_map_shared(0, layout->size);
    for (size_t i = 0; i < layout->blocks.count; i++) {
        const struct span *block = &layout->blocks.items[i];
        if (has_changed(block))
            memcpy(layout->first_values + block->offset, block->at, block->size);
        else if (block->size == BLOCK_SIZE) layout->states[i] = BLOCK_ZERO;
    }
    merge_blocks();
}

/* ---- swapping ---- */

struct image *image_new(void) {
    struct image *image = kernel_map_shared(0, sizeof *image + layout->size);
    image->next = layout->images;
    layout->images = image;
    return image;
}

static void heat_changed_blocks(void) {
    for (size_t i = 0; i < layout->blocks.count; i++) {
        const struct span *block = &layout->blocks.items[i];
        if (layout->states[i] == BLOCK_HOT || !has_changed(block)) continue;
        layout->states[i] = BLOCK_HOT;
        for (struct image *image = layout->images; image != nullptr; image = image->next)
            memcpy(image->bytes + block->offset, layout->first_values + block->offset, block->size);
    }
    merge_blocks();
}

/* This loop is the main cost of a swap. Without a branch or a second operand, it is several times
 * faster than memcmp(). */
#ifdef __x86_64__
__attribute__((target_clones("avx2", "default")))
#endif
static bool are_zero(const struct spans *spans) {
    typedef uint64_t vector __attribute__((vector_size(BLOCK_SIZE / 8)));
    vector bits = {0};
    for (const struct span *s = spans->items; s < spans->items + spans->count; s++) {
        const vector *v = (const vector *)s->at, *end = (const vector *)(s->at + s->size);
        for (; v < end; v += 8) bits |= v[0] | v[1] | v[2] | v[3] | v[4] | v[5] | v[6] | v[7];
    }
    return (bits[0] | bits[1] | bits[2] | bits[3]) == 0;
}

static bool are_unchanged(const struct spans *spans) {
    for (size_t i = 0; i < spans->count; i++)
        if (has_changed(&spans->items[i])) return false;
    return true;
}

void image_swap(struct image *out, const struct image *in) {
    const struct spans *merged = layout->merged, *hot = &merged[BLOCK_HOT];
    if (!are_zero(&merged[BLOCK_ZERO]) || !are_unchanged(&merged[BLOCK_COLD]))
        heat_changed_blocks();
    const char *values = in != nullptr ? in->bytes : layout->first_values;
    for (const struct span *s = hot->items; s < hot->items + hot->count; s++) {
        if (out != nullptr) memcpy(out->bytes + s->offset, s->at, s->size);
        memcpy(s->at, values + s->offset, s->size);
    }
}
