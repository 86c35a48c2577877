/* simulated_process.h - a node or a state machine as a process: its globals, heap and threads.
 *
 * One process is current. Entering another one replaces all variables of the runtime and of the
 * libraries, so a caller keeps nothing in them across these calls, except what the constructors set. */
#ifndef SIMULATED_PROCESS_H
#define SIMULATED_PROCESS_H

#include "linux/kernel/kernel.h"

struct simulated_process;

/* Takes what the constructors have left as the state in which each process starts. Returns false if
 * there is no address space for processes. */
[[nodiscard]] bool simulated_process_prepare(bool is_node);
/* Returns to that state, when the program exits. */
void simulated_process_unload(void);

/* Creates a process without threads, and enters it. Its addresses depend only on `number` (up to
 * HOST_NODE_MAX), or, if that is in use, on how many others had that problem and still exist. The
 * caller then sets kernel_host, and keeps its now_us, wall_us and schedule up to date. */
struct simulated_process *simulated_process_start(uint32_t number, uint64_t seed);
void simulated_process_enter(struct simulated_process *);
/* Drops it, and runs none of its code. Afterwards no process is current. */
void simulated_process_drop(struct simulated_process *);

/* Runs `function` in a new thread of the current process, until it has returned and all threads
 * wait. Whenever they all wait before that, the clocks of the process skip to the first deadline.
 * Returns false if the process has failed, now or earlier. */
[[nodiscard]] bool simulated_process_call(void (*function)(void *), void *argument);

/* Why the current process has failed, with the stacks of its threads from the second line of `text`;
 * nullptr if it has not. Its threads never run again. The strings are valid until the next failure. */
struct process_failure {
    const char *kind, *text;
};
const struct process_failure *simulated_process_failure(void);

#endif
