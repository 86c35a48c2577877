/* thread_dump.h - asks a server where its threads wait.
 *
 * Go, the JVM and Python's faulthandler print their stacks on SIGQUIT, and most programs then exit. So the signal goes
 * to a copy of the process, which reaches neither the disk nor the network. The server could notice only a change of a
 * mapped file, and its run has already failed. */
#ifndef THREAD_DUMP_H
#define THREAD_DUMP_H

#include "base/common/text.h"
#include "server_process.h"

constexpr int THREAD_DUMP_TEXT_SIZE = 4096;

/* Adds a line for each group of threads with the same stack, after a line break. Those that wait for a lock come first.
 * REQUIRES: the process waits for an event. */
void thread_dump_add(struct server_process *, struct text *);

#endif
