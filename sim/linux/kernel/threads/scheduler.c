/* scheduler.c - the queues of ready and waiting threads. Each switch passes through the
 * caller of scheduler_run(), on the real stack. */
#include "scheduler.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fiber_context.h"
#include "linux/kernel/random_bytes.h"

enum {
    OPERATIONS_MAX = 1000 * 1000, /* Switches and preemption points in one event. */
    TIME_SLICE = 1024,            /* Preemption points after which other threads get their turn. */
    PREEMPTION_ODDS = 4,          /* With a schedule, a thread yields at one point in so many. */
    /* A thread that polls this often without waiting sleeps for POLL_SLEEP_US. A reading of the
     * clock counts as one, as do a lock and BLOCKS_PER_POLL basic blocks, and any other poll as
     * POLL_WEIGHT. That is about the speed of a slow processor. */
    POLLS_MAX = 16 * 1024,
    POLL_WEIGHT = 256,
    BLOCKS_PER_POLL = 32,
    POLL_SLEEP_US = 1000,
    /* A thread that only locks and computes sleeps longer by this part of its sleeps so far, so
     * that it has spun for SPIN_US after 36 of them. */
    SPIN_BACKOFF = 8,
    SPIN_US = 500 * 1000,
    AWAITED_SLEEP_US_MAX = 10 * 1000 * 1000,
    GAP_MAX = 2048 /* Basic blocks between two preemption points. */
};

struct queue {
    struct thread *first, **end;
    uint32_t count;
};

static struct thread outside = {.id = 1, .state = THREAD_RUNNING}, *observer;
struct thread *scheduler_current = &outside, *scheduler_oldest;
static struct thread *newest;
static struct queue ready = {.end = &ready.first}, waiting = {.end = &waiting.first};
static int last_id = 1;
static uint32_t thread_count;
static uint64_t run_count, switch_count, observation_count, lock_count;
static bool has_had_several_threads, logs_wake_ups;
static volatile bool is_in_host;
static bool observer_may_wait;

/* The stack that was freed last is still in the cache. */
static uint16_t *free_stacks;
static uint32_t free_stack_count, stack_count;

static struct {
    uint64_t random;
    uint64_t gap_random;    /* A stream of its own, which also varies with the stall. */
    uint32_t first_gap_max; /* 0 until a thread needs it. */
    uint32_t points, operations, wakeable_waits;
} event;

static struct {
    void (*function)(void *);
    void *argument;
} visit;

bool scheduler_is_in_thread(void) { return scheduler_current != &outside; }
bool scheduler_is_observing(void) { return scheduler_current == observer; }
uint64_t scheduler_switch_count(void) { return switch_count; }
uint64_t scheduler_progress(void) { return switch_count << 32 | event.operations; }

bool scheduler_is_in_host(void) { return is_in_host; }
bool scheduler_has_failed(void) {
    return kernel_hooks.has_failed != nullptr && kernel_hooks.has_failed();
}

void scheduler_enter_host(void) {
    is_in_host = true;
    CALL_HOOK(enter_host, ());
}

void scheduler_leave_host(void) {
    CALL_HOOK(leave_host, ());
    is_in_host = false;
}

/* ---- queues ---- */

static void enqueue(struct queue *queue, struct thread *thread) {
    thread->next_in_queue = nullptr;
    *queue->end = thread;
    queue->end = &thread->next_in_queue;
    queue->count++;
}

static struct thread *dequeue(struct queue *queue, struct thread **at) {
    struct thread *thread = *at;
    assert(queue->count > 0);
    *at = thread->next_in_queue;
    if (*at == nullptr) queue->end = at;
    queue->count--;
    return thread;
}

static void make_ready(struct thread *thread) {
    assert(thread->state != THREAD_DONE);
    thread->state = THREAD_READY;
    enqueue(&ready, thread);
}

