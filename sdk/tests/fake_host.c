#include "fake_host.h"

#include <errno.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#define U " %" PRIu64

static struct fake_host *fake(struct host *h) { return (struct fake_host *)h; }

/* ---- the transcript ---- */

__attribute__((format(printf, 2, 3))) static void print(struct host *h, const char *format, ...) {
    if (fake(h)->begin_line) fake(h)->begin_line(fake(h));
    va_list arguments;
    va_start(arguments, format);
    vfprintf(fake(h)->transcript, format, arguments);
    va_end(arguments);
}

/* Ends a line with the bytes: as text if all of them are letters, and otherwise in hexadecimal. */
static void print_bytes(struct host *h, const void *bytes, size_t size) {
    const unsigned char *b = bytes;
    size_t letters = 0;
    while (letters < size && b[letters] >= 'a' && b[letters] <= 'z') letters++;
    fputs(letters == size ? " '" : " [", fake(h)->transcript);
    for (size_t i = 0; i < size; i++)
        fprintf(fake(h)->transcript, letters == size ? "%c" : "%02x", b[i]);
    fputs(letters == size ? "'\n" : "]\n", fake(h)->transcript);
}

const char *fake_calls(struct fake_host *f) {
    fputc('\0', f->transcript);
    fflush(f->transcript);
    if (fseek(f->transcript, 0, SEEK_SET) != 0) abort();
    return f->text;
}

void fake_expect(struct fake_host *f, const char *expected) {
    const char *actual = fake_calls(f);
    if (strcmp(actual, expected) == 0) return;
    fprintf(stderr, "expected:\n%sactual:\n%s", expected, actual);
    abort();
}

void fake_print_status(const struct host_impl *impl, void *node) {
    struct host_status s = {0};
    impl->status(node, &s);
    printf("status");
#define FIELD(name) s.name != 0 ? printf(" " #name U, (uint64_t)s.name) : 0
    FIELD(role), FIELD(term), FIELD(vote), FIELD(leader);
    FIELD(commit), FIELD(base), FIELD(base_term), FIELD(last);
    FIELD(members.voters), FIELD(members.outgoing), FIELD(members.learners), FIELD(transfer);
    FIELD(match[1]), FIELD(match[HOST_NODE_MAX]), FIELD(next[1]), FIELD(next[HOST_NODE_MAX]);
    FIELD(is_recovering), FIELD(is_deferred);
    putchar('\n');
}

/* ---- packets, timers, the state machine and clients ---- */

static void on_send(struct host *h, uint32_t to, const void *bytes, size_t size, const char *label,
                    const struct host_promise *p) {
    static const char *const types[] = {[HOST_PROMISE_VOTE] = "vote",
                                        [HOST_PROMISE_APPEND] = "append",
                                        [HOST_PROMISE_PRE_VOTE] = "pre-vote"};
    print(h, "send %u (%s)", to, label ? label : "no label");
    if (p)
        fprintf(fake(h)->transcript, " promise %s term" U " candidate %u index" U " index_term" U,
                types[p->type], p->term, p->candidate, p->index, p->index_term);
    print_bytes(h, bytes, size);
}

static void on_set_timer(struct host *h, uint64_t timer, uint64_t delay_us) {
    print(h, "set_timer" U U "\n", timer, delay_us);
}

static void on_cancel_timer(struct host *h, uint64_t id) { print(h, "cancel_timer" U "\n", id); }

static void on_apply(struct host *h, uint64_t index, const void *command, size_t size,
                     enum host_verdict verdict) {
    static const char *const names[] = {
        [HOST_EXECUTED] = "executed", [HOST_DUPLICATE] = "duplicate", [HOST_EXPIRED] = "expired"};
    print(h, "apply" U " %s", index, names[verdict]);
    print_bytes(h, command, size);
}

/* The state has a zero byte, and other bytes follow it, so only its size says where it ends. */
static const void *on_snapshot(struct host *h, size_t *size) {
    *size = 3;
    return "\1\0\2, and more";
}

static void on_restore(struct host *h, uint64_t index, const void *bytes, size_t size) {
    print(h, "restore" U, index);
    print_bytes(h, bytes, size);
}

static void on_reply(struct host *h, uint64_t request, enum host_outcome outcome, uint64_t value) {
    static const char *const names[] = {[HOST_OK] = "ok",
                                        [HOST_REFUSED] = "refused",
                                        [HOST_UNKNOWN] = "unknown",
                                        [HOST_BY_LEASE] = "by-lease",
                                        [HOST_NO_SESSION] = "no-session"};
    print(h, "reply" U " %s" U "\n", request, names[outcome], value);
}

static void on_log(struct host *h, const char *text) { print(h, "%s\n", text); }

static void on_panic(struct host *h, const char *kind, const char *text) {
    print(h, "PANIC %s\n%s\n", kind, text);
}

static void on_exit_call(struct host *h) { print(h, "exit\n"); }

/* ---- files ---- */

