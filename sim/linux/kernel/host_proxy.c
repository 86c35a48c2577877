/* host_proxy.c - forwards the calls of host.h. */
#include "host_proxy.h"

#include <errno.h>
#include <stdlib.h>

#include "linux/kernel/sockets/socket_network.h"
#include "linux/kernel/threads/scheduler.h"

static struct host *real, proxy;
static bool is_starting, node_has_synced;
static uint64_t lead_us, start_end_us;
static uint64_t wake_deadline_us = DEADLINE_NEVER;

/* ---- calls that are only forwarded ---- */

/* Both lists are in parentheses, and begin with the host. */
#define FORWARD(name, parameters, arguments)                                                       \
    static void forward_##name parameters {                                                        \
        host = real;                                                                               \
        scheduler_enter_host();                                                                    \
        real->name arguments;                                                                      \
        scheduler_leave_host();                                                                    \
    }

#define FORWARD_RESULT(type, name, parameters, arguments)                                          \
    static type forward_##name parameters {                                                        \
        host = real;                                                                               \
        scheduler_enter_host();                                                                    \
        type result = real->name arguments;                                                        \
        scheduler_leave_host();                                                                    \
        return result;                                                                             \
    }

#define HOST struct host *host

/* clang-format off */
#define FORWARDED(CALL, RESULT) \
    CALL(send, (HOST, uint32_t to, const void *bytes, size_t size, const char *label, const struct host_promise *promise), \
         (host, to, bytes, size, label, promise)) \
    CALL(set_timer, (HOST, uint64_t timer, uint64_t delay_us), (host, timer, delay_us)) \
    CALL(cancel_timer, (HOST, uint64_t timer), (host, timer)) \
    CALL(apply, (HOST, uint64_t index, const void *command, size_t size, enum host_verdict verdict), \
         (host, index, command, size, verdict)) \
    RESULT(const void *, snapshot, (HOST, size_t *size), (host, size)) \
    CALL(restore, (HOST, uint64_t index, const void *bytes, size_t size), (host, index, bytes, size)) \
    CALL(reply, (HOST, uint64_t request, enum host_outcome outcome, uint64_t value), (host, request, outcome, value)) \
    CALL(log, (HOST, const char *text), (host, text)) \
    RESULT(int, open, (HOST, const char *path, uint32_t flags), (host, path, flags)) \
    RESULT(int, close, (HOST, int file), (host, file)) \
    RESULT(int64_t, pread, (HOST, int file, void *bytes, size_t size, uint64_t offset), \
         (host, file, bytes, size, offset)) \
    RESULT(int64_t, pwrite, (HOST, int file, const void *bytes, size_t size, uint64_t offset), \
         (host, file, bytes, size, offset)) \
    RESULT(int64_t, size, (HOST, int file), (host, file)) \
    RESULT(int, truncate, (HOST, int file, uint64_t size), (host, file, size)) \
    RESULT(int, allocate, (HOST, int file, uint64_t size), (host, file, size)) \
    RESULT(int, sync, (HOST, int file), (host, file)) \
    RESULT(int, sync_async, (HOST, int file, uint64_t token), (host, file, token)) \
    RESULT(int, sync_directory, (HOST, const char *path), (host, path)) \
    RESULT(int, sync_directory_async, (HOST, const char *path, uint64_t token), (host, path, token)) \
    RESULT(int, rename, (HOST, const char *from, const char *to), (host, from, to)) \
    RESULT(int, unlink, (HOST, const char *path), (host, path)) \
    RESULT(int, mkdir, (HOST, const char *path), (host, path)) \
    RESULT(int, list, (HOST, const char *path, uint32_t nth, char *name, size_t size), (host, path, nth, name, size)) \
    RESULT(int, lock, (HOST, int file), (host, file)) \
    RESULT(int, stat, (HOST, const char *path, struct host_stat *out), (host, path, out)) \
    RESULT(int, fstat, (HOST, int file, struct host_stat *out), (host, file, out)) \
    RESULT(int, link, (HOST, const char *from, const char *to), (host, from, to)) \
    RESULT(int, msync, (HOST, int file, uint64_t start, uint64_t end), (host, file, start, end)) \
    RESULT(int, msync_async, (HOST, int file, uint64_t start, uint64_t end, uint64_t token), \
         (host, file, start, end, token)) \
    CALL(kv_reply, (HOST, uint64_t request, const struct host_kv_result *result), (host, request, result)) \
    CALL(kv_event, (HOST, uint64_t request, const struct host_kv_event *event), (host, request, event)) \
    CALL(count_result, (HOST, const char *operation, const char *error), (host, operation, error)) \
    RESULT(uint64_t, reach_place, (HOST, const char *place), (host, place)) \
    CALL(exit, (HOST), (host)) \
    CALL(begin_stores, (HOST), (host)) \
    CALL(end_stores, (HOST), (host)) \
    RESULT(uint32_t, directory_order, (HOST), (host)) \
    RESULT(bool, splits_writes, (HOST), (host))
/* clang-format on */
FORWARDED(FORWARD, FORWARD_RESULT)

static void panic(struct host *host, const char *kind, const char *text) {
    (void)host;
    kernel_panic(kind != nullptr ? kind : "", text != nullptr ? text : "");
}

/* ---- timers ---- */

static uint64_t real_timer(uint64_t timer) {
    if (timer == UINT64_MAX) kernel_unsupported("timer", "the runtime needs the id UINT64_MAX");
    return timer + 1;
}

static void set_timer(struct host *host, uint64_t timer, uint64_t delay_us) {
    forward_set_timer(host, real_timer(timer), delay_us);
}

static void cancel_timer(struct host *host, uint64_t timer) {
    forward_cancel_timer(host, real_timer(timer));
}