static struct thread *take_ready(void) {
    struct thread **at = &ready.first;
    if (kernel_host->schedule.seed != 0)
        for (uint64_t n = random_step(&event.random) % ready.count; n > 0; n--)
            at = &(*at)->next_in_queue;
    return dequeue(&ready, at);
}

int scheduler_wake(const void *object, int count) {
    int woken = 0;
    for (struct thread **at = &waiting.first; *at != nullptr && woken < count;) {
        if ((*at)->wait.object != object) {
            at = &(*at)->next_in_queue;
            continue;
        }
        make_ready(dequeue(&waiting, at));
        woken++;
    }
    return woken;
}

void scheduler_interrupt(struct thread *thread) {
    const enum wait_reason reason = thread->wait.reason;
    thread->is_interrupted = true;
    if (reason != WAIT_SLEEP && reason != WAIT_FUTEX && reason != WAIT_DESCRIPTOR) return;
    struct thread **at = &waiting.first;
    while (*at != nullptr && *at != thread) at = &(*at)->next_in_queue;
    if (*at != nullptr) make_ready(dequeue(&waiting, at));
}

uint64_t scheduler_next_deadline(void) {
    uint64_t next = DEADLINE_NEVER;
    for (const struct thread *t = waiting.first; t != nullptr; t = t->next_in_queue) {
        const uint64_t due_us = scheduler_due_us(t->wait.deadline_us);
        if (due_us < next) next = due_us;
    }
    return next;
}

void scheduler_wake_expired(void) {
    for (struct thread **at = &waiting.first; *at != nullptr;) {
        if (scheduler_due_us((*at)->wait.deadline_us) > kernel_host->now_us) {
            at = &(*at)->next_in_queue;
            continue;
        }
        (*at)->has_timed_out = true;
        make_ready(dequeue(&waiting, at));
    }
}

/* ---- the life of a thread ---- */

static struct thread *refuse_thread(const char *kind, const char *message) {
    kernel_hooks.fail(kind, message, false);
    return nullptr;
}

struct thread *scheduler_spawn(void *(*function)(void *), void *argument, size_t extra_size) {
    if (thread_count == THREADED_THREADS_MAX)
        return refuse_thread("too many threads", "the threads exceed raftsim's limit of 1024");
    struct thread *thread = kernel_hooks.try_allocate(sizeof *thread + extra_size);
    if (thread == nullptr) return refuse_thread(KERNEL_FULL_HEAP, kernel_hooks.full_heap);
    *thread = (struct thread){
        .id = ++last_id, .function = function, .argument = argument, .older = newest};
    *(newest != nullptr ? &newest->newer : &scheduler_oldest) = thread;
    newest = thread;
    has_had_several_threads |= ++thread_count > 1;
    make_ready(thread);
    return thread;
}

static void suspend(void) {
    struct thread *self = scheduler_current;
    fiber_switch(&self->context, outside.context);
    while (visit.function != nullptr) {
        visit.function(visit.argument);
        fiber_switch(&self->context, outside.context);
    }
}

void scheduler_halt(void) {
    for (;;) suspend();
}

void scheduler_exit(void *result) {
    struct thread *self = scheduler_current;
    CALL_HOOK(end_thread, ());
    self->result = result;
    self->state = THREAD_DONE;
    if (!self->is_detached) scheduler_wake(self, INT_MAX);
    scheduler_halt();
}

static void thread_main(void) {
    CALL_HOOK(begin_thread, ());
    scheduler_exit(scheduler_current->function(scheduler_current->argument));
}

/* Stacks whose tops had the same offset in a page would compete for the same lines of the cache. */
static void give_stack(struct thread *thread, void (*main_function)(void)) {
    constexpr int COLOURS = 32;
    constexpr int CACHE_LINE = 64;
    thread->stack_index = free_stack_count > 0 ? free_stacks[--free_stack_count] : stack_count++;
    assert(thread->stack_index < SCHEDULER_STACKS);
    thread->stack = kernel_hooks.stack(thread->stack_index);
    char *top = thread->stack + THREADED_STACK_SIZE - thread->stack_index % COLOURS * CACHE_LINE;
    thread->context = fiber_make(top, main_function);
}

