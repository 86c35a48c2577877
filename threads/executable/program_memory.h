/* program_memory.h - the addresses of a program, which are the same in every run.
 *
 * The program has two areas, in which Linux puts nothing by itself, whatever its limit of the stack and its
 * randomization. The runtime and its C library lie outside of them. */
#ifndef PROGRAM_MEMORY_H
#define PROGRAM_MEMORY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define TIB (UINT64_C(1) << 40)
#define LOW_AREA_END (4 * TIB) /* It holds what the program places itself. */
#define HIGH_AREA (60 * TIB)
#define HIGH_AREA_END (84 * TIB)
#define PROGRAM_STACK_TOP (HIGH_AREA + TIB)

enum { PAGE_BYTES = 4096, PROGRAM_STACK_SIZE = 8 << 20 };

static inline bool is_program_address(uint64_t address) {
    return address < LOW_AREA_END || (address >= HIGH_AREA && address < HIGH_AREA_END);
}

static inline uint64_t round_to_pages(uint64_t size) {
    return (size + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
}

/* The program's mmap(). `descriptor` is a simulated one. Returns the address or a negated errno. */
long memory_map(uint64_t address, size_t size, int protection, int flags, int descriptor,
                uint64_t offset);

#endif
