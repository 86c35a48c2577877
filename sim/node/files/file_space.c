/* file_space.c - counts the blocks of the files, for a disk that fills up as on Linux. A file has the blocks that
 * were written and those that it has reserved. A reservation is durable at once, like a mode. */
#include "inodes.h"

#include <errno.h>
#include <sys/param.h>

#include "base/common/usage.h"

static uint32_t blocks_up_to(uint64_t size) {
    assert(size <= FILES_SIZE_MAX);
    return (uint32_t)((size + FILES_BLOCK - 1) / FILES_BLOCK);
}

/* ---- the blocks of one file ---- */

static uint64_t count_unwritten(const struct inode *n, uint32_t first, uint32_t end) {
    if (first >= end) return 0;
    return file_contents_missing(&n->contents[IMAGE_CURRENT], (size_t)first * FILES_BLOCK,
                                 (size_t)(end - first) * FILES_BLOCK);
}

/* Returns the blocks of the range that are reserved, and not yet written. */
static uint64_t count_reserved(const struct inode *n, struct files_range range) {
    uint64_t count = 0;
    for (uint32_t i = 0; i < n->reserved_count; i++)
        count += count_unwritten(n, MAX(n->reserved[i].first, range.first),
                                 MIN(n->reserved[i].end, range.end));
    return count;
}

static uint64_t count_lacking(const struct inode *n, struct files_range range) {
    return count_unwritten(n, range.first, range.end) - count_reserved(n, range);
}

uint64_t files_count_blocks(const struct files *f, uint64_t id) {
    if (id >= f->inode_count) return 0;
    const struct inode *n = &f->inodes[id];
    return n->is_directory + n->contents[IMAGE_CURRENT].count +
           count_reserved(n, (struct files_range){0, UINT32_MAX});
}

/* ---- the free blocks ---- */

static bool is_open(const struct files *f, uint32_t inode) {
    for (uint32_t i = 0; i < f->open_count; i++)
        if (f->open[i].inode == inode) return true;
    return false;
}

/* A file that has been removed keeps its blocks until it is closed. */
static uint64_t count_used(const struct files *f) {
    uint64_t count = 0;
    for (uint32_t i = INODE_ROOT + 1; i < f->inode_count; i++)
        if (!f->inodes[i].is_in_memory &&
            (inodes_next_name(f, i, INODE_NONE) != INODE_NONE || is_open(f, i)))
            count += files_count_blocks(f, i);
    return count;
}

void files_measure(const struct files *f, struct usage *out) {
    for (uint32_t i = 0; i < f->open_count; i++)
        out->amounts[RESOURCE_DESCRIPTORS] += f->open[i].inode != INODE_NONE;
    out->amounts[RESOURCE_FILES] = f->name_count;
    for (uint32_t i = INODE_ROOT + 1; i < f->inode_count; i++) {
        const struct file_contents *c = &f->inodes[i].contents[IMAGE_CURRENT];
        if (inodes_next_name(f, i, INODE_NONE) == INODE_NONE && !is_open(f, i)) continue;
        for (uint32_t block = 0; block < c->count; block++)
            out->amounts[RESOURCE_DISK] += c->blocks[block].filled;
    }
}

void files_set_free(struct files *f, uint32_t bytes) {
    f->free_bytes = bytes;
    f->full_size = count_used(f) * FILES_BLOCK + bytes;
}

static uint64_t count_free_bytes(const struct files *f) {
    return f->full_size - MIN(f->full_size, count_used(f) * FILES_BLOCK);
}

/* Only a fault fills the disk, however much the files have reserved. */
uint64_t files_count_free_blocks(const struct files *f) {
    const uint64_t all = FILES_SIZE_MAX / FILES_BLOCK;
    return f->is_full ? count_free_bytes(f) / FILES_BLOCK : all - MIN(count_used(f), all / 2);
}

static bool is_limited(const struct files *f, uint32_t inode) {
    return f->is_full && f->model.counts_blocks && !f->inodes[inode].is_in_memory;
}

/* On Linux, a new name needs a block only now and then. Less than a block of free space stands for the other times. */
bool space_allows_name(const struct files *f, bool is_directory) {
    if (!f->is_full) return true;
    return f->model.counts_blocks && count_free_bytes(f) >= (is_directory ? FILES_BLOCK : 1);
}

size_t space_fit_write(const struct files *f, uint32_t inode, uint64_t offset, size_t size) {
    if (!is_limited(f, inode) || f->is_storing) return size;
    uint64_t left = files_count_free_blocks(f);
    for (uint32_t i = (uint32_t)(offset / FILES_BLOCK); i < blocks_up_to(offset + size); i++) {
        const uint64_t needed = count_lacking(&f->inodes[inode], (struct files_range){i, i + 1});
        if (needed > left) return (size_t)(MAX((uint64_t)i * FILES_BLOCK, offset) - offset);
        left -= needed;
    }
    return size;
}

/* ---- reservations ---- */

int space_reserve(struct files *f, uint32_t inode, uint64_t start, uint64_t end) {
    struct inode *n = &f->inodes[inode];
    struct files_range range = {(uint32_t)(start / FILES_BLOCK), blocks_up_to(end)};
    if (!f->model.counts_blocks) return 0;
    if (is_limited(f, inode) && count_lacking(n, range) > files_count_free_blocks(f))
        return -ENOSPC;
    for (uint32_t i = n->reserved_count; i-- > 0;) {
        const struct files_range other = n->reserved[i];
        if (other.first > range.end || other.end < range.first) continue;
        range = (struct files_range){MIN(range.first, other.first), MAX(range.end, other.end)};
        n->reserved[i] = n->reserved[--n->reserved_count];
    }
    n->reserved = files_reallocate(n->reserved, (n->reserved_count + 1) * sizeof *n->reserved);
    n->reserved[n->reserved_count++] = range;
    return 0;
}

void space_release(struct inode *n, uint64_t size) {
    for (uint32_t i = n->reserved_count; i-- > 0;) {
        n->reserved[i].end = MIN(n->reserved[i].end, blocks_up_to(size));
        if (n->reserved[i].first >= n->reserved[i].end)
            n->reserved[i] = n->reserved[--n->reserved_count];
    }
}