static void remove_thread(struct thread *thread) {
    *(thread->older != nullptr ? &thread->older->newer : &scheduler_oldest) = thread->newer;
    *(thread->newer != nullptr ? &thread->newer->older : &newest) = thread->older;
    thread_count--;
    free_stacks[free_stack_count++] = (uint16_t)thread->stack_index;
    if (thread->is_detached) free(thread);
}

static void resume(struct thread *thread) {
    switch_count++;
    scheduler_current = thread;
    CALL_HOOK(enter_thread, (thread));
    fiber_switch(&outside.context, thread->context);
    CALL_HOOK(leave_thread, (thread));
    scheduler_current = &outside;
}

void scheduler_run(void) {
    assert(!scheduler_is_in_thread());
    run_count++;
    event.random = kernel_host->schedule.seed;
    event.points = event.operations = event.wakeable_waits = event.first_gap_max = 0;
    while (ready.first != nullptr && !scheduler_has_failed()) {
        struct thread *thread = take_ready();
        if (thread->context == nullptr) give_stack(thread, thread_main);
        thread->state = THREAD_RUNNING;
        resume(thread);
        if (thread->state == THREAD_DONE) remove_thread(thread);
    }
    if (has_had_several_threads)
        CALL_HOOK(note_switches, (switch_count - observation_count, lock_count));
}

/* ---- looking at a process ---- */

static void observer_main(void) {
    CALL_HOOK(begin_thread, ());
    for (;;) {
        observer->function(observer->argument);
        suspend();
    }
}

void scheduler_start(void) {
    free_stacks = malloc(SCHEDULER_STACKS * sizeof *free_stacks);
    observer = malloc(sizeof *observer);
    *observer = (struct thread){.id = outside.id, .state = THREAD_RUNNING, .quiet_depth = 1};
    strcpy(observer->name, "status");
    give_stack(observer, observer_main);
}

void scheduler_observe(void *(*function)(void *), void *argument) {
    if (scheduler_has_failed()) return;
    observer->function = function;
    observer->argument = argument;
    observation_count++;
    resume(observer);
}

void scheduler_observe_patiently(void *(*function)(void *), bool may_wait) {
    observer_may_wait = may_wait;
    scheduler_observe(function, nullptr);
    observer_may_wait = false;
}

bool scheduler_observer_waits(void) { return observer->state == THREAD_WAITING; }

void scheduler_continue_observer(bool may_wait) {
    scheduler_observe_patiently(observer->function, may_wait);
}

static void wait_as_observer(struct wait wait) {
    if (!observer_may_wait || wait.reason != WAIT_FUTEX || wait.deadline_us != DEADLINE_NEVER)
        kernel_panic("status blocks", "status(), entry() and stacks() must not wait, except for "
                                      "a lock that is soon released");
    observer->state = THREAD_WAITING;
    suspend();
    observer->state = THREAD_RUNNING;
}

void scheduler_visit(struct thread *thread, void (*function)(void *), void *argument) {
    visit.function = function;
    visit.argument = argument;
    resume(thread);
    visit.function = nullptr;
}

void scheduler_abandon_visit(void) {
    void *abandoned;
    if (visit.function != nullptr) fiber_switch(&abandoned, outside.context);
}

/* ---- waiting ---- */

/* Time no longer passes for such a thread. It may finish a computation, but an endless loop reaches
 * OPERATIONS_MAX or the limit of CPU time. */
static bool has_spun_out(const struct thread *t) { return t->spun_us > t->spin_allowance_us; }

/* Threads that have piled up wake each other in numbers that grow with the square of their count, so
 * many of them reach the limit without any loop. */
