/* program_clocks.h - a vDSO, through which the program reads the simulated clocks without a system call. Each
 * reading advances them a little, so a program that waits for a later time gets there. */
#ifndef PROGRAM_CLOCKS_H
#define PROGRAM_CLOCKS_H

#include <stdint.h>
#include <time.h>

uint64_t program_clocks_map(void); /* Returns the address of the vDSO. */
/* Go reads the clocks for all goroutines on one stack, so equal stack pointers show no loop there. */
void program_clocks_ignore_repeats(void);

/* These are for call_counter.h: the free part of the vDSO, and a word that each system call clears. */
extern struct spare_code {
    uint8_t *next, *end;
} program_clocks_spare;
uint64_t *program_clocks_call_count(void);

/* Moves both clocks of kernel_host forward, unless they are already past that monotonic time. */
void program_clocks_advance(uint64_t now_us);
/* These precede and follow the program's code. */
void program_clocks_publish(void);
void program_clocks_collect(void);
uint64_t program_clocks_cycles(void); /* For RDTSC. */
bool program_clocks_is_cpu(clockid_t);
long program_clocks_read_cpu(struct timespec *out);

#endif
