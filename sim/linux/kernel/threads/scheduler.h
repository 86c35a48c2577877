/* scheduler.h - runs the threads of the current process as fibers, one at a time.
 *
 * A thread runs until it waits, ends, or is preempted at a preemption point, such as a lock. What
 * happens there, and which thread runs next, depends only on kernel_host->schedule. No time passes
 * while threads run, so a thread that runs for long, and may be polling, is put to sleep. */
#ifndef SCHEDULER_H
#define SCHEDULER_H

#include "linux/kernel/kernel.h"

/* A deadline is a time of the monotonic clock, or DEADLINE_ON_WALL plus a time of the wall clock.
 * Only the results of scheduler_due_us() can be compared with each other and with the clock. */
#define DEADLINE_NEVER UINT64_MAX
#define DEADLINE_ON_WALL (UINT64_C(1) << 63)

enum wait_reason {
    WAIT_MUTEX,
    WAIT_RWLOCK,
    WAIT_JOIN,
    WAIT_CONDITION,
    WAIT_SEMAPHORE,
    WAIT_BARRIER,
    WAIT_ONCE,
    WAIT_FUTEX,
    WAIT_SLEEP,
    WAIT_POLL,
    WAIT_SYNC,
    WAIT_FILE_LOCK,
    WAIT_DESCRIPTOR,
    WAIT_STALL
};

struct wait {
    enum wait_reason reason;
    const void *object;   /* What scheduler_wake() names; may be nullptr. */
    uint64_t deadline_us; /* See DEADLINE_NEVER. */
    const int *owner; /* The id of the only thread that can end the wait, or 0; may be nullptr. */
};

constexpr int SCHEDULER_STACKS = THREADED_THREADS_MAX + 1; /* One is for status(). */

/* The C library of threaded.h keeps this for each thread. */
struct thread_storage {
    char *variables; /* Of all libraries; nullptr before the thread runs, and after it has ended. */
    uintptr_t pointer; /* Its own thread pointer (thread_pointer.h), or 0. */
    struct key_value *values;
    uint32_t value_count;
    struct thread_destructor *destructors;
    void *cleanups; /* The innermost buffer of pthread_cleanup_push(). */
};

enum thread_state { THREAD_READY, THREAD_RUNNING, THREAD_WAITING, THREAD_DONE };

struct thread {
    void *context;                /* nullptr until it first runs. */
    struct thread *next_in_queue; /* Of the ready threads, or of the waiting ones. */
    enum thread_state state;
    struct wait wait;
    uint64_t waiting_since_us;
    bool has_timed_out, is_detached, is_in_deadlock;
    bool is_interrupted; /* A signal is due. Only the threads of an executable get any. */
    int id;
    uint32_t quiet_depth;
    uint32_t polls; /* Since it last waited. */
    uint32_t
        explicit_polls; /* The part of them from yields, clocks and loops that change nothing. */
    /* The time that it has been put to sleep since it waited or polled, and the limit of that. */
    uint32_t spun_us, spin_allowance_us;
    uint64_t polled_us; /* The time that it has polled since it waited, or has written anything. */
    /* The basic blocks between its last preemption point and its next, and those that remain. Both
     * are 0 after a wait, so an event does not depend on the blocks of the one before. */
    uint32_t gap, blocks_left;
    bool ignores_blocks;
    struct thread_storage storage;
    struct thread *older, *newer;
    char *stack; /* The lowest address. */
    uint32_t stack_index;
    void *(*function)(void *);
    void *argument, *result;
    char name[16];
    alignas(16) char extra[];
};

/* Outside the threads, as in a constructor, this is a record that stands for the real thread. */
extern struct thread *scheduler_current;
/* The threads that have not ended, linked by `newer`. */
extern struct thread *scheduler_oldest;

/* ---- for the code that drives a process ---- */

/* Creates a ready thread, with `extra_size` bytes in its `extra`. At a limit the process fails, and
 * the result is nullptr, or within a thread there is none. A detached thread is freed when it ends. */
struct thread *scheduler_spawn(void *(*function)(void *), void *argument, size_t extra_size);
/* Applies the host's schedule anew, and runs the threads until all wait or the process fails. */
void scheduler_run(void);
/* Lets the threads continue at once that were put to sleep although they may only be computing, until
 * they wait or have run for long. No time passes. */