static int on_open(struct host *h, const char *path, uint32_t flags) {
    if (fake(h)->is_verbose)
        print(h, "open %s%s%s%s%s\n", path, flags & HOST_CREATE ? " create" : "",
              flags & HOST_EXCLUSIVE ? " exclusive" : "", flags & HOST_TRUNCATE ? " truncate" : "",
              flags & HOST_APPEND ? " append" : "");
    return files_open(fake(h)->files, path, flags);
}

static int on_close(struct host *h, int file) {
    if (fake(h)->is_verbose) print(h, "close\n");
    return files_close(fake(h)->files, file);
}

static int64_t on_pread(struct host *h, int file, void *bytes, size_t size, uint64_t offset) {
    return files_pread(fake(h)->files, file, bytes, size, offset);
}

static int64_t on_pwrite(struct host *h, int file, const void *bytes, size_t size, uint64_t at) {
    if (size > fake(h)->write_max) size = fake(h)->write_max;
    if (fake(h)->is_verbose) {
        print(h, "pwrite at" U, at);
        print_bytes(h, bytes, size);
    }
    return files_pwrite(fake(h)->files, file, bytes, size, at);
}

static int64_t on_size(struct host *h, int file) { return files_size(fake(h)->files, file); }

static int on_truncate(struct host *h, int file, uint64_t size) {
    if (fake(h)->is_verbose) print(h, "truncate" U "\n", size);
    return files_truncate(fake(h)->files, file, size);
}

static int on_allocate(struct host *h, int file, uint64_t size) {
    if (fake(h)->is_verbose) print(h, "allocate" U "\n", size);
    return files_allocate(fake(h)->files, file, size);
}

static int on_rename(struct host *h, const char *from, const char *to) {
    print(h, "rename %s %s\n", from, to);
    return files_rename(fake(h)->files, from, to);
}

static int on_link(struct host *h, const char *from, const char *to) {
    print(h, "link %s %s\n", from, to);
    return files_link(fake(h)->files, from, to);
}

static int on_stat(struct host *h, const char *path, struct host_stat *out) {
    return files_stat(fake(h)->files, path, out);
}

static int on_fstat(struct host *h, int file, struct host_stat *out) {
    return files_fstat(fake(h)->files, file, out);
}

static int on_unlink(struct host *h, const char *path) {
    if (fake(h)->is_verbose) print(h, "unlink %s\n", path);
    return files_unlink(fake(h)->files, path);
}

static int on_mkdir(struct host *h, const char *path) {
    if (fake(h)->is_verbose) print(h, "mkdir %s\n", path);
    return files_mkdir(fake(h)->files, path);
}

static int on_list(struct host *h, const char *path, uint32_t nth, char *name, size_t size) {
    return files_list(fake(h)->files, path, nth, name, size);
}

static int on_lock(struct host *h, int file) {
    if (fake(h)->is_verbose) print(h, "lock\n");
    return files_lock(fake(h)->files, file);
}

static int complete(struct host *h, int result, const struct files_sync *sync) {
    if (result <= 0) return result;
    files_complete(fake(h)->files, sync);
    if (sync->has_failed) h->all_syncs_succeeded = false;
    return sync->has_failed ? -EIO : 0;
}

/* The size identifies the file in a verbose transcript. */
static int sync_file(struct host *h, int file) {
    struct files_sync sync;
    if (fake(h)->is_verbose) fprintf(fake(h)->transcript, " (%" PRId64 " bytes)", on_size(h, file));
    fputc('\n', fake(h)->transcript);
    return complete(h, files_sync_file(fake(h)->files, file, &sync), &sync);
}

static int on_sync(struct host *h, int file) {
    print(h, "sync");
    return sync_file(h, file);
}

static int on_sync_async(struct host *h, int file, uint64_t token) {
    print(h, "sync_async" U, token);
    return sync_file(h, file);
}

static int on_sync_directory(struct host *h, const char *path) {
    struct files_sync sync;
    print(h, "sync_directory %s\n", path);
    return complete(h, files_sync_directory(fake(h)->files, path, &sync), &sync);
}

static int on_sync_directory_async(struct host *h, const char *path, uint64_t token) {
    struct files_sync sync;
    print(h, "sync_directory_async %s" U "\n", path, token);
    return complete(h, files_sync_directory(fake(h)->files, path, &sync), &sync);
}

/* ---- the host ---- */

static bool on_splits_writes(struct host *h) {
    (void)h;
    return false;
}

void fake_open(struct fake_host *f, FILE *transcript) {
    *f = (struct fake_host){.files = files_new(), .write_max = SIZE_MAX};
    f->transcript = transcript ? transcript : open_memstream(&f->text, &f->text_size);
    if (!f->files || !f->transcript) abort();
    fflush(f->transcript); /* This sets `text`. */
    f->host = (struct host){.send = on_send,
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
                            .stat = on_stat,
                            .fstat = on_fstat,
                            .link = on_link,
                            .sync_directory_async = on_sync_directory_async,
                            .splits_writes = on_splits_writes};
}

void fake_close(struct fake_host *f) {
    files_free(f->files);
    if (f->text) fclose(f->transcript);
    free(f->text);
}
