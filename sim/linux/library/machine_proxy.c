/* machine_proxy.c - gives the C library's replacements a struct host for a state machine. A machine
 * cannot take choices, so its schedules and the durations of its syncs follow from its seed. */
#include "machine_proxy.h"

#include <string.h>
#include <unistd.h>

#include "linux/kernel/random_bytes.h"
#include "linux/kernel/threads/scheduler.h"

static struct host proxy;
static struct machine_host *real;
static const struct directory_calls *calls;
static uint64_t random_state, last_monotonic_us, last_wall_us;
static int caller_id;

/* ---- files ---- */

static void enter_host(void) {
    if (real == nullptr)
        kernel_unsupported("files", "a state machine has files only with open() and applied()");
    scheduler_enter_host();
}

#define UNPACK(...) __VA_ARGS__

#define FORWARD(type, name, parameters, arguments)                                                 \
    static type forward_##name(struct host *host, UNPACK parameters) {                             \
        (void)host;                                                                                \
        enter_host();                                                                              \
        type result = real->name(real, UNPACK arguments);                                          \
        scheduler_leave_host();                                                                    \
        return result;                                                                             \
    }

/* clang-format off */
FORWARD(int, open, (const char *path, uint32_t flags), (path, flags))
FORWARD(int, close, (int file), (file))
FORWARD(int64_t, pread, (int file, void *bytes, size_t size, uint64_t offset),
        (file, bytes, size, offset))
FORWARD(int64_t, pwrite, (int file, const void *bytes, size_t size, uint64_t offset),
        (file, bytes, size, offset))
FORWARD(int64_t, size, (int file), (file))
FORWARD(int, truncate, (int file, uint64_t size), (file, size))
FORWARD(int, allocate, (int file, uint64_t size), (file, size))
FORWARD(int, sync, (int file), (file))
FORWARD(int, sync_directory, (const char *path), (path))
FORWARD(int, rename, (const char *from, const char *to), (from, to))
FORWARD(int, unlink, (const char *path), (path))
FORWARD(int, mkdir, (const char *path), (path))
FORWARD(int, list, (const char *path, uint32_t nth, char *name, size_t size),
        (path, nth, name, size))
FORWARD(int, lock, (int file), (file))
FORWARD(int, stat, (const char *path, struct machine_stat *out), (path, out))
FORWARD(int, fstat, (int file, struct machine_stat *out), (file, out))
FORWARD(int, link, (const char *from, const char *to), (from, to))
/* clang-format on */

static struct host_stat convert(const struct machine_stat *s) {
    return (struct host_stat){s->id, s->size, s->links, s->is_directory};
}

static int stat_path(struct host *host, const char *path, struct host_stat *out) {
    struct machine_stat s = {0};
    const int result = forward_stat(host, path, &s);
    *out = convert(&s);
    return result;
}

static int stat_file(struct host *host, int file, struct host_stat *out) {
    struct machine_stat s = {0};
    const int result = forward_fstat(host, file, &s);
    *out = convert(&s);
    return result;
}

/* The sync of a background thread takes time. Otherwise a compaction would always end within the call
 * that starts it, and never overlap with a later command. */
static void wait_for_disk(void) {
    constexpr int FAST_US = 1000;
    constexpr int SLOW_US_MAX = 50 * 1000;
    constexpr int SLOW_ODDS = 4;
    if (scheduler_current->id == caller_id) {
        scheduler_preemption_point();
        return;
    }
    const bool is_slow = random_step(&random_state) % SLOW_ODDS == 0;
    const uint64_t delay_us = FAST_US + (is_slow ? random_step(&random_state) % SLOW_US_MAX : 0);
    scheduler_wait((struct wait){.reason = WAIT_SYNC, .deadline_us = proxy.now_us + delay_us});
}

static int sync_file(struct host *host, int file) {
    wait_for_disk();
    return forward_sync(host, file);
}

static int sync_directory(struct host *host, const char *path) {
    wait_for_disk();
    return forward_sync_directory(host, path);
}

static int sync_pages(struct host *host, int file, uint64_t start, uint64_t end) {
    (void)host;
    wait_for_disk();
    enter_host();
    const int result = calls->msync(real, file, start, end);
    scheduler_leave_host();
    return result;
}

static void begin_stores(struct host *host) {
    (void)host;
    enter_host();
    calls->begin_stores(real);
    scheduler_leave_host();
}

static void end_stores(struct host *host) {
    (void)host;
    enter_host();
    calls->end_stores(real);
    scheduler_leave_host();
}

static uint32_t directory_order(struct host *host) {
    (void)host;
    enter_host();
    const uint32_t result = calls->directory_order(real);
    scheduler_leave_host();
    return result;
}

/* ---- the rest ---- */

/* The output of any state machine goes to raftsim's standard error. */
static void log_lines(struct host *host, const char *text) {
    (void)host;
    REAL(write, STDERR_FILENO, text, strlen(text));
    REAL(write, STDERR_FILENO, "\n", 1);
}

void machine_proxy_start(const struct machine_environment *environment,
                         struct machine_host *files) {
    proxy = (struct host){.now_us = environment->monotonic_us,
                          .wall_us = environment->wall_us,
                          .log = log_lines,
                          .open = forward_open,
                          .close = forward_close,
                          .pread = forward_pread,
                          .pwrite = forward_pwrite,
                          .size = forward_size,
                          .truncate = forward_truncate,
                          .allocate = forward_allocate,
                          .sync = sync_file,
                          .sync_directory = sync_directory,
                          .rename = forward_rename,
                          .unlink = forward_unlink,
                          .mkdir = forward_mkdir,
                          .list = forward_list,
                          .lock = forward_lock,
                          .all_syncs_succeeded = true,
                          .stat = stat_path,
                          .fstat = stat_file,
                          .link = forward_link,
                          .begin_stores = begin_stores,
                          .end_stores = end_stores,
                          .msync = sync_pages,
                          .directory_order = directory_order};
    real = files;
    calls = environment->calls;
    random_state = environment->seed;
    last_monotonic_us = environment->monotonic_us;
    last_wall_us = environment->wall_us;
    kernel_host = &proxy;
    kernel_is_tracing = true;
}

/* The clocks keep the time that they have skipped within calls. Those of the reference follow the
 * node that acts, so they may go back, and they leap by weeks. A thread with a fixed period would take
 * for ever to catch up with that, so the monotonic clock moves forward by at most a second. */
void machine_proxy_begin_call(const struct machine_environment *environment) {
    constexpr int STEP_US_MAX = 1000 * 1000;
    if (environment->monotonic_us > last_monotonic_us) {
        const uint64_t step_us = environment->monotonic_us - last_monotonic_us;
        proxy.now_us += step_us < STEP_US_MAX ? step_us : STEP_US_MAX;
        last_monotonic_us = environment->monotonic_us;
    }
    proxy.wall_us += environment->wall_us - last_wall_us;
    last_wall_us = environment->wall_us;
    proxy.schedule.seed = (uint32_t)random_step(&random_state);
}

void machine_proxy_note_caller(void) { caller_id = scheduler_current->id; }
