/* leak_check.h - measures the heap, to detect nodes that leak memory. */
#ifndef LEAK_CHECK_H
#define LEAK_CHECK_H

#include <stdint.h>

/* Returns the bytes that are allocated and not freed, or 0 if the C library does not report them. */
uint64_t leak_check_allocated_bytes(void);

#endif
