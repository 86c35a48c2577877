/* mapped_stores.h - how a runtime hands the stores to its memory mappings to the simulated disk.
 *
 * A runtime sees which pages have changed since its last call, but not in which order. A process
 * that was killed between two of them could leave a later store without an earlier one, which never
 * happens on Linux. So the runtime encloses these writes in two empty calls of pwrite() at the offsets
 * below. A kill then keeps all of them or none, and they get no injected error. To a power loss they
 * are ordinary writes.
 *
 * An older raftsim ignores an empty write. The Go SDK has a copy of the two numbers. */
#ifndef MAPPED_STORES_H
#define MAPPED_STORES_H

enum { MAPPED_STORES_BEGIN = 0xffffff1, MAPPED_STORES_END = 0xffffff2 };

#endif