static void count_operation(void) {
    constexpr int HERD_MIN = THREADED_THREADS_MAX / 4;
    if (++event.operations <= OPERATIONS_MAX) return;
    const bool is_herd = thread_count >= HERD_MIN && !has_spun_out(scheduler_current);
    kernel_panic(is_herd ? "too many threads" : "busy loop",
                 "the threads lock or wait a million times in one event");
}

static bool waits_without_timeout(const struct thread *thread) {
    return thread->state == THREAD_WAITING && thread->wait.deadline_us == DEADLINE_NEVER;
}

static bool depends_on_owner(const struct thread *thread) {
    return waits_without_timeout(thread) && thread->wait.owner != nullptr &&
           *thread->wait.owner != 0;
}

/* nullptr also if the owner has ended. */
static struct thread *owner_of(const struct thread *thread) {
    if (!depends_on_owner(thread)) return nullptr;
    for (struct thread *t = scheduler_oldest; t != nullptr; t = t->newer)
        if (t->id == *thread->wait.owner) return t;
    return nullptr;
}

/* Any older cycle has already ended the process, so a chain of owners ends or returns to `self`. */
static void check_deadlock(struct thread *self) {
    struct thread *t = owner_of(self);
    while (t != nullptr && t != self) t = owner_of(t);
    if (t == nullptr) return;
    do {
        t->is_in_deadlock = true;
        t = owner_of(t);
    } while (t != self);
    kernel_hooks.panic("deadlock",
                       owner_of(self) == self ? "a thread waits for itself"
                                              : "threads wait for each other in a cycle",
                       true);
}

/* Returns the thread at the end of the chain of owners, which may be the thread itself. */
static struct thread *last_owner(struct thread *thread) {
    for (struct thread *owner; (owner = owner_of(thread)) != nullptr;) thread = owner;
    return thread;
}

/* The margin leaves room for the threads that the next event starts. */
bool scheduler_is_nearly_full(void) {
    constexpr int MARGIN = 32;
    return thread_count >= THREADED_THREADS_MAX - MARGIN;
}

/* Any thread may end a wait for a condition, so a cycle through one does not show in the owners. A
 * scenario can let time pass without firing timers, and a thread that is overdue may still end the wait. */
void scheduler_check_pile_up(uint64_t patience_us) {
    if (scheduler_has_failed() || scheduler_next_deadline() <= kernel_host->now_us) return;
    struct thread *holder = nullptr;
    uint32_t blocked = 0;
    for (struct thread *t = scheduler_oldest; t != nullptr; t = t->newer) {
        if (!depends_on_owner(t)) continue;
        struct thread *last = last_owner(t);
        const bool has_holder_ended = depends_on_owner(last);
        const bool is_holder_stuck = waits_without_timeout(last) &&
                                     kernel_host->now_us - last->waiting_since_us >= patience_us;
        if (!has_holder_ended && !is_holder_stuck) continue;
        holder = has_holder_ended ? nullptr : last;
        blocked++;
    }
    if (blocked <= thread_count / 2) return;
    if (holder != nullptr) holder->is_in_deadlock = true;
    kernel_hooks.fail("deadlock behind a lock",
                      holder != nullptr
                          ? "threads pile up behind a lock whose holder waits without a timeout"
                          : "threads pile up behind a lock whose holder has ended",
                      true);
}

bool scheduler_wait(struct wait wait) {
    struct thread *self = scheduler_current;
    if (self == &outside) kernel_panic("wait", "it waits or sleeps");
    if (self == observer) {
        wait_as_observer(wait);
        return true;
    }
    assert(self->state == THREAD_RUNNING);
    count_operation();
    self->wait = wait;
    self->waiting_since_us = kernel_host->now_us;
    self->state = THREAD_WAITING;
    self->has_timed_out = false;
    self->gap = self->blocks_left = 0;
    if (wait.reason != WAIT_POLL && wait.reason != WAIT_STALL) self->polled_us = self->spun_us = 0;
    check_deadlock(self);
    enqueue(&waiting, self);
    const uint64_t first_run = run_count;
    suspend();
    /* No time passes in a wait for a thread that is ready, such as a garbage collector. */
    if (run_count != first_run || !kernel_hooks.counts_polls_across_waits)
        self->polls = self->explicit_polls = 0;
    return !self->has_timed_out;
}

