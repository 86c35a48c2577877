/* instruction_counter.c - a wrapper of perf_event_open(2). */
#include "instruction_counter.h"

#include <linux/perf_event.h>
#include <sys/syscall.h>
#include <unistd.h>

int instruction_counter_start(void) {
    struct perf_event_attr attr = {.type = PERF_TYPE_HARDWARE,
                                   .size = sizeof attr,
                                   .config = PERF_COUNT_HW_INSTRUCTIONS,
                                   .exclude_kernel = 1};
    return (int)syscall(SYS_perf_event_open, &attr, 0, -1, -1, 0);
}

uint64_t instruction_counter_stop(int counter) {
    uint64_t count;
    if (read(counter, &count, sizeof count) != sizeof count) count = 0;
    close(counter);
    return count;
}
