/* page_cache.h - the memory behind the mappings of files.
 *
 *     mappings --> a file in real memory <-- writes and new sizes -- the node's file calls
 *                            |
 *                            +-- changed pages, before each call with an effect --> simulated disk
 *
 * All mappings of a file share that memory, so the real kernel provides their overlaps, their
 * protection, and SIGBUS beyond the end. A crash comes between two calls of the host, and finds all
 * earlier stores on the disk as unsynced writes. */
#ifndef PAGE_CACHE_H
#define PAGE_CACHE_H

#include "linux/kernel/kernel.h"

struct cached_file {
    uint64_t id; /* host_stat.id; 0: the slot is free. */
    int file;    /* A descriptor of the host. The file stays in the cache until that is closed. */
    int memory;  /* A descriptor of the real kernel. */
    size_t size;
    size_t
        size_max; /* The least offset at which a mapping of it is cut (mappings.c), or SIZE_MAX. */
    /* Once the file is watched: a mapping of all of it, and a copy of what the disk has. */
    char *view, *clean;
    size_t capacity;
};

/* Finds or loads the open file of the host. Returns 0, or the negated errno of a failed read. */
int page_cache_open(int file, struct cached_file **out);
/* From now on, stores to the file's memory are written back. */
void page_cache_watch(struct cached_file *);

/* Writes the changed pages of all files. Calls of kernel_host do this by themselves. */
void page_cache_write_back(void);
/* Frees the cache of a process that has ended. */
void page_cache_drop(void);

#endif