void scheduler_log_wake_ups(void) { logs_wake_ups = true; }

bool scheduler_wakes_spuriously(void) {
    constexpr int ODDS = 16;
    if (scheduler_current == &outside || scheduler_is_quiet()) return false;
    if (kernel_host->schedule.seed == 0) return false;
    uint64_t random = (uint64_t)++event.wakeable_waits << 32 | kernel_host->schedule.seed;
    if (random_step(&random) % ODDS != 0) return false;
    if (kernel_is_tracing && logs_wake_ups) {
        const char *site = kernel_hooks.function_of != nullptr
                               ? kernel_hooks.function_of(scheduler_current)
                               : nullptr;
        char line[400];
        snprintf(line, sizeof line, "thread %d wakes spuriously%s%s", scheduler_current->id,
                 site != nullptr ? " in " : "", site != nullptr ? site : "");
        kernel_host->log(kernel_host, line);
    }
    return true;
}

static void yield(void) {
    if (ready.first == nullptr) return;
    make_ready(scheduler_current);
    suspend();
}

/* ---- polling ---- */

/* What a thread waits for that has almost only locked and computed. */
static const char computation;

static void sleep_for_poll(uint32_t duration_us) {
    constexpr int EXPLICIT_POLLS_MIN = POLLS_MAX / 64;
    const bool may_compute = scheduler_current->explicit_polls < EXPLICIT_POLLS_MIN;
    scheduler_wait((struct wait){.reason = WAIT_POLL,
                                 .object = may_compute ? &computation : nullptr,
                                 .deadline_us = kernel_host->now_us + duration_us});
}

/* The limit allows for 30 million basic blocks. A thread that spins until the next event reaches it. */
void scheduler_finish_computations(void) {
    constexpr int ROUNDS_MAX = 64;
    for (int round = 0; round < ROUNDS_MAX && !scheduler_has_failed(); round++) {
        if (scheduler_wake(&computation, INT_MAX) == 0) return;
        for (struct thread *t = ready.first; t != nullptr; t = t->next_in_queue) t->spun_us = 0;
        scheduler_run();
    }
}

/* Returns true if the thread has slept. One that yields or reads the clock may poll for ever. */
static bool sleep_if_polling(uint32_t weight) {
    scheduler_current->spun_us = 0;
    scheduler_current->polls += weight;
    scheduler_current->explicit_polls += weight;
    if (scheduler_current->polls < POLLS_MAX) return false;
    uint32_t duration_us = POLL_SLEEP_US;
    if (kernel_hooks.prolong_poll != nullptr) duration_us += kernel_hooks.prolong_poll();
    scheduler_current->polled_us += duration_us;
    sleep_for_poll(duration_us);
    return true;
}

void scheduler_poll(void) {
    if (scheduler_current == &outside || scheduler_current == observer) return;
    count_operation();
    if (!sleep_if_polling(POLL_WEIGHT)) yield();
}

void scheduler_poll_clock(void) {
    if (scheduler_current != &outside && !scheduler_is_quiet()) sleep_if_polling(1);
}

static bool is_delaying_a_thread(void) {
    for (const struct thread *t = waiting.first; t != nullptr; t = t->next_in_queue)
        if (t->wait.reason == WAIT_SYNC || t->wait.reason == WAIT_STALL) return true;
    return false;
}

