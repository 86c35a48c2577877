/* worker_pool.c - starts and supervises the workers of a pool.
 *
 * A socket carries one byte in each direction per task, so that neither side has to poll: "run the
 * task" and "the task is done". */
#include "worker_pool.h"

#include <assert.h>
#include <errno.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "base/os/gcov.h"
#include "base/os/interrupt.h"
#include "base/os/shared_memory.h"
#include "campaign_parameters.h"

constexpr int POLL_MS = 100; /* Hang detection needs a few polls per second. */

struct worker_memory {
    struct subprocess_progress progress;
    max_align_t state[];
};

struct worker {
    const struct worker_pool *pool;
    struct worker_memory *shared;
    size_t shared_size;
    struct subprocess process;
    bool is_started;          /* The socket is open. */
    int socket, child_socket; /* End of file means that the other process is gone. */
    bool is_busy;             /* Its reply is due. */
    bool is_reused;           /* Its process has run another task before this one. */
    struct pool_task *task;   /* nullptr: the worker is idle, or its task is cancelled. */
};

struct dispatcher {
    const struct worker_pool *pool;
    struct worker *workers;
    struct pool_task *oldest, *newest;
    uint32_t task_count;
    bool has_failed; /* During a merge, with this cause. */
    struct os_error error;
};

/* ---- one worker ---- */

static void serve(void *context) {
    const struct worker *w = context;
    close(w->socket);
    for (char byte; TEMP_FAILURE_RETRY(read(w->child_socket, &byte, 1)) == 1;) {
        w->pool->run(w->pool->context, w->shared->state);
        gcov_flush(); /* The parent may kill this process as soon as it has the reply. */
        if (write(w->child_socket, &byte, 1) != 1) break;
    }
}

static bool start_worker(struct worker *w) {
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) return os_fail("socketpair");
    w->socket = ends[0];
    w->child_socket = ends[1];
    w->process = (struct subprocess){.work = serve,
                                     .context = w,
                                     .progress = &w->shared->progress,
                                     .hang_seconds = w->pool->hang_seconds};
    w->is_started = supervisor_start(&w->process);
    if (!w->is_started) close(w->socket);
    close(w->child_socket);
    return w->is_started;
}

static void stop_worker(struct worker *w) {
    subprocess_kill(&w->process);
    if (w->is_started) close(w->socket);
    w->is_started = w->is_busy = false;
}

/* A process sees only the memory that was mapped before it started, so a kept one has room to spare. */
static bool reserve_memory(struct worker *w) {
    constexpr int SPARE_BYTES = 1 << 20;
    const size_t size = sizeof *w->shared + w->pool->state_size;
    if (w->shared != nullptr && w->shared_size >= size) return true;
    stop_worker(w);
    shared_memory_free(w->shared, w->shared_size);
    w->shared_size = w->pool->kept != nullptr ? 2 * size + SPARE_BYTES : size;
    w->shared = shared_memory_new(w->shared_size);
    return w->shared != nullptr;
}

/* Makes the worker run the state in its shared memory. */
static bool wake_worker(struct worker *w) {
    if (!w->is_started && !start_worker(w)) return false;
    w->is_busy = true;
    w->shared->progress.heartbeat++;      /* Idle time does not count toward a hang. */
    send(w->socket, "", 1, MSG_NOSIGNAL); /* If the worker is gone, the next read detects it. */
    return true;
}

static bool begin_task(struct worker *w) {
    w->is_reused = w->is_started;
    w->task->state = memcpy(w->shared->state, w->task->copy, w->pool->state_size);
    return wake_worker(w);
}

static void end_task(struct worker *w) {
    if (w->pool->isolates_tasks) stop_worker(w);
    w->task->state = memcpy(w->task->copy, w->shared->state, w->pool->state_size);
    w->task->worker = nullptr;
    w->task = nullptr;
}

static bool end_or_repeat_task(struct worker *w) {
    if (w->is_reused && w->pool->repeats != nullptr &&
        w->pool->repeats(w->task->state, w->task->copy)) {
        stop_worker(w);
        return begin_task(w);
    }
    end_task(w);
    return true;
}

