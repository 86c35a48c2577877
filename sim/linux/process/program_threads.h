/* program_threads.h - a task is a thread of the program. A thread of the scheduler alternates between running its
 * code and serving the trap that has stopped it. */
#ifndef PROGRAM_THREADS_H
#define PROGRAM_THREADS_H

#include "linux/kernel/system_calls.h"
#include "linux/kernel/threads/scheduler.h"
#include "processor.h"

struct task {
    struct registers registers;
    struct thread *thread;
    int id;
    int *cleared_at_exit; /* May be nullptr. */
    /* Sets of signals, in which bit 0 is signal 1. */
    uint64_t blocked, pending, awaited;
    uint64_t blocked_after_call; /* With has_call_mask, as in ppoll(). */
    bool has_call_mask;
    stack_t signal_stack;
    uint64_t
        listing_calls; /* Its consecutive calls of which program_call_depends_on_listing() is true. */
    struct task *next;
};

extern struct task *tasks; /* The oldest comes first. */

/* The new task is ready, and the caller sets its registers. */
struct task *task_new(void);
static inline struct task *task_current(void) { return scheduler_current->argument; }
int program_id(void); /* That of the process, and of its first task. */
/* True if it has done nothing but poll for several election timeouts. */
bool task_keeps_polling(const struct task *);
uint32_t task_prolong_poll(void); /* See kernel_hooks.h. */

/* These are system calls of the current task. */
long task_clone(const union argument a[6]);
long task_exit(int status);
[[noreturn]] void task_exit_process(int status);
long task_clear_at_exit(int *word);
long task_use_thread_pointer(int operation, union argument pointer);

#endif
