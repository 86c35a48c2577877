/* worker_pool.h - runs tasks in worker processes, and returns their results in the order of the
 * tasks, so that they are the same for any number of workers.
 *
 *     next --> [ task | task | task ] --> merge          in the parent, oldest task first
 *                 |             |
 *                run           run                       in workers, on shared memory
 *
 * The function `merge` may need a child process of its own, for example to repeat a finding. That
 * child takes the place of one worker, and the others can continue with further tasks while the
 * parent waits for it.
 *
 * If a signal from outside kills a worker, a new one runs its task again from the start. Any other
 * death, a hang, or more than CAMPAIGN_KILLS_MAX kills are blamed on the task.
 *
 * An interrupt stops all workers at once. So does the deadline, but it waits for a worker that
 * seems to hang, or for which `must_finish` returns true.
 *
 * Starting a runtime or a program may take much longer than a task. A caller with many short series
 * therefore keeps the workers from one to the next, and cancels the tasks that it no longer needs. */
#ifndef WORKER_POOL_H
#define WORKER_POOL_H

#include "supervisor.h"

/* A task that has not been merged yet. */
struct pool_task {
    struct pool_task *next;
    void *state; /* Its input and its results so far. */
    /* The rest is private. */
    struct worker *worker; /* nullptr: the task is done. */
    uint32_t kills;
    max_align_t copy[]; /* The state before and after the task runs. */
};

/* The processes of a pool. All zeros: there are none yet. */
struct worker_set {
    struct worker *items;
    uint32_t count;
};

/* Each function gets `context`, and the state of a task. */
struct worker_pool {
    uint32_t workers;      /* 1..CAMPAIGN_WORKERS_MAX */
    uint32_t tasks_max;    /* The limit of unmerged tasks; 0: none. */
    uint32_t hang_seconds; /* As in subprocess.h. */
    bool isolates_tasks;   /* Each task gets a new process. */
    bool runs_ahead;       /* Tasks are started while a merge waits for a child. */
    double deadline;       /* By clock_seconds(); 0: none. */
    size_t state_size;
    void *context;
    /* Keeps the workers for a later pool with as many; may be nullptr. A worker continues with the `run`
     * and the copy of `context` that it has started with. */
    struct worker_set *kept;

    /* Fills in the next task, whose state is zeroed. Returns false if there is none. */
    bool (*next)(void *context, void *state);
    /* Runs in the worker, where the state of every task has the same address. */
    void (*run)(void *context, void *state);
    /* Records a crash or hang. Returns true if a new worker must continue the task. */
    bool (*crashed)(void *context, void *state, const struct subprocess *worker);
    /* Gets the state of a task that has ended in a process which had run other tasks. Returns true if a
     * new process must run it again, from `input`, which it may change; may be nullptr. */
    bool (*repeats)(const void *state, void *input);
    /* Announces that the task starts again; may be nullptr. */
    void (*killed)(void *context, const void *state, int signal_number);
    /* Returns true if the oldest task is no longer needed, and is not merged; may be nullptr. */
    bool (*is_obsolete)(void *context, const void *state);
    /* Returns false to end all other tasks. */
    bool (*merge)(void *context, const void *state);
    /* Returns true if the pool must stop as at its deadline; may be nullptr. */
    bool (*is_over)(void *context);
    /* Makes `run` return soon, because its task is dropped. If it is nullptr, the worker is killed. */
    void (*cancel)(void *state);
    /* Returns true while the deadline must not stop the worker; may be nullptr. */
    bool (*must_finish)(const void *state);
    /* Completes the state of a task whose worker was stopped by an interrupt or the deadline. All
     * remaining tasks are then merged. If it is nullptr, they are dropped. */
    void (*cut)(void *context, void *state);
    /* Called several times a second, and after an interrupt; may be nullptr, as may `oldest`. */
    void (*progress)(void *context, const struct pool_task *oldest);
};

/* Returns false, with os_error set, on failure. */
[[nodiscard]] bool worker_pool_run(const struct worker_pool *pool);
/* Gives kept workers a second to finish their cancelled tasks, and ends them. */
void worker_set_close(struct worker_set *set);

#endif
