/* process_memory.h - the address space of each process. It is the same in every run, so that tables
 * that are keyed by pointers keep their order. Only the parts in use are mapped.
 *
 *     | heap | side heap | stacks, as far apart as possible | pages for mmap() |
 */
#ifndef PROCESS_MEMORY_H
#define PROCESS_MEMORY_H

#include "linux/kernel/threads/scheduler.h"

constexpr int MEMORY_SPACES = 192; /* Processes that exist at the same time. */

/* The side heap serves the code that runs only in some repetitions of a run, such as a logger or
 * status(), which therefore does not move the other allocations. */
enum heap_id { HEAP_MAIN, HEAP_SIDE, HEAP_COUNT };

/* Its heaps and stacks stay mapped for the next process. */
struct memory_space {
    char *base;
    size_t mapped[HEAP_COUNT];
    uint32_t stack_count;
};

/* That of the current process; nullptr while the constructors of the libraries run. */
extern struct memory_space *memory_current;

/* Chooses the addresses of this runtime's spaces. Those of a node do not depend on whether a state
 * machine was loaded first. Returns false if none are free. */
[[nodiscard]] bool memory_claim(bool is_node);
void memory_assign(struct memory_space *, uint32_t number);

char *memory_heap(enum heap_id);
/* Makes the first `size` bytes of the heap usable. */
void memory_grow_heap(enum heap_id, size_t size);
/* Zeroes the first `size` bytes, and returns most of a large heap to the kernel. */
void memory_clear_heap(enum heap_id, size_t size);

/* The lowest address of a stack of THREADED_STACK_SIZE bytes. With up to 16 stacks, more than 800 MiB
 * below it are unmapped; with 128, more than 100 MiB; and with all, more than 5 MiB.
 * REQUIRES: the stacks below `index` have been used. */
char *memory_stack(uint32_t index);
/* True for an address in a stack of the current process, or in a gap between them. */
bool memory_is_among_stacks(uintptr_t address);

/* Returns zeroed pages, or nullptr if the address space is full. Any part of them may be released. */
void *memory_take_pages(size_t size);
void memory_release_pages(void *at, size_t size);
/* Like memory_take_pages(), but at this address; nullptr if it is not available. */
void *memory_take_pages_at(void *at, size_t size);
/* Zeroes whole pages that memory_take_pages() has returned. */
void memory_zero_pages(void *at, size_t size);
/* The same for pages over which a file has been mapped. */
void memory_replace_pages(void *at, size_t size);

/* Unmaps what memory_take_pages() has returned. */
void memory_drop_pages(void);

#endif
