/* mappings.h - lets a process keep memory of its own between the kernel's mappings. */
#ifndef MAPPINGS_H
#define MAPPINGS_H

#include <stddef.h>

/* Returns the size of the longest start of a range that lies in one mapping, or else in none. */
size_t mappings_first_part(const void *start, size_t size, bool *is_mapped);

#endif
