/* packed.h - bytes compressed with gzip and written as base64, which a page can hold as text. */
#ifndef PACKED_H
#define PACKED_H

#include <stdio.h>
#include <zlib.h>

struct packed {
    FILE *out;
    z_stream stream;
    unsigned char rest[3]; /* Compressed bytes that do not fill three yet. */
    unsigned rest_count;
};

/* False: there is no memory. */
[[nodiscard]] bool packed_begin(struct packed *p, FILE *out);
void packed_add(struct packed *p, const void *bytes, size_t size);
void packed_end(struct packed *p);

#endif
