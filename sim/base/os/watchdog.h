/* watchdog.h - distinguishes a process that hangs from one that is prevented from running.
 *
 * A process hangs if its heartbeat has not changed for too much of its *own time*: the time in which
 * it used the CPU or slept voluntarily. Three kinds of time do not count: the process was stopped
 * (SIGSTOP, Ctrl-Z, a debugger), other processes had the CPU, or the watching process did not run
 * either (a suspended machine). */
#ifndef WATCHDOG_H
#define WATCHDOG_H

#include <stdatomic.h>
#include <stdint.h>
#include <sys/types.h>

struct watchdog {
    pid_t pid;
    const _Atomic uint64_t *heartbeat; /* Increases while the process makes progress; borrowed. */
    uint64_t last_heartbeat;           /* This and the next two are from the previous poll. */
    double last_seconds, last_cpu_seconds;
    double own_seconds; /* The own time of the process since its heartbeat last changed. */
};

void watchdog_start(struct watchdog *w, pid_t pid, const _Atomic uint64_t *heartbeat);

/* Returns true if the process has had more than `limit` seconds of own time without a heartbeat.
 * REQUIRES: the caller polls a few times per second. */
bool watchdog_has_expired(struct watchdog *w, uint32_t limit);

#endif
