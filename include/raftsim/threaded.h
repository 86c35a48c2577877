/* threaded.h - runs a node (host.h) or a state machine (machine.h) like a process of its own, with
 * threads, global variables and the C library's files. It needs glibc on x86-64 or AArch64.
 *
 * The library defines `raftsim_host` or `raftsim_machine` as usual, and adds this line to one file:
 *
 *     THREADED_LIBRARY;
 *
 * It links nothing of raftsim, which supplies the runtime when it loads the library. Each node then
 * has its own globals, heap, threads and files. Its threads run one at a time, on simulated time, and
 * switch at locks, waits and sleeps, and between the basic blocks of code that is compiled with
 * -fsanitize-coverage=trace-pc. A crash drops all of them, and runs no destructor.
 * Constructors of globals find no files, and their clocks show 0. They run once, for all nodes, unless
 * they draw random numbers: then each start runs them again.
 *
 * These rules replace those of host.h:
 *
 * - Each event runs in a new thread, which may block. Any thread may call the host, whose sync() and
 *   sync_directory() block only that thread, and whose panic() does not return.
 * - The arguments of an event are valid until its callback returns, and those of start() for ever.
 * - start() returns before the first event, so it must not wait for a packet. If it sleeps, the
 *   node's clocks skip that time.
 * - status() and entry() run while all threads wait, and must not block. Their locks always succeed
 *   and take nothing; only a try-lock fails if a thread holds the lock. If they take a lock that a
 *   thread holds for writing, also one of Rust, raftsim defers the status (sim/node/host/README.md).
 * - shutdown() may join the node's threads. It ends with the host's exit(); that of the C library is a
 *   finding.
 * - stop() is never called. stacks() may be NULL; its text precedes the stacks of the threads.
 * - With trace-pc, config.is_tracing is always true, so that all runs execute the same blocks.
 * - HOST_TASKS is implied. Traces show the node's timer n as n + 1, because 0 wakes the threads.
 *
 * These replace those of machine.h:
 *
 * - Each call runs in a new thread, and ends when that has returned and all others wait. If it sleeps,
 *   the machine's clocks skip that time. No thread runs between calls.
 * - A machine has files only if it defines open() and applied(). Its `size` may be 0.
 * - stop() is never called. draw() sees the globals as the constructors have left them. */
#ifndef RAFTSIM_THREADED_H
#define RAFTSIM_THREADED_H

#include <stdbool.h>
#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/* A stack overflow is a finding. A node that exceeds another limit leaves the run undecided. */
enum {
    THREADED_VERSION = 1,
    THREADED_THREADS_MAX = 1024,   /* Including those of events that have not returned. */
    THREADED_STACK_SIZE = 8 << 20, /* Of each thread, whatever its attributes ask for. */
    THREADED_HEAP_SIZE = 1 << 30
};

/* Between these calls, which may nest, the calling thread has no preemption points.
 * Code that runs only with config.is_tracing, such as a logger, must be quiet, or a traced run would
 * differ from the one that it repeats. */
__attribute__((visibility("default"))) void threaded_quiet_begin(void);
__attribute__((visibility("default"))) void threaded_quiet_end(void);

/* Sets whether the calling thread can be preempted between basic blocks, as each can at first, and
 * returns the previous setting. It lets an adapter share data among threads without a lock. No thread is
 * preempted in its first block, so a callback can begin with this call. */
__attribute__((visibility("default"))) bool threaded_preempt_blocks(bool is_allowed);

/* Ends the node with a finding that shows the stacks of its threads. `kind` identifies the failure
 * without line numbers or values. */
__attribute__((visibility("default"), noreturn)) void threaded_panic(const char *kind,
                                                                     const char *message);

struct threaded_library {
    uint32_t version;      /* THREADED_VERSION */
    void (*runtime)(void); /* threaded_quiet_end, so that the library cannot load without it. */
};
extern __attribute__((visibility("default"))) const struct threaded_library raftsim_threaded;

#define THREADED_LIBRARY                                                                           \
    const struct threaded_library raftsim_threaded = {THREADED_VERSION, threaded_quiet_end}

#ifdef __cplusplus
}
#endif

#endif
