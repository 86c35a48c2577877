/* file_contents.h - the bytes of one image of a file. Only the blocks that were written take memory,
 * and copies share each of them until one of the copies writes to it.
 *
 *     current   [0] [1]       [9]        blocks 2 to 8 read as zeros
 *                |   |         |
 *     pages      A   B    C    D
 *                |        |
 *     probe     [0]      [1]
 */
#ifndef FILE_CONTENTS_H
#define FILE_CONTENTS_H

#include <stddef.h>
#include <stdint.h>

/* The bytes from `filled` on are zeros, whatever the page holds. So a new page needs no clearing, and a
 * truncation changes no page. */
struct file_block {
    uint32_t number, filled;
    struct file_page *page;
};

/* All 0: an empty file. */
struct file_contents {
    size_t size;
    struct file_block *blocks; /* In the order of their offsets. No data lies beyond `size`. */
    uint32_t count, capacity;
};

/* Bytes that were never written read as zeros, also after the end. */
void file_contents_read(const struct file_contents *c, size_t offset, void *bytes, size_t size);
/* Extends the file if necessary. */
void file_contents_write(struct file_contents *c, size_t offset, const void *bytes, size_t size);
void file_contents_resize(struct file_contents *c, size_t size);
/* The bytes that the file takes on a disk. */
size_t file_contents_stored(const struct file_contents *c);
/* The number of blocks that such a write would add. REQUIRES: size > 0. */
size_t file_contents_missing(const struct file_contents *c, size_t offset, size_t size);
/* The first offset from this one on that is in a written block, or else the size. */
size_t file_contents_next_data(const struct file_contents *c, size_t offset);
/* The first offset from this one on that is in no written block, or else the size. */
size_t file_contents_next_hole(const struct file_contents *c, size_t offset);
/* Makes `to` equal to `from`, without copying any bytes. */
void file_contents_share(struct file_contents *to, const struct file_contents *from);
/* It also frees the pages that are kept for reuse. */
void file_contents_free(struct file_contents *c);

#endif
