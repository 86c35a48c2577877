/* packed.c - a stream of bytes through gzip and base64. */
#include "packed.h"

#include <assert.h>
#include <string.h>

#include "base/common/encoding/base64.h"

/* Compresses what the stream was given. */
static void drain(struct packed *p, int flush) {
    unsigned char compressed[16384];
    int state;
    do {
        memcpy(compressed, p->rest, p->rest_count);
        p->stream.next_out = compressed + p->rest_count;
        p->stream.avail_out = (unsigned)sizeof compressed - p->rest_count;
        state = deflate(&p->stream, flush);
        assert(state != Z_STREAM_ERROR);
        const size_t size = sizeof compressed - p->stream.avail_out;
        p->rest_count = (unsigned)(size % 3);
        base64_write(p->out, compressed, size - p->rest_count);
        memcpy(p->rest, compressed + size - p->rest_count, p->rest_count);
    } while (p->stream.avail_out == 0 && state != Z_STREAM_END);
}

bool packed_begin(struct packed *p, FILE *out) {
    /* Level 8 takes twice as long as level 7, and saves less than one percent. */
    constexpr int LEVEL = 7;
    constexpr int GZIP = 16;
    constexpr int MEMORY_DEFAULT = 8;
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
    base64_write(p->out, p->rest, p->rest_count);
}