/* ---- syncs ---- */

/* The real host sees only the runtime's tokens, which increase. */
static uint64_t last_token;

/* The syncs in progress, the oldest first. */
static struct pending_sync {
    struct pending_sync *next;
    uint64_t token, node_token;
    bool is_awaited; /* It lives on the stack of the thread that waits, and has no node_token. */
} *pending, **pending_end = &pending;

bool proxy_has_delay(void) {
    if (pending != nullptr) return true;
    for (const struct thread *t = scheduler_oldest; t != nullptr; t = t->newer)
        if (t->state == THREAD_WAITING && t->wait.reason == WAIT_STALL) return true;
    return false;
}

static void add_pending(struct pending_sync *sync) {
    assert(*pending_end == nullptr);
    *pending_end = sync;
    pending_end = &sync->next;
}

static uint32_t failed_syncs;

uint32_t proxy_failed_syncs(void) { return failed_syncs; }

static int note_result(int result) {
    failed_syncs += result == -EIO;
    proxy.all_syncs_succeeded = real->all_syncs_succeeded;
    return result;
}

/* `result` is that of starting the sync with `last_token`. */
static int await_sync(int result) {
    struct pending_sync sync = {.token = last_token, .is_awaited = true};
    if (note_result(result) != 0) return result;
    add_pending(&sync);
    scheduler_wait((struct wait){WAIT_SYNC, &sync, DEADLINE_NEVER, nullptr});
    return 0;
}

static int track_sync(int result, uint64_t node_token) {
    if (!node_has_synced) kernel_panic("no synced()", "sync_async() needs the callback synced()");
    if (note_result(result) != 0) return result;
    struct pending_sync *sync = malloc(sizeof *sync);
    *sync = (struct pending_sync){.token = last_token, .node_token = node_token};
    add_pending(sync);
    return 0;
}

static int sync_file(struct host *host, int file) {
    if (is_starting) return note_result(forward_sync(host, file));
    return await_sync(forward_sync_async(host, file, ++last_token));
}

static int sync_directory(struct host *host, const char *path) {
    if (is_starting) return note_result(forward_sync_directory(host, path));
    return await_sync(forward_sync_directory_async(host, path, ++last_token));
}

static int sync_async(struct host *host, int file, uint64_t token) {
    return track_sync(forward_sync_async(host, file, ++last_token), token);
}

static int sync_directory_async(struct host *host, const char *path, uint64_t token) {
    return track_sync(forward_sync_directory_async(host, path, ++last_token), token);
}

static int sync_pages(struct host *host, int file, uint64_t start, uint64_t end) {
    if (is_starting) return note_result(forward_msync(host, file, start, end));
    return await_sync(forward_msync_async(host, file, start, end, ++last_token));
}

static int sync_pages_async(struct host *host, int file, uint64_t start, uint64_t end,
                            uint64_t token) {
    return track_sync(forward_msync_async(host, file, start, end, ++last_token), token);
}

bool proxy_complete_syncs(uint64_t token, uint64_t *node_token) {
    bool has_node_token = false;
    while (pending != nullptr && pending->token <= token) {
        struct pending_sync *sync = pending;
        pending = sync->next;
        if (sync->is_awaited) {
            scheduler_wake(sync, 1);
        } else {
            has_node_token = true;
            *node_token = sync->node_token;
            free(sync);
        }
    }
    if (pending == nullptr) pending_end = &pending;
    return has_node_token;
}

/* ---- events ---- */

void proxy_start(struct host *host, bool has_synced) {
    real = host;
#define MEMBER(name, ...) .name = forward_##name,
#define TYPED_MEMBER(type, ...) MEMBER(__VA_ARGS__)
    proxy = (struct host){FORWARDED(MEMBER, TYPED_MEMBER).panic = panic};
    proxy.set_timer = set_timer;
    proxy.cancel_timer = cancel_timer;
    proxy.sync = sync_file;
    proxy.sync_async = sync_async;
    proxy.sync_directory = sync_directory;
    proxy.sync_directory_async = sync_directory_async;
    proxy.msync = sync_pages;
    proxy.msync_async = sync_pages_async;
    kernel_host = &proxy;
    node_has_synced = has_synced;
    is_starting = true;
    scheduler_log_wake_ups();
    proxy_begin_event();
}

void proxy_end_start(void) {
    is_starting = false;
    lead_us = proxy.now_us - real->now_us;
    start_end_us = proxy.now_us;
}

bool proxy_is_within_start(void) { return real->now_us < start_end_us; }

void proxy_begin_event(void) {
    proxy.now_us = real->now_us + lead_us;
    proxy.wall_us = real->wall_us + lead_us;
    proxy.schedule = real->schedule;
    proxy.all_syncs_succeeded = real->all_syncs_succeeded;
    proxy.has_rare_stalls = real->has_rare_stalls;
    proxy.has_linux_tcp = real->has_linux_tcp;
    if (proxy.have_faults_ended == real->have_faults_ended) return;
    proxy.have_faults_ended = real->have_faults_ended;
    network_review_timers();
}

void proxy_set_wake_timer(void) {
    const uint64_t deadline_us = scheduler_next_deadline();
    if (deadline_us == wake_deadline_us) return;
    wake_deadline_us = deadline_us;
    if (deadline_us == DEADLINE_NEVER) real->cancel_timer(real, PROXY_WAKE_TIMER);
    else
        real->set_timer(real, PROXY_WAKE_TIMER,
                        deadline_us > proxy.now_us ? deadline_us - proxy.now_us : 0);
}

void proxy_wake_timer_has_fired(void) { wake_deadline_us = DEADLINE_NEVER; }
