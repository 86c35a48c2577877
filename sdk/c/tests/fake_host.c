#include "fake_host.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

struct files *fake_files;
size_t fake_write_max;
static char transcript[8192];
static size_t transcript_size;

__attribute__((format(printf, 1, 2))) static void print(const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(transcript + transcript_size, sizeof transcript - transcript_size, format, arguments);
    va_end(arguments);
    transcript_size = strlen(transcript);
}

const char *fake_calls(void) {
    transcript[transcript_size] = '\0';
    transcript_size = 0;
    return transcript;
}

void fake_expect(const char *expected) {
    const char *actual = fake_calls();
    if (strcmp(actual, expected) == 0) return;
    fprintf(stderr, "expected:\n%sactual:\n%s", expected, actual);
    abort();
}

void fake_reset(void) {
    if (!fake_files) fake_files = files_new();
    files_clear(fake_files);
    transcript_size = 0;
    fake_write_max = SIZE_MAX;
    fake_host.all_syncs_succeeded = true;
}

static void on_send(struct host *h, uint32_t to, const void *bytes, size_t size, const char *label,
                    const struct host_promise *promise) {
    print("send %u %.*s '%s'", to, (int)size, (const char *)bytes, label ? label : "(none)");
    if (promise) print(" promise %d %" PRIu64, promise->type, promise->index);
    print("\n");
}

static void on_set_timer(struct host *h, uint64_t timer, uint64_t delay_us) {
    print("set_timer %" PRIu64 " %" PRIu64 "\n", timer, delay_us);
}

static void on_cancel_timer(struct host *h, uint64_t id) {
    print("cancel_timer %" PRIu64 "\n", id);
}

static void on_apply(struct host *h, uint64_t index, const void *command, size_t size,
                     enum host_verdict verdict) {
    print("apply %" PRIu64 " %.*s %d\n", index, (int)size, (const char *)command, verdict);
}

static const void *on_snapshot(struct host *h, size_t *size) {
    *size = strlen("state");
    return "state";
}

static void on_restore(struct host *h, uint64_t index, const void *bytes, size_t size) {
    print("restore %" PRIu64 " %.*s\n", index, (int)size, (const char *)bytes);
}

static void on_reply(struct host *h, uint64_t request, enum host_outcome outcome, uint64_t value) {
    print("reply %" PRIu64 " %d %" PRIu64 "\n", request, outcome, value);
}

static void on_log(struct host *h, const char *text) { print("log %s\n", text); }
static void on_panic(struct host *h, const char *kind, const char *text) {
    print("panic '%s' %s\n", kind, text);
}
static void on_exit_call(struct host *h) { print("exit\n"); }

static int on_open(struct host *h, const char *path, uint32_t flags) {
    return files_open(fake_files, path, flags);
}
static int on_close(struct host *h, int file) { return files_close(fake_files, file); }
static int64_t on_pread(struct host *h, int file, void *bytes, size_t size, uint64_t offset) {
    return files_pread(fake_files, file, bytes, size, offset);
}
static int64_t on_pwrite(struct host *h, int file, const void *bytes, size_t size, uint64_t at) {
    return files_pwrite(fake_files, file, bytes, size < fake_write_max ? size : fake_write_max, at);
}
static int64_t on_size(struct host *h, int file) { return files_size(fake_files, file); }
static int on_truncate(struct host *h, int file, uint64_t size) {
    return files_truncate(fake_files, file, size);
}
static int on_allocate(struct host *h, int file, uint64_t size) {
    return files_allocate(fake_files, file, size);
}
static int on_rename(struct host *h, const char *from, const char *to) {
    print("rename %s %s\n", from, to);
    return files_rename(fake_files, from, to);
}
static int on_unlink(struct host *h, const char *path) { return files_unlink(fake_files, path); }
static int on_mkdir(struct host *h, const char *path) { return files_mkdir(fake_files, path); }
static int on_list(struct host *h, const char *path, uint32_t nth, char *name, size_t size) {
    return files_list(fake_files, path, nth, name, size);
}
static int on_lock(struct host *h, int file) { return files_lock(fake_files, file); }

static int complete(int result, const struct files_sync *sync) {
    if (result <= 0) return result;
    files_complete(fake_files, sync);
    if (sync->has_failed) fake_host.all_syncs_succeeded = false;
    return sync->has_failed ? -EIO : 0;
}

static int on_sync(struct host *h, int file) {
    struct files_sync sync;
    print("sync\n");
    return complete(files_sync_file(fake_files, file, &sync), &sync);
}

static int on_sync_async(struct host *h, int file, uint64_t token) {
    struct files_sync sync;
    print("sync_async %" PRIu64 "\n", token);
    return complete(files_sync_file(fake_files, file, &sync), &sync);
}

static int on_sync_directory(struct host *h, const char *path) {
    struct files_sync sync;
    print("sync_directory %s\n", path);
    return complete(files_sync_directory(fake_files, path, &sync), &sync);
}

struct host fake_host = {
    .now_us = 1234,
    .wall_us = 5678,
    .send = on_send,
    .set_timer = on_set_timer,
    .cancel_timer = on_cancel_timer,
    .apply = on_apply,
    .snapshot = on_snapshot,
    .restore = on_restore,
    .reply = on_reply,
    .log = on_log,
    .panic = on_panic,
    .exit = on_exit_call,
    .open = on_open,
    .close = on_close,
    .pread = on_pread,
    .pwrite = on_pwrite,
    .size = on_size,
    .truncate = on_truncate,
    .allocate = on_allocate,
    .sync = on_sync,
    .sync_async = on_sync_async,
    .sync_directory = on_sync_directory,
    .rename = on_rename,
    .unlink = on_unlink,
    .mkdir = on_mkdir,
    .list = on_list,
    .lock = on_lock,
    .all_syncs_succeeded = true,
};