/* A worker that was killed from outside may have left the state of its task half updated. */
static bool handle_death(struct worker *w) {
    const struct worker_pool *pool = w->pool;
    stop_worker(w);
    if (w->process.state == SUBPROCESS_FAILED) return false;
    if (w->task == nullptr || w->process.state == SUBPROCESS_KILLED) return true;
    if (supervisor_was_killed_externally(&w->process) && w->task->kills++ < CAMPAIGN_KILLS_MAX) {
        if (pool->killed != nullptr) pool->killed(pool->context, w->task->state, w->process.signal);
        return begin_task(w);
    }
    if (pool->crashed(pool->context, w->task->state, &w->process)) return wake_worker(w);
    return end_or_repeat_task(w);
}

static bool read_reply(struct worker *w) {
    char byte;
    if (read(w->socket, &byte, 1) == 1 && w->is_busy) {
        w->is_busy = false;
        return w->task == nullptr || end_or_repeat_task(w);
    }
    subprocess_supervise(&w->process);
    return handle_death(w);
}

/* ---- all workers ---- */

static uint32_t count_busy(const struct dispatcher *d) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < d->pool->workers; i++) count += d->workers[i].is_busy;
    return count;
}

/* Starts tasks until `busy_max` workers have one. `extra_tasks` raises the limit of unmerged ones. */
static bool dispatch(struct dispatcher *d, uint32_t busy_max, uint32_t extra_tasks) {
    const struct worker_pool *pool = d->pool;
    uint32_t busy = count_busy(d);
    for (struct worker *w = d->workers; w < d->workers + pool->workers && busy < busy_max; w++) {
        if (w->is_busy) continue;
        if (pool->tasks_max != 0 && d->task_count >= pool->tasks_max + extra_tasks) break;
        if (!reserve_memory(w)) return false;
        struct pool_task *task = calloc(1, sizeof *task + pool->state_size);
        if (task == nullptr) return os_fail_allocation();
        if (!pool->next(pool->context, task->copy)) {
            free(task);
            break;
        }
        if (d->task_count++ == 0) d->oldest = task;
        else d->newest->next = task;
        d->newest = w->task = task;
        task->worker = w;
        busy++;
        if (!begin_task(w)) return false;
    }
    return true;
}

static bool wait_for_workers(struct dispatcher *d, int timeout_ms) {
    struct pollfd fds[CAMPAIGN_WORKERS_MAX];
    for (uint32_t i = 0; i < d->pool->workers; i++)
        fds[i] = (struct pollfd){d->workers[i].is_started ? d->workers[i].socket : -1, POLLIN, 0};
    poll(fds, d->pool->workers, timeout_ms);
    subprocess_beat(); /* A worker that hangs has a watchdog of its own. */
    for (uint32_t i = 0; i < d->pool->workers; i++) {
        struct worker *w = &d->workers[i];
        if (fds[i].revents != 0) {
            if (!read_reply(w)) return false;
        } else if (w->is_busy && subprocess_poll(&w->process) != SUBPROCESS_RUNNING) {
            if (!handle_death(w)) return false;
        }
    }
    return true;
}

static void remove_oldest(struct dispatcher *d) {
    struct pool_task *task = d->oldest;
    if (task->worker != nullptr) {
        if (d->pool->cancel != nullptr) d->pool->cancel(task->state);
        else stop_worker(task->worker);
        task->worker->task = nullptr;
    }
    d->oldest = task->next;
    d->task_count--;
    free(task);
}

static bool may_continue(const struct worker_pool *pool) {
    if (pool->is_over != nullptr && pool->is_over(pool->context)) return false;
    return !interrupt_signal && (pool->deadline == 0 || clock_seconds() < pool->deadline);
}

/* Keeps the other workers busy while a merge waits for its child. The limit on extra tasks bounds
 * the memory for their states. */
static void run_ahead(void *context, uint32_t pause_us) {
    constexpr int EXTRA_TASKS = 128;
    struct dispatcher *d = context;
    if (d->has_failed || !may_continue(d->pool)) {
        usleep(pause_us);
        return;
    }
    if (dispatch(d, d->pool->workers - 1, EXTRA_TASKS) &&
        wait_for_workers(d, (int)(pause_us + 999) / 1000))
        return;
    d->has_failed = true;
    d->error = os_error;
}

static bool merge_oldest(struct dispatcher *d, bool is_last) {
    const struct worker_pool *pool = d->pool;
    if (is_last || !pool->runs_ahead || pool->workers == 1)
        return pool->merge(pool->context, d->oldest->state);
    struct subprocess_sideline previous =
        subprocess_set_sideline((struct subprocess_sideline){run_ahead, d});
    bool continues = pool->merge(pool->context, d->oldest->state);
    subprocess_set_sideline(previous);
    return continues && !d->has_failed;
}