void scheduler_finish_computations(void);
uint64_t scheduler_next_deadline(void); /* On the monotonic clock. */
void scheduler_wake_expired(void);

/* True if the threads are about to reach their limit. */
bool scheduler_is_nearly_full(void);
/* Fails the process with a deadlock if most of its threads wait for a lock whose holder has ended, or
 * has waited for `patience_us` without a timeout.
 * REQUIRES: all threads wait, and raftsim delays none. */
void scheduler_check_pile_up(uint64_t patience_us);

/* Makes a traced run log spurious wake-ups. The log of a state machine is no trace. */
void scheduler_log_wake_ups(void);

/* Creates the thread that scheduler_observe() uses. */
void scheduler_start(void);
/* Calls a function that only looks at the process, and must not wait. */
void scheduler_observe(void *(*function)(void *), void *argument);
/* The same, but with `may_wait` it may stop at a futex. No other function can be observed until
 * scheduler_continue_observer(), which wakes it spuriously, has let it return. */
void scheduler_observe_patiently(void *(*function)(void *), bool may_wait);
bool scheduler_observer_waits(void);
void scheduler_continue_observer(bool may_wait);

/* Lets a suspended thread call `function`, after which it is suspended again. */
void scheduler_visit(struct thread *, void (*function)(void *), void *argument);
/* For a signal handler: gives up a visit that has faulted. Returns if there is none. */
void scheduler_abandon_visit(void);
/* Increases whenever a thread is resumed. */
uint64_t scheduler_switch_count(void);
/* Also changes whenever the running thread locks or polls. */
uint64_t scheduler_progress(void);

/* ---- for threads ---- */

/* The monotonic time of a deadline, unless the wall clock jumps before it. */
static inline uint64_t scheduler_due_us(uint64_t deadline_us) {
    if (deadline_us < DEADLINE_ON_WALL || deadline_us == DEADLINE_NEVER) return deadline_us;
    if (kernel_host == nullptr) return deadline_us - DEADLINE_ON_WALL;
    const uint64_t wanted_us = deadline_us - DEADLINE_ON_WALL, wall_us = kernel_host->wall_us;
    return kernel_host->now_us + (wanted_us > wall_us ? wanted_us - wall_us : 0);
}

/* Returns false if the deadline has come. A cycle of owners is a deadlock, which ends the process. */
bool scheduler_wait(struct wait);
/* Wakes up to `count` threads, the longest waiting first, and returns their number. */
int scheduler_wake(const void *object, int count);
/* Sets is_interrupted, and ends a sleep, or a wait for a futex or a descriptor. */
void scheduler_interrupt(struct thread *);
/* True if the schedule ends a wait for a condition or a futex before it begins. A caller that then
 * waits again, as it must, has changed nothing, so all other decisions stay the same. */
bool scheduler_wakes_spuriously(void);
void scheduler_preemption_point(void);
/* The same before a lock, which a thread passes even without contention. */
void scheduler_lock_point(void);
/* The thread has entered a basic block, and has no blocks_left. */
void scheduler_end_gap(void);
/* The thread has looked for a change that only another thread, or time, can bring. Lets the others
 * run, and sleeps if it keeps looking. */
void scheduler_poll(void);
/* The same for a reading of the clock, which is rarely part of such a loop. */
void scheduler_poll_clock(void);
/* The thread is in a loop that only another thread can end. */
void scheduler_spin(void);
[[noreturn]] void scheduler_exit(void *result);
/* Suspends the thread of a process that has failed. */
[[noreturn]] void scheduler_halt(void);

/* Between these calls raftsim's own code runs, which must not be abandoned. */
void scheduler_enter_host(void);
void scheduler_leave_host(void);

bool scheduler_is_in_host(void);
bool scheduler_has_failed(void); /* The threads of such a process never run again. */
bool scheduler_is_in_thread(void);
bool scheduler_is_observing(void);
/* True for code that does not run in every repetition of a run, and so must not influence it. */
static inline bool scheduler_is_quiet(void) { return scheduler_current->quiet_depth > 0; }

#endif
