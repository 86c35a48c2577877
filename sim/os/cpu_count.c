/* cpu_count.c - reads the affinity mask, which taskset, containers and batch systems restrict. */
#include "cpu_count.h"

#include <sched.h>

uint32_t cpu_count(void) {
    cpu_set_t set;
    return sched_getaffinity(0, sizeof set, &set) == 0 ? (uint32_t)CPU_COUNT(&set) : 1;
}
