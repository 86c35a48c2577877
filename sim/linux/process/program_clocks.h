/* program_clocks.h - a vDSO, through which the program reads the simulated clocks without a system call. Each
 * reading advances them a little, so a program that waits for a later time gets there. */
#ifndef PROGRAM_CLOCKS_H
#define PROGRAM_CLOCKS_H

#include <stdbool.h>
#include <stdint.h>
#include <time.h>

uint64_t program_clocks_map(void); /* Returns the address of the vDSO. */
/* Makes this writable pthread_mutex_lock() yield after 4,096 locks without a system call, because such a thread may
 * be polling. It leaves an unknown version of that function alone. */
void program_clocks_count_locks(uint8_t *mutex_lock);
/* This does the same for Go's select, whose random order makes every lap of a loop different. */
void program_clocks_count_selects(uint8_t *select);
/* Moves both clocks of kernel_host forward, unless they are already past that monotonic time. */
void program_clocks_advance(uint64_t now_us);
/* These precede and follow the program's code. */
void program_clocks_publish(void);
void program_clocks_collect(void);
uint64_t program_clocks_cycles(void); /* For RDTSC. */
bool program_clocks_is_cpu(clockid_t);
long program_clocks_read_cpu(struct timespec *out);

#endif
