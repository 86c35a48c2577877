/* simulated_linux.h - what raftsim and the kernel of an executable exchange beside host.h. */
#ifndef SIMULATED_LINUX_H
#define SIMULATED_LINUX_H

#include <stdint.h>

/* The settings of config_table.h that describe a machine. A node of threaded.h has only zeros. */
struct linux_settings {
    uint32_t socket_buffer;
    bool has_linux_timers, stalls_at_all_calls, has_linux_dials, has_linux_kernel, counts_blocks;
    bool is_stopped; /* The node is paused, and only its kernel gets this event. */
};

/* With this flag of open(), the kernel opens a file only to write it back, as for sync(). The program does not learn of
 * an error of such a sync, so the files that it opens later report that error too, until one of them has. */
constexpr int OPEN_FOR_WRITE_BACK = 1 << 30;

/* In a change, a field that is 0 keeps its value. */
struct file_attributes {
    uint32_t mode; /* With the type. 0: it has never been set. */
    bool has_time;
    int64_t modified_ns;
    bool is_memory_root; /* This empty directory becomes a file system in memory. */
};

#endif
