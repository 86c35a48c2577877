/* cpu_count.h - how many processes can run at the same time. */
#ifndef CPU_COUNT_H
#define CPU_COUNT_H

#include <stdint.h>

/* The CPUs on which this process may run; at least 1. */
uint32_t cpu_count(void);

#endif