/* Returns false if the pool must stop. */
static bool merge(struct dispatcher *d, bool is_last) {
    const struct worker_pool *pool = d->pool;
    for (; d->oldest != nullptr; remove_oldest(d)) {
        if (interrupt_signal && pool->cut == nullptr) break;
        struct pool_task *task = d->oldest;
        if (pool->is_obsolete != nullptr && pool->is_obsolete(pool->context, task->state)) continue;
        if (task->worker != nullptr) break;
        if (!merge_oldest(d, is_last)) return false;
    }
    return true;
}

/* A worker whose heartbeat has stopped may be hung, which is a finding. The deadline waits until
 * that is decided, because a short time limit would otherwise hide every endless loop. */
static bool must_continue(struct worker *w) {
    static const double suspicious_seconds = 0.5;
    return subprocess_silent_seconds(&w->process) > suspicious_seconds ||
           (w->pool->must_finish != nullptr && w->pool->must_finish(w->task->state));
}

static void await_verdict(struct worker *w) {
    struct pollfd reply = {w->socket, POLLIN, 0};
    while (!interrupt_is_external() && must_continue(w))
        if (poll(&reply, 1, POLL_MS) > 0 || subprocess_poll(&w->process) != SUBPROCESS_RUNNING)
            return;
}

/* A worker that has crashed since the last poll has a result, which killing it would lose. */
static bool cut_tasks(struct dispatcher *d) {
    const struct worker_pool *pool = d->pool;
    for (struct worker *w = d->workers; w < d->workers + pool->workers; w++) {
        if (w->task == nullptr) continue;
        await_verdict(w);
        bool has_died = subprocess_poll(&w->process) != SUBPROCESS_RUNNING &&
                        !supervisor_was_killed_externally(&w->process);
        if (has_died && !handle_death(w)) return false;
        if (w->task == nullptr) continue;
        stop_worker(w);
        pool->cut(pool->context, w->task->state);
        end_task(w);
    }
    merge(d, true);
    return true;
}

static bool run_tasks(struct dispatcher *d) {
    const struct worker_pool *pool = d->pool;
    while (may_continue(pool)) {
        if (!dispatch(d, pool->workers, 0)) return false;
        /* While every worker has a cancelled task, `next` has not been asked. */
        if (d->oldest == nullptr && count_busy(d) < pool->workers) return true;
        if (!wait_for_workers(d, POLL_MS)) return false;
        if (!merge(d, false)) return !d->has_failed;
        if (pool->progress != nullptr) pool->progress(pool->context, d->oldest);
    }
    return pool->cut == nullptr || cut_tasks(d);
}

static void free_workers(struct worker_set *set) {
    for (uint32_t i = 0; i < set->count; i++) {
        stop_worker(&set->items[i]);
        shared_memory_free(set->items[i].shared, set->items[i].shared_size);
    }
    free(set->items);
    *set = (struct worker_set){0};
}

bool worker_pool_run(const struct worker_pool *pool) {
    struct worker_set own = {0}, *set = pool->kept != nullptr ? pool->kept : &own;
    assert(pool->workers >= 1 && pool->workers <= CAMPAIGN_WORKERS_MAX);
    assert(set->count == 0 || set->count == pool->workers);
    if (set->items == nullptr) set->items = calloc(pool->workers, sizeof set->items[0]);
    if (set->items == nullptr) return os_fail_allocation();
    set->count = pool->workers;
    for (uint32_t i = 0; i < set->count; i++) set->items[i].pool = pool;
    struct dispatcher d = {.pool = pool, .workers = set->items};
    bool is_good = run_tasks(&d);
    if (d.has_failed) os_error = d.error;
    while (d.oldest != nullptr) remove_oldest(&d);
    free_workers(&own);
    return is_good;
}

/* A task that returns has stopped every node and state machine that it started. */
void worker_set_close(struct worker_set *set) {
    const double until = clock_seconds() + 1;
    for (uint32_t i = 0; i < set->count; i++) {
        struct pollfd reply = {set->items[i].socket, POLLIN, 0};
        while (set->items[i].is_busy && clock_seconds() < until)
            if (poll(&reply, 1, POLL_MS) > 0) break;
    }
    free_workers(set);
}
