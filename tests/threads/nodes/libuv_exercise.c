/* libuv_exercise.c - a loop with a periodic timer, a stream, a file in the thread pool, and a wake-up
 * from another thread. The order of the callbacks decides how long the exercise takes, so it is part
 * of the run. */
#include <string.h>
#include <unistd.h>
#include <uv.h>

#include "exercise.h"

enum { TICKS = 3, PERIOD_MS = 2 };

static uv_loop_t loop;
static uv_timer_t ticker;
static uv_pipe_t writer, reader;
static uv_async_t wake_up;
static uv_write_t writes[TICKS];
static uv_fs_t request;
static uv_file file;
static char text[] = "tick";
static struct {
    unsigned order, ticks, received;
    bool is_woken, is_synced;
} seen;

static void note(unsigned callback) { seen.order = seen.order * 31 + callback; }

static void on_written(uv_write_t *write, int error) {
    REQUIRE(error == 0);
    note(1);
    if (write == &writes[TICKS - 1]) uv_close((uv_handle_t *)&writer, NULL);
}

static void on_tick(uv_timer_t *timer) {
    const uv_buf_t buffer = uv_buf_init(text, sizeof text);
    REQUIRE(uv_write(&writes[seen.ticks], (uv_stream_t *)&writer, &buffer, 1, on_written) == 0);
    if (++seen.ticks == TICKS) uv_close((uv_handle_t *)timer, NULL);
}

static void allocate(uv_handle_t *handle, size_t size, uv_buf_t *out) {
    static char bytes[64];
    *out = uv_buf_init(bytes, sizeof bytes);
}

static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer) {
    REQUIRE(size >= 0 || size == UV_EOF);
    note(2);
    if (size == UV_EOF) uv_close((uv_handle_t *)stream, NULL);
    else seen.received += size;
}

static void on_file_call(uv_fs_t *done) {
    const uv_buf_t buffer = uv_buf_init(text, sizeof text);
    const uv_fs_type type = done->fs_type;
    REQUIRE(done->result >= 0);
    note(3);
    if (type == UV_FS_OPEN) file = done->result;
    uv_fs_req_cleanup(done);
    if (type == UV_FS_OPEN) uv_fs_write(&loop, &request, file, &buffer, 1, 0, on_file_call);
    if (type == UV_FS_WRITE) uv_fs_fsync(&loop, &request, file, on_file_call);
    if (type == UV_FS_FSYNC) uv_fs_close(&loop, &request, file, on_file_call);
    if (type == UV_FS_CLOSE) seen.is_synced = true;
}

static void on_wake_up(uv_async_t *handle) {
    note(4);
    seen.is_woken = true;
    uv_close((uv_handle_t *)handle, NULL);
}

static void wake_later(void *unused) {
    uv_sleep(2 * PERIOD_MS);
    uv_async_send(&wake_up);
}

void exercise(const char *name) {
    uv_os_sock_t ends[2];
    uv_thread_t thread;
    memset(&seen, 0, sizeof seen);
    const uint64_t began_ns = uv_hrtime();
    REQUIRE(uv_loop_init(&loop) == 0);
    REQUIRE(uv_socketpair(SOCK_STREAM, 0, ends, UV_NONBLOCK_PIPE, UV_NONBLOCK_PIPE) == 0);
    REQUIRE(uv_pipe_init(&loop, &writer, 0) == 0 && uv_pipe_open(&writer, ends[0]) == 0);
    REQUIRE(uv_pipe_init(&loop, &reader, 0) == 0 && uv_pipe_open(&reader, ends[1]) == 0);
    REQUIRE(uv_read_start((uv_stream_t *)&reader, allocate, on_read) == 0);
    REQUIRE(uv_timer_init(&loop, &ticker) == 0);
    REQUIRE(uv_timer_start(&ticker, on_tick, PERIOD_MS, PERIOD_MS) == 0);
    REQUIRE(uv_async_init(&loop, &wake_up, on_wake_up) == 0);
    REQUIRE(uv_fs_open(&loop, &request, "ticks", O_WRONLY | O_CREAT, 0644, on_file_call) == 0);
    REQUIRE(uv_thread_create(&thread, wake_later, NULL) == 0);
    REQUIRE(uv_run(&loop, UV_RUN_DEFAULT) == 0);
    REQUIRE(uv_thread_join(&thread) == 0 && uv_loop_close(&loop) == 0);
    REQUIRE(seen.received == TICKS * sizeof text && seen.is_woken && seen.is_synced);
    /* The loop rounds its time down to milliseconds. */
    REQUIRE(uv_hrtime() - began_ns >= (TICKS * PERIOD_MS - 1) * 1000000);
    usleep(seen.order % 1000);
}
