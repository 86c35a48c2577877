/* libc_mappings.h - mmap().
 *
 * A mapping of a file is a copy in the node's memory, which each write to the file updates. Stores to a
 * writable shared mapping reach the file only at msync(), munmap(), and a read or sync of that file. A
 * kernel would keep them when the process crashes, and might write them back at any time. So such a
 * mapping serves as shared memory, like SQLite's -shm file, but its durability is not tested. */
#ifndef LIBC_MAPPINGS_H
#define LIBC_MAPPINGS_H

#include "libc_descriptors.h"

/* Each concerns all mappings of the file, whichever description they were made from. */
void mappings_show_write(const struct description *, const void *bytes, size_t size,
                         uint64_t offset);
void mappings_show_truncation(const struct description *, uint64_t size);
int mappings_write_back(const struct description *);

#endif
