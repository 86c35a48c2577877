/* watchdog.c - computes the own time of a process from its CPU clock and its scheduler state. */
#include "watchdog.h"

#include <stdio.h>
#include <string.h>

#include "clock.h"

/* A longer gap between two polls means that the watching process did not run either. */
static const double gap_seconds_max = 0.5;

/* The state as ps shows it: R is running or ready, S sleeps, T is stopped. Without /proc the result
 * is S. */
static char state_of(pid_t pid) {
    char path[64], line[256];
    snprintf(path, sizeof path, "/proc/%ld/stat", (long)pid);
    FILE *file = fopen(path, "r");
    if (file == nullptr) return 'S';
    size_t count = fread(line, 1, sizeof line - 1, file);
    fclose(file);
    line[count] = 0;
    const char *name_end = strrchr(line, ')'); /* The name of the program may contain any byte. */
    if (name_end == nullptr || name_end[1] != ' ') return 'S';
    return name_end[2];
}

void watchdog_start(struct watchdog *w, pid_t pid, const _Atomic uint64_t *heartbeat) {
    *w = (struct watchdog){.pid = pid,
                           .heartbeat = heartbeat,
                           .last_heartbeat = atomic_load(heartbeat),
                           .last_seconds = clock_seconds(),
                           .last_cpu_seconds = clock_cpu_seconds(pid)};
}

bool watchdog_has_expired(struct watchdog *w, uint32_t limit) {
    if (atomic_load(w->heartbeat) != w->last_heartbeat) {
        watchdog_start(w, w->pid, w->heartbeat);
        return false;
    }
    double now = clock_seconds(), cpu = clock_cpu_seconds(w->pid);
    double gap = now - w->last_seconds, used = cpu - w->last_cpu_seconds;
    if (gap > gap_seconds_max) gap = gap_seconds_max;
    w->own_seconds += state_of(w->pid) == 'S' && gap > used ? gap : used;
    w->last_seconds = now;
    w->last_cpu_seconds = cpu;
    return w->own_seconds > limit;
}
