/* bytes.h - numbers as bytes, written to and read from a buffer of the caller.
 *
 * A number takes as few bytes as it has groups of seven bits, the lowest group first; a word, such
 * as a hash, takes eight bytes, the lowest first. Equal numbers give equal bytes on every machine.
 * A writer that is full and a reader that has failed stay so: the caller looks once, at the end. */
#ifndef BYTES_H
#define BYTES_H

#include <stddef.h>
#include <stdint.h>

constexpr int BYTES_NUMBER_MAX = 10; /* Bytes of the longest number. */

struct bytes_writer {
    unsigned char *data; /* Borrowed. */
    size_t capacity, size;
    bool is_full; /* Something did not fit, or fewer than BYTES_NUMBER_MAX bytes were left for it.
                   */
};

struct bytes_reader {
    const unsigned char *data; /* Borrowed. */
    size_t size, position;
    bool has_failed; /* The bytes have run out, or a number was above its limit. */
};

static inline struct bytes_writer bytes_begin(void *data, size_t capacity) {
    return (struct bytes_writer){.data = data, .capacity = capacity};
}

static inline struct bytes_reader bytes_open(const void *data, size_t size) {
    return (struct bytes_reader){.data = data, .size = size};
}

static inline void bytes_put(struct bytes_writer *w, uint64_t number) {
    if (w->capacity - w->size < BYTES_NUMBER_MAX) {
        w->is_full = true;
        return;
    }
    unsigned char *at = w->data + w->size;
    for (; number >= 0x80; number >>= 7) *at++ = (unsigned char)(number | 0x80);
    *at++ = (unsigned char)number;
    w->size = (size_t)(at - w->data);
}

static inline void bytes_put_word(struct bytes_writer *w, uint64_t word) {
    if (w->capacity - w->size < BYTES_NUMBER_MAX) {
        w->is_full = true;
        return;
    }
    for (uint32_t i = 0; i < 8; i++) w->data[w->size++] = (unsigned char)(word >> 8 * i);
}

/* The reader fails from here on. Returns 0. */
static inline uint64_t bytes_fail(struct bytes_reader *r) {
    r->has_failed = true;
    return 0;
}

static inline uint64_t bytes_get_long(struct bytes_reader *r, uint64_t max) {
    uint64_t number = 0;
    for (uint32_t shift = 0; shift < 64; shift += 7) {
        if (r->has_failed || r->position == r->size) return bytes_fail(r);
        uint64_t group = r->data[r->position++];
        bool is_last = group < 0x80;
        group &= 0x7f;
        if (shift == 63 && group > 1) return bytes_fail(r);
        number |= group << shift;
        if (is_last) return number <= max ? number : bytes_fail(r);
    }
    return bytes_fail(r);
}

/* The next number, which is at most `max`; 0 if the reader has failed. Most numbers are small. */
static inline uint64_t bytes_get(struct bytes_reader *r, uint64_t max) {
    if (r->has_failed || r->position == r->size) return bytes_fail(r);
    uint64_t number = r->data[r->position];
    if (number >= 0x80 || number > max) return bytes_get_long(r, max);
    r->position++;
    return number;
}

static inline bool bytes_get_bool(struct bytes_reader *r) { return bytes_get(r, 1) != 0; }

/* The next word; 0 if the reader has failed. */
static inline uint64_t bytes_get_word(struct bytes_reader *r) {
    if (r->has_failed || r->size - r->position < 8) return bytes_fail(r);
    uint64_t word = 0;
    for (uint32_t i = 0; i < 8; i++) word |= (uint64_t)r->data[r->position++] << 8 * i;
    return word;
}

#endif
