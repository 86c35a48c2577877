/* process_heap.h - malloc() and its relatives, on the heaps of process_memory.h. */
#ifndef PROCESS_HEAP_H
#define PROCESS_HEAP_H

#include "process_memory.h"

/* For a constructor of the runtime: calls a function whose blocks never change afterwards. All
 * processes share them, so a swap need not compare them. */
void heap_allocate_constants(void (*function)(void));

/* Returns what the runtime has allocated before the constructors of the other libraries. */
char *heap_begin_constructors(size_t *size);
/* Ends the allocations of the constructors, and adds them to the image (process_image.h). If each
 * process repeats the constructors, it uses only the runtime's own. */
void heap_end_constructors(bool are_repeated);

/* free() fills a block with this byte. On both processors, a pointer that consists of it faults. */
constexpr int HEAP_FILL_BYTE = 0xdf;
static inline bool heap_is_filled(int word) {
    return (unsigned)word == HEAP_FILL_BYTE * 0x01010101U;
}

void heap_start(void); /* Gives the current process empty heaps. */
void heap_drop(void);
/* The size of the blocks in use, without those of the side heap. */
size_t heap_allocated_bytes(void);

/* Like malloc(), but for the scheduler, which cannot panic: nullptr if the heap is full. */
void *heap_try_allocate(size_t size);
/* The finding for that case. */
extern const char heap_limit_kind[], heap_limit_message[];
/* True if a fault at this address is that case, too. */
bool heap_is_in_huge_block(uintptr_t address);

#endif
