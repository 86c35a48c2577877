/* program_memory.h - the addresses of a program, which are the same in every run.
 *
 * The program has all addresses below HIGH_AREA_END. With a usual limit of the stack, Linux puts nothing there by
 * itself, so the runtime and its C library lie above them. But with vm.legacy_va_layout, Linux maps upwards from
 * a third of all addresses, so the runtime then also keeps the part from there to HIGH_AREA. */
#ifndef PROGRAM_MEMORY_H
#define PROGRAM_MEMORY_H

#include "link_host.h"
#include "linux/kernel/system_calls.h"

#define TIB (UINT64_C(1) << 40)
#define HIGH_AREA (60 * TIB) /* Below it, the program chooses the addresses. */
#define HIGH_AREA_END (84 * TIB)
#define PROGRAM_STACK_TOP (HIGH_AREA + TIB)

constexpr int PAGE_BYTES = 4096;
constexpr int PROGRAM_STACK_SIZE = 8 << 20;

static inline uint64_t low_area_end(void) {
    return (uint64_t)node_link < HIGH_AREA ? 42 * TIB : HIGH_AREA;
}

static inline bool is_program_address(uint64_t address) {
    return address < low_area_end() || (address >= HIGH_AREA && address < HIGH_AREA_END);
}

static inline uint64_t round_to_pages(uint64_t size) {
    return (size + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES;
}

/* The program's mmap(). `descriptor` is a simulated one. Returns the address or a negated errno. */
long memory_map(uint64_t address, size_t size, int protection, int flags, int descriptor,
                uint64_t offset);
long memory_move_break(uint64_t wanted);
/* Serves munmap(), mprotect(), madvise() and msync(), whose range may include files of the disk. */
long memory_change(long number, const union argument a[6]);
long memory_remap(const union argument a[6]);

/* These are hooks of the kernel. */
char *memory_stack(uint32_t index);
void *memory_take_pages(size_t size);
void *memory_take_pages_at(void *at, size_t size);
void memory_replace_pages(void *at, size_t size);
void memory_release_pages(void *at, size_t size);

#endif
