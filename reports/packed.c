/* packed.c - a stream of bytes through gzip and base64. */
#include "packed.h"

#include <assert.h>
#include <string.h>

/* The three bytes as four characters; those after `count` are missing. */
static void write_group(FILE *out, const unsigned char bytes[3], unsigned count) {
    static const char digits[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    unsigned value = (unsigned)bytes[0] << 16 | (unsigned)bytes[1] << 8 | bytes[2];
    char group[4] = {digits[value >> 18], digits[value >> 12 & 63], digits[value >> 6 & 63],
                     digits[value & 63]};
    if (count < 3) group[3] = '=';
    if (count < 2) group[2] = '=';
    fwrite(group, 1, sizeof group, out);
}

static void encode(struct packed *p, const unsigned char *bytes, size_t size) {
    for (size_t i = 0; i < size; i++) {
        p->rest[p->rest_count++] = bytes[i];
        if (p->rest_count < 3) continue;
        write_group(p->out, p->rest, 3);
        p->rest_count = 0;
    }
}

/* Compresses what the stream was given. */
static void drain(struct packed *p, int flush) {
    unsigned char compressed[16384];
    int state;
    do {
        p->stream.next_out = compressed;
        p->stream.avail_out = sizeof compressed;
        state = deflate(&p->stream, flush);
        assert(state != Z_STREAM_ERROR);
        encode(p, compressed, sizeof compressed - p->stream.avail_out);
    } while (p->stream.avail_out == 0 && state != Z_STREAM_END);
}

bool packed_begin(struct packed *p, FILE *out) {
    /* Level 8 takes twice as long as level 7, and saves less than one percent. */
    enum { LEVEL = 7, GZIP = 16, MEMORY_DEFAULT = 8 };
    *p = (struct packed){.out = out};
    /* Columns of small numbers gain more from Huffman codes than from short matches. */
    return deflateInit2(&p->stream, LEVEL, Z_DEFLATED, MAX_WBITS + GZIP, MEMORY_DEFAULT,
                        Z_FILTERED) == Z_OK;
}

void packed_add(struct packed *p, const void *bytes, size_t size) {
    unsigned char copy[4096]; /* zlib's pointer is to bytes that may change. */
    for (const unsigned char *at = bytes; size > 0;) {
        size_t part = size < sizeof copy ? size : sizeof copy;
        memcpy(copy, at, part);
        p->stream.next_in = copy;
        p->stream.avail_in = (unsigned)part;
        drain(p, Z_NO_FLUSH);
        at += part;
        size -= part;
    }
}

void packed_end(struct packed *p) {
    drain(p, Z_FINISH);
    deflateEnd(&p->stream);
    unsigned count = p->rest_count;
    if (count == 0) return;
    memset(p->rest + count, 0, 3 - count);
    write_group(p->out, p->rest, count);
}
