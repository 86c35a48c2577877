/* storage_header.h - the header of a record as bytes, and the links between records. Private to
 * storage.c.
 *
 * On the disk a header is a struct raft_storage_header. Format 2 keeps the four extra fields of
 * struct header in the upper halves of numbers that need only 32 bits, so that records and public
 * structures have the same size in both formats. */
#ifndef RAFT_STORAGE_HEADER_H
#define RAFT_STORAGE_HEADER_H

#include <string.h>

#include "crc32c.h"
#include "storage.h"

enum {
    NUMBER_SIZE = 8,
    HEADER_SIZE = sizeof(struct raft_storage_header),
    HEADER_NUMBERS = HEADER_SIZE / NUMBER_SIZE
};

static const uint64_t FORMAT_1 = 0x31676f6c74666172; /* "raftlog1": read, but no longer written. */
static const uint64_t FORMAT_2 = 0x32676f6c74666172; /* "raftlog2" */

/* All zero: no header. */
struct header {
    struct raft_storage_header fields; /* `checksum` is the CRC that the first item continues. */
    /* The CRC of the last item. It covers the whole record and, through `previous`, all earlier
     * ones. Format 1 has none, and `checksum` stands in for it. */
    uint32_t digest;
    uint32_t previous; /* The digest of the record before, also across segments. */
    /* The digest of the first record of the segment. In that record itself: the digest of the mark
     * that stays on the disk while the first mark of the segment is written. */
    uint32_t origin;
    uint32_t first_mark; /* The place, 0 or 1, where the record is marked first. */
};

/* ---- bytes ---- */

/* `numbers` is a structure of 64-bit numbers without padding, in the order of this machine. */
static inline void put_numbers(uint8_t *to, const void *numbers, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        uint64_t number;
        memcpy(&number, (const uint8_t *)numbers + (size_t)i * NUMBER_SIZE, NUMBER_SIZE);
        if (__BYTE_ORDER__ == __ORDER_BIG_ENDIAN__) number = __builtin_bswap64(number);
        memcpy(to + (size_t)i * NUMBER_SIZE, &number, NUMBER_SIZE);
    }
}

static inline void get_numbers(const uint8_t *from, void *numbers, uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        uint64_t number;
        memcpy(&number, from + (size_t)i * NUMBER_SIZE, NUMBER_SIZE);
        if (__BYTE_ORDER__ == __ORDER_BIG_ENDIAN__) number = __builtin_bswap64(number);
        memcpy((uint8_t *)numbers + (size_t)i * NUMBER_SIZE, &number, NUMBER_SIZE);
    }
}

static inline uint64_t join_halves(uint32_t upper, uint64_t lower) {
    return (uint64_t)upper << 32 | lower;
}

static inline uint32_t take_upper_half(uint64_t *number) {
    uint32_t upper = (uint32_t)(*number >> 32);
    *number &= UINT32_MAX;
    return upper;
}

static inline uint32_t header_checksum(const uint8_t *bytes) {
    enum { CHECKED = offsetof(struct raft_storage_header, segment) };
    return raft_crc32c(0, bytes + CHECKED, HEADER_SIZE - CHECKED);
}

/* The digest depends on the checksum, so the checksum cannot cover it. The two are stored combined
 * instead, and a header with a corrupt digest is invalid all the same. */
static inline void header_put(uint8_t *to, const struct header *h) {
    struct raft_storage_header stored = h->fields;
    stored.checksum = join_halves(h->digest, stored.checksum ^ h->digest);
    stored.self = join_halves(h->first_mark, stored.self);
    stored.sessions_max = join_halves(h->previous, stored.sessions_max);
    stored.vote = join_halves(h->origin, stored.vote);
    put_numbers(to, &stored, HEADER_NUMBERS);
}

/* No node saves other values, and raft_init() would abort on them. */
static inline bool has_possible_state(const struct raft_storage_header *f) {
    return f->vote <= RAFT_NODES_MAX && f->recovering <= f->term && f->damages <= UINT32_MAX &&
           (f->recovering == 0 || f->damages > 0);
}

/* False if the bytes do not begin with a valid header. */
static inline bool header_get(struct raft_data bytes, struct header *h) {
    struct raft_storage_header *f = &h->fields;
    *h = (struct header){0};
    if (bytes.size < HEADER_SIZE) return false;
    get_numbers(bytes.start, f, HEADER_NUMBERS);
    if (f->version == FORMAT_2) {
        h->digest = take_upper_half(&f->checksum);
        h->first_mark = take_upper_half(&f->self);
        h->previous = take_upper_half(&f->sessions_max);
        h->origin = take_upper_half(&f->vote);
        f->checksum ^= h->digest;
    } else if (f->version == FORMAT_1) {
        h->digest = (uint32_t)f->checksum;
    } else {
        return false;
    }
    return f->checksum == header_checksum(bytes.start) && f->size >= HEADER_SIZE &&
           f->number >= 1 && h->first_mark <= 1 && has_possible_state(f);
}

/* ---- links ---- */

static inline bool header_is_newer(const struct header *a, const struct header *b) {
    if (a->fields.segment != b->fields.segment) return a->fields.segment > b->fields.segment;
    return a->fields.number > b->fields.number;
}

static inline bool header_is_same(const struct header *a, const struct header *b) {
    return a->fields.segment == b->fields.segment && a->fields.number == b->fields.number &&
           a->fields.checksum == b->fields.checksum && a->digest == b->digest;
}

/* The digest of the first record of the segment; 0 in format 1. */
static inline uint32_t header_origin(const struct header *h) {
    return h->fields.number == 1 && h->fields.version == FORMAT_2 ? h->digest : h->origin;
}

/* True if a node can get from the term and vote of `before` to those of `h`. */
static inline bool header_keeps_vote(const struct header *h, const struct header *before) {
    if (h->fields.term != before->fields.term) return h->fields.term > before->fields.term;
    return before->fields.vote == 0 || h->fields.vote == before->fields.vote;
}

/* True if `h` was written directly after `before`. Format 1 can only show that it may have been. */
static inline bool header_follows(const struct header *h, const struct header *before) {
    const struct raft_storage_header *a = &h->fields, *b = &before->fields;
    if (a->version == FORMAT_2) return h->previous == before->digest;
    bool is_next = a->number == 1 ? a->segment == b->segment + 1
                                  : a->segment == b->segment && a->number == b->number + 1;
    return is_next && a->version == b->version && a->self == b->self &&
           header_keeps_vote(h, before);
}

/* True if the two cannot both be records of one segment, although they name the same one. */
static inline bool header_contradicts(const struct header *a, const struct header *b) {
    if (a->fields.segment != b->fields.segment) return false;
    if (a->fields.self != b->fields.self || header_origin(a) != header_origin(b)) return true;
    if (a->fields.number == b->fields.number) return !header_is_same(a, b);
    if (a->fields.number == b->fields.number + 1) return !header_follows(a, b);
    return b->fields.number == a->fields.number + 1 && !header_follows(b, a);
}

#endif
