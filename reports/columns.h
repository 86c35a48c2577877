/* columns.h - numbers and texts in columns: each value of a column is close to the one before it,
 * so that a column takes little room and is easy to compress.
 *
 *     column_add(7), column_add(300) --> 07 | ac 02            (7 bits a byte, the lowest first)
 *     "append 2/4 term 2"            --> phrase "append #/# term #" and the numbers 2 4 2
 *
 * The columns grow by blocks of one piece of memory without pointers: another process that shares
 * it can read them, also when the one that wrote them has died. */
#ifndef COLUMNS_H
#define COLUMNS_H

#include <stddef.h>
#include <stdint.h>

enum {
    COLUMNS_MAX = 64,
    /* 128 MiB. The 200,000 steps of a report took 6 MiB with 63 busy nodes. Unused blocks count
     * against a limit on address space (ulimit -v), and a report holds up to four runs. */
    COLUMNS_BLOCKS_MAX = 2048,
    COLUMNS_BLOCK_SIZE = 65536 - sizeof(uint32_t),
    PHRASES_MAX = 1 << 15, /* A run of a million steps has about 2,000. */
    PHRASE_NUMBERS_MAX = 24,
    PHRASE_MARK = 1 /* The byte that stands for a number in a phrase. */
};

struct column {
    uint32_t first, last; /* Blocks, from 1; 0: none. */
    uint64_t size, count; /* Bytes and values. */
    int64_t previous;     /* For column_add_change(). */
};

struct column_block {
    uint32_t next; /* 0: none. */
    unsigned char bytes[COLUMNS_BLOCK_SIZE];
};

struct columns {
    bool is_full; /* Something was left out, because the memory is used up. */
    struct column columns[COLUMNS_MAX];
    uint32_t phrase_count;
    uint64_t phrase_hashes[2 * PHRASES_MAX]; /* An open hash table; 0: a free place. */
    uint32_t phrase_ids[2 * PHRASES_MAX];
    int64_t numbers[PHRASES_MAX + 1][PHRASE_NUMBERS_MAX]; /* The last ones of each phrase. */
    uint32_t block_count;
    struct column_block blocks[COLUMNS_BLOCKS_MAX + 1];
};

/* REQUIRES for all of them: `columns` was all zeros at first, as fresh pages are. */
void column_add(struct columns *c, unsigned column, uint64_t value);
/* The difference to the value that this function added last. */
void column_add_change(struct columns *c, unsigned column, int64_t value);
void column_add_bytes(struct columns *c, unsigned column, const void *bytes, size_t size);

/* Adds the text as the number of its phrase (0: an empty text) to `column`, and its numbers, each
 * as the difference to the last one at that place of the phrase, to the next column. New phrases go
 * to the column `phrases`, each with a '\n' at its end. */
void column_add_text(struct columns *c, unsigned column, unsigned phrases, const char *text);

/* Calls the function with the bytes of a column, piece by piece. */
void column_read(const struct columns *c, unsigned column,
                 void (*take)(void *context, const void *bytes, size_t size), void *context);

#endif
