/* released_calls.h - the SDKs of 0.7.0 and before encode the calls for runtimes as file calls that no other
 * node has a reason to make. These functions recognise them, and make the real calls. */
#ifndef RELEASED_CALLS_H
#define RELEASED_CALLS_H

#include "raftsim/host.h"

/* The size() of two descriptors is a setting. Any other keeps its `size`. */
static inline int64_t released_size(struct host *h, int file, int64_t size) {
    enum { DIRECTORY_ORDER = 0xffffff3, SPLIT_WRITES = 0xffffff4 };
    if (file == DIRECTORY_ORDER) return h->directory_order(h);
    return file == SPLIT_WRITES ? h->splits_writes(h) : size;
}

static inline void released_empty_write(struct host *h, uint64_t offset) {
    enum { STORES_BEGIN = 0xffffff1, STORES_END = 0xffffff2 };
    if (offset == STORES_BEGIN) h->begin_stores(h);
    if (offset == STORES_END) h->end_stores(h);
}

/* The next sync of `file` is an msync() of these bytes. */
struct released_range {
    int file; /* 0: there is none. */
    uint64_t start, end;
};

/* The offset has three fields: a tag, the first page, and the page after the last. */
static inline void released_empty_read(struct released_range *r, int file, uint64_t offset) {
    enum { TAG = 0xa5a, BITS = 20, MASK = (1 << BITS) - 1, PAGE = 4096 };
    if (offset >> 2 * BITS == TAG)
        *r = (struct released_range){file, (offset >> BITS & MASK) * PAGE, (offset & MASK) * PAGE};
}

static inline bool released_take_range(struct released_range *r, int file) {
    if (r->file == 0 || r->file != file) return false;
    r->file = 0;
    return true;
}

#endif
