/* file_contents.c - sparse files whose pages are copied on write. */
#include "file_contents.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/shortage.h"
#include "files.h"

struct file_page {
    uint32_t references; /* The blocks that have it. Only a sole owner may write to it. */
    struct file_page *next_free;
    uint8_t bytes[FILES_BLOCK];
};

static const char purpose[] = "store a simulated file";

static size_t smaller(size_t a, size_t b) { return a < b ? a : b; }

/* ---- pages ---- */

/* Pages move between file systems, so these have one pool. With it, later runs allocate nothing. */
static thread_local struct file_page *free_pages;

static struct file_page *take_page(void) {
    struct file_page *page = free_pages;
    if (page != nullptr) free_pages = page->next_free;
    else page = shortage_realloc(nullptr, sizeof *page, purpose);
    page->references = 1;
    return page;
}

static void release_page(struct file_page *page) {
    assert(page->references > 0);
    if (--page->references > 0) return;
    page->next_free = free_pages;
    free_pages = page;
}

static void unshare_page(struct file_block *block) {
    struct file_page *copy = take_page();
    memcpy(copy->bytes, block->page->bytes, block->filled);
    release_page(block->page);
    block->page = copy;
}

/* ---- blocks ---- */

/* Returns the position of the first block whose number is not less than this one. */
static uint32_t search(const struct file_contents *c, uint32_t number) {
    if (number < c->count && c->blocks[number].number == number)
        return number; /* No hole so far. */
    uint32_t low = 0, high = c->count;
    while (low < high) {
        const uint32_t middle = (low + high) / 2;
        if (c->blocks[middle].number < number) low = middle + 1;
        else high = middle;
    }
    return low;
}

static bool has_block(const struct file_contents *c, uint32_t at, uint32_t number) {
    return at < c->count && c->blocks[at].number == number;
}

static void reserve_blocks(struct file_contents *c, uint32_t count) {
    if (count <= c->capacity) return;
    c->capacity = 2 * count;
    c->blocks = shortage_realloc(c->blocks, c->capacity * sizeof *c->blocks, purpose);
}

/* Returns the block with a page of its own. */
static struct file_block *writable_block(struct file_contents *c, uint32_t number) {
    const uint32_t at = search(c, number);
    if (!has_block(c, at, number)) {
        reserve_blocks(c, c->count + 1);
        memmove(c->blocks + at + 1, c->blocks + at, (c->count++ - at) * sizeof *c->blocks);
        c->blocks[at] = (struct file_block){.number = number, .page = take_page()};
    }
    if (c->blocks[at].page->references > 1) unshare_page(&c->blocks[at]);
    return &c->blocks[at];
}

/* ---- contents ---- */

void file_contents_read(const struct file_contents *c, size_t offset, void *bytes, size_t size) {
    for (uint8_t *to = bytes; size > 0;) {
        const uint32_t number = (uint32_t)(offset / FILES_BLOCK), at = search(c, number);
        const size_t start = offset % FILES_BLOCK, count = smaller(size, FILES_BLOCK - start);
        size_t stored = 0;
        if (has_block(c, at, number) && c->blocks[at].filled > start) {
            stored = smaller(count, c->blocks[at].filled - start);
            memcpy(to, c->blocks[at].page->bytes + start, stored);
        }
        if (stored < count) memset(to + stored, 0, count - stored);
        to += count;
        offset += count;
        size -= count;
    }
}

void file_contents_write(struct file_contents *c, size_t offset, const void *bytes, size_t size) {
    if (offset + size > c->size) c->size = offset + size;
    for (const uint8_t *from = bytes; size > 0;) {
        struct file_block *block = writable_block(c, (uint32_t)(offset / FILES_BLOCK));
        const size_t start = offset % FILES_BLOCK, count = smaller(size, FILES_BLOCK - start);
        if (start > block->filled)
            memset(block->page->bytes + block->filled, 0, start - block->filled);
        memcpy(block->page->bytes + start, from, count);
        if (start + count > block->filled) block->filled = (uint32_t)(start + count);
        from += count;
        offset += count;
        size -= count;
    }
}

void file_contents_resize(struct file_contents *c, size_t size) {
    c->size = size;
    for (; c->count > 0; c->count--) {
        struct file_block *last = &c->blocks[c->count - 1];
        const size_t start = (size_t)last->number * FILES_BLOCK;
        if (start < size) {
            last->filled = (uint32_t)smaller(last->filled, size - start);
            return;
        }
        release_page(last->page);
    }
}

size_t file_contents_stored(const struct file_contents *c) {
    return smaller(c->size, (size_t)c->count * FILES_BLOCK);
}

size_t file_contents_missing(const struct file_contents *c, size_t offset, size_t size) {
    const uint32_t first = (uint32_t)(offset / FILES_BLOCK);
    const uint32_t end = (uint32_t)((offset + size - 1) / FILES_BLOCK) + 1;
    return end - first - (search(c, end) - search(c, first));
}

size_t file_contents_next_data(const struct file_contents *c, size_t offset) {
    const uint32_t at = offset < c->size ? search(c, (uint32_t)(offset / FILES_BLOCK)) : c->count;
    if (at == c->count) return c->size;
    const size_t start = (size_t)c->blocks[at].number * FILES_BLOCK;
    return start > offset ? start : offset;
}

size_t file_contents_next_hole(const struct file_contents *c, size_t offset) {
    uint32_t number = (uint32_t)(offset / FILES_BLOCK);
    for (uint32_t at = search(c, number); has_block(c, at, number); at++) number++;
    const size_t start = (size_t)number * FILES_BLOCK;
    return smaller(start > offset ? start : offset, c->size);
}

void file_contents_share(struct file_contents *to, const struct file_contents *from) {
    assert(to != from);
    file_contents_resize(to, 0);
    reserve_blocks(to, from->count);
    for (uint32_t i = 0; i < from->count; i++) {
        to->blocks[i] = from->blocks[i];
        to->blocks[i].page->references++;
    }
    to->count = from->count;
    to->size = from->size;
}

void file_contents_free(struct file_contents *c) {
    file_contents_resize(c, 0);
    free(c->blocks);
    while (free_pages != nullptr) free(take_page());
}
