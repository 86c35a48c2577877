/* runtime_calls.h - what the runtimes for threads, goroutines and Java need beyond host.h.
 *
 * Each is a file call that no other node has a reason to make, so it also passes through machine.h and
 * the pipe protocol, and has no effect in an older raftsim. The SDKs for Go and Java have copies of
 * these numbers. */
#ifndef RUNTIME_CALLS_H
#define RUNTIME_CALLS_H

#include <stdint.h>

/* A runtime sees which pages of its mappings have changed since its last call, but not in which order.
 * A process that was killed between two of them could leave a later store without an earlier one, which
 * never happens on Linux. So the runtime encloses these writes in two empty calls of pwrite() at these
 * offsets. A kill then keeps all of them or none, and they get no injected error. To a power loss they
 * are ordinary writes. */
enum { MAPPED_STORES_BEGIN = 0xffffff1, MAPPED_STORES_END = 0xffffff2 };

/* The size() of these descriptors is above 0 if the run has the setting of that name. That of the
 * first is the seed of the hash by which the runtime orders the names of a directory. */
enum { RUNTIME_DIRECTORY_ORDER = 0xffffff3, RUNTIME_SPLIT_WRITES = 0xffffff4 };

/* An empty pread() at the offset sync_range() says that the next sync of that descriptor is an msync()
 * of these bytes. The offset has three fields: the tag, the first page, and the page after the last. */
enum { SYNC_RANGE_TAG = 0xa5a, SYNC_RANGE_BITS = 20, SYNC_RANGE_PAGE = 4096 };
enum { SYNC_RANGE_PAGE_MAX = (1 << SYNC_RANGE_BITS) - 1 };

static inline uint64_t sync_range_page(uint64_t offset) {
    const uint64_t page = offset / SYNC_RANGE_PAGE;
    return page < SYNC_RANGE_PAGE_MAX ? page : SYNC_RANGE_PAGE_MAX;
}

/* REQUIRES: both are multiples of SYNC_RANGE_PAGE. */
static inline uint64_t sync_range(uint64_t start, uint64_t end) {
    return (uint64_t)SYNC_RANGE_TAG << 2 * SYNC_RANGE_BITS |
           sync_range_page(start) << SYNC_RANGE_BITS | sync_range_page(end);
}

#endif