/* A thread may spin for one that sleeps, unless that sleep is very long. */
static uint32_t spin_allowance_us(void) {
    uint64_t longest_us = 0;
    for (const struct thread *t = waiting.first; t != nullptr; t = t->next_in_queue) {
        const uint64_t left_us = scheduler_due_us(t->wait.deadline_us) - kernel_host->now_us;
        if (left_us > longest_us && left_us <= AWAITED_SLEEP_US_MAX) longest_us = left_us;
    }
    return SPIN_US + (uint32_t)longest_us;
}

/* A disk may hang for a long time, which is not the fault of a thread that spins on it. */
static void sleep_for_spin(void) {
    struct thread *self = scheduler_current;
    if (self->spun_us == 0) self->spin_allowance_us = spin_allowance_us();
    const uint32_t duration_us = POLL_SLEEP_US + self->spun_us / SPIN_BACKOFF;
    if (self->spun_us < SPIN_US / 2 || !is_delaying_a_thread()) self->spun_us += duration_us;
    sleep_for_poll(duration_us);
}

void scheduler_spin(void) {
    constexpr int YIELDS_MAX = 8; /* The threads that are ready may all spin. */
    scheduler_current->polls += POLLS_MAX / YIELDS_MAX;
    scheduler_current->explicit_polls += POLLS_MAX / YIELDS_MAX;
    if (ready.first != nullptr && scheduler_current->polls < POLLS_MAX) yield();
    else if (!has_spun_out(scheduler_current)) sleep_for_spin();
    else kernel_panic("busy loop", "a thread keeps running without waiting for anything");
}

/* ---- preemption ---- */

static inline void preempt(uint32_t poll_weight) {
    const struct host_schedule *schedule = &kernel_host->schedule;
    scheduler_current->polls += poll_weight;
    if (++event.points == schedule->stall_point) {
        if (kernel_is_tracing) CALL_HOOK(log_stall, (schedule->stall_us));
        scheduler_wait((struct wait){.reason = WAIT_STALL,
                                     .deadline_us = kernel_host->now_us + schedule->stall_us});
    } else if (scheduler_current->polls >= POLLS_MAX && !has_spun_out(scheduler_current)) {
        sleep_for_spin();
    } else if (event.points % TIME_SLICE == 0 ||
               (schedule->seed != 0 && ready.first != nullptr &&
                random_step(&event.random) % PREEMPTION_ODDS == 0)) {
        yield();
    }
}

void scheduler_preemption_point(void) {
    if (scheduler_current == &outside || scheduler_is_quiet()) return;
    count_operation();
    preempt(1);
}

void scheduler_lock_point(void) {
    lock_count += !scheduler_is_quiet();
    scheduler_preemption_point();
}

/* The window of a race may be a few blocks wide, and lie thousands of blocks into an event. So each
 * schedule has a scale of its own, and the gaps widen as a thread runs, which bounds their cost. */
static uint32_t draw_gap(void) {
    constexpr int SCALE_MIN = 4;
    constexpr int SCALES = 9;
    const struct host_schedule *schedule = &kernel_host->schedule;
    if (schedule->seed == 0 && schedule->stall_point == 0) return GAP_MAX;
    if (event.first_gap_max == 0) {
        event.gap_random = (uint64_t)schedule->seed << 32 | schedule->stall_point;
        event.gap_random = random_step(&event.gap_random) + schedule->stall_us;
        event.first_gap_max = (uint32_t)SCALE_MIN << random_step(&event.gap_random) % SCALES;
    }
    const uint32_t widened = event.first_gap_max + 2 * scheduler_current->polls;
    return 1 + (uint32_t)(random_step(&event.gap_random) % (widened < GAP_MAX ? widened : GAP_MAX));
}

void scheduler_end_gap(void) {
    struct thread *self = scheduler_current;
    if (self == &outside) return;
    if (self->gap > 0 && !has_spun_out(self))
        preempt((self->gap + BLOCKS_PER_POLL - 1) / BLOCKS_PER_POLL);
    self->gap = draw_gap();
    self->blocks_left = self->gap - 1;
}
