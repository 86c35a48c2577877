/* cpu_count.h - how many processes can run at the same time. */
#ifndef CPU_COUNT_H
#define CPU_COUNT_H

#include <stdint.h>

/* The memory that is set aside for each worker. A cluster in a JVM needs about that much. */
constexpr int CPU_COUNT_WORKER_BYTES = 512 << 20;

/* The CPUs on which this process may run, within the CPU quota of its control group, and for whose
 * workers there is memory; at least 1. */
uint32_t cpu_count(void);
/* The same for that many CPUs, with /proc and /sys below the directory `root`. */
uint32_t cpu_count_below(const char *root, uint32_t cpus);

#endif
