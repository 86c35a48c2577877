/* threaded_status.c - decides when a status is half done.
 *
 * The observer passes the locks of pthreads, so its call always ends, and only the result is dropped.
 * It cannot pass a lock that is built on a futex, as those of Rust are. It then waits like any thread,
 * and continues after the event that has released the lock, so that it releases its own locks, too.
 *
 * A sync or a stall ends in time. Any other wait of a lock's holder may last for ever, as after a
 * forgotten unlock, or in a loop that sleeps under its lock. Such a lock hides the node only for a
 * while. The observer then passes it if it can, and fails otherwise. */
#include "threaded_status.h"

#include "linux/kernel/host_proxy.h"
#include "linux/kernel/threads/scheduler.h"

constexpr int FUTEX_TIMEOUTS = 10; /* As long as a goroutine may wait for a lock. */

static const struct host_impl *impl;
static void *node;
static uint64_t patience_us;

static bool has_had_event;
static uint64_t event_us;
static uint64_t
    due_us; /* When the next thread should wake, as of the last status that met a writer. */
/* The last status has met a writer, and a thread was stalled or a sync was pending then. */
static bool is_locked, is_delayed;
/* The time without such a delay, since the last status that has met no writer. */
static uint64_t locked_us;

/* The writer of the first lock of the last status, and whether that of the one before was the same. */
static const int *first_lock;
static bool is_first_lock_usual;

static struct {
    struct host_status *out; /* nullptr once the host has stopped waiting for it. */
    const int *first_lock;
    bool has_passed_writer;
    uint64_t index; /* Of `entry`; 0: there is none. */
    struct host_entry entry;
} call;

void threaded_status_start(const struct host_config *config, void *started) {
    impl = config->impl;
    node = started;
    locked_us = patience_us = config->election_max_us;
    event_us = kernel_host->now_us;
}

/* ---- time ---- */

static bool may_defer(uint64_t limit_us) {
    return has_had_event && (locked_us < limit_us || proxy_has_delay());
}

/* The holder of a lock cannot release it while the whole node is paused. That is so while a thread is
 * overdue, and in a gap between two events that exceeds the patience. */
static void count_time(void) {
    const uint64_t end_us = due_us < kernel_host->now_us ? due_us : kernel_host->now_us;
    const uint64_t elapsed_us = end_us > event_us ? end_us - event_us : 0;
    event_us = kernel_host->now_us;
    if (is_locked && !is_delayed) locked_us += elapsed_us < patience_us ? elapsed_us : patience_us;
}

/* The observer may release locks for which threads wait, and these may release the one that it needs. */
void threaded_status_end_event(void) {
    has_had_event = true;
    count_time();
    while (scheduler_observer_waits()) {
        scheduler_continue_observer(may_defer(FUTEX_TIMEOUTS * patience_us));
        const uint64_t switch_count = scheduler_switch_count();
        scheduler_run();
        if (scheduler_switch_count() == switch_count) return;
    }
}

/* ---- the status ---- */

void threaded_status_pass_lock(const int *writer) {
    if (call.first_lock == nullptr) call.first_lock = writer;
    if (*writer != 0) call.has_passed_writer = true;
}

/* The host asks for the last entry in any case, but could no longer defer the status by then. */
static void *call_status(void *unused) {
    struct host_status status = {0};
    impl->status(node, &status);
    if (!(impl->variations & HOST_DEFERRED_STATUS)) status.is_deferred = false;
    if (call.out == nullptr) return unused;
    *call.out = status;
    if (impl->level < 2 || status.is_deferred || status.last <= status.base) return unused;
    call.entry = (struct host_entry){0};
    impl->entry(node, status.last, &call.entry);
    call.index = status.last;
    return unused;
}

/* Returns true if the status has met a writer, or would. A call that passes a writer reads what that one
 * is changing, and could crash over it, so the lock with which each call begins is tested first. */
static bool meets_writer(struct host_status *out) {
    if (scheduler_observer_waits()) return true;
    if (is_first_lock_usual && *first_lock != 0 && may_defer(patience_us)) return true;
    call.out = out;
    call.first_lock = nullptr;
    call.has_passed_writer = false;
    call.index = 0;
    scheduler_observe_patiently(call_status, has_had_event);
    call.out = nullptr;
    is_first_lock_usual =
        call.first_lock != nullptr && (first_lock == nullptr || call.first_lock == first_lock);
    if (call.first_lock != nullptr) first_lock = call.first_lock;
    return call.has_passed_writer || scheduler_observer_waits();
}

void threaded_status_read(struct host_status *out) {
    is_locked = meets_writer(out);
    if (!is_locked) {
        locked_us = 0;
        return;
    }
    is_delayed = proxy_has_delay();
    due_us = scheduler_next_deadline();
    if (scheduler_observer_waits() || may_defer(patience_us)) out->is_deferred = true;
}

/* ---- entries ---- */

struct entry_query {
    uint64_t index;
    struct host_entry *out;
};

static void *call_entry(void *argument) {
    const struct entry_query *query = argument;
    impl->entry(node, query->index, query->out);
    return nullptr;
}

void threaded_status_read_entry(uint64_t index, struct host_entry *out) {
    if (index == call.index) *out = call.entry;
    else scheduler_observe(call_entry, &(struct entry_query){index, out});
}
