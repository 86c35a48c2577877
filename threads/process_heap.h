/* process_heap.h - malloc() and its relatives, on the heaps of process_memory.h. */
#ifndef PROCESS_HEAP_H
#define PROCESS_HEAP_H

#include "process_memory.h"

/* Ends the allocations of the constructors, and adds them to the image (process_image.h). */
void heap_end_constructors(void);

void heap_start(void); /* Gives the current process empty heaps. */
void heap_drop(void);

/* Like malloc(), but for the scheduler, which cannot panic: NULL if the heap is full. */
void *heap_try_allocate(size_t size);
/* The finding for that case. */
extern const char heap_limit_kind[], heap_limit_message[];

#endif
