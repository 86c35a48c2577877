/* driver.c - a host that sends every event to the node of lib.rs and prints every call. It is
 * compiled against host.h, and all values differ, so expected.txt also pins the struct layouts. */
#include <inttypes.h>
#include <stdio.h>

#include "files.h"
#include "raftsim/host.h"

#define N "%" PRIu64
#define NAME(constant) [constant] = #constant
#define FLAG(flags, constant) printf("%s", ((flags) & (constant)) != 0 ? " " #constant : "")

static struct files *files;

/* ---- the calls ---- */

static void on_send(struct host *h, uint32_t to, const void *bytes, size_t size, const char *label,
                    const struct host_promise *p) {
    static const char *const types[] = {NAME(HOST_PROMISE_VOTE), NAME(HOST_PROMISE_APPEND),
                                        NAME(HOST_PROMISE_PRE_VOTE)};
    printf("send %u '%.*s' %s", to, (int)size, (const char *)bytes, label != NULL ? label : "NULL");
    if (p != NULL)
        printf(", %s candidate %u term " N " entry " N "/" N, types[p->type], p->candidate, p->term,
               p->index_term, p->index);
    puts("");
}

static void on_set_timer(struct host *h, uint64_t timer, uint64_t delay_us) {
    printf("set_timer " N " " N "\n", timer, delay_us);
}

static void on_cancel_timer(struct host *h, uint64_t timer) {
    printf("cancel_timer " N "\n", timer);
}

static void on_apply(struct host *h, uint64_t index, const void *command, size_t size,
                     enum host_verdict verdict) {
    static const char *const names[] = {NAME(HOST_EXECUTED), NAME(HOST_DUPLICATE),
                                        NAME(HOST_EXPIRED)};
    printf("apply " N " '%.*s' %s\n", index, (int)size, (const char *)command, names[verdict]);
}

static const void *on_snapshot(struct host *h, size_t *size) {
    *size = 5;
    return "state, and more";
}

static void on_restore(struct host *h, uint64_t index, const void *bytes, size_t size) {
    printf("restore " N " '%.*s'\n", index, (int)size, (const char *)bytes);
}

static void on_reply(struct host *h, uint64_t request, enum host_outcome outcome, uint64_t value) {
    static const char *const names[] = {NAME(HOST_OK), NAME(HOST_REFUSED), NAME(HOST_UNKNOWN),
                                        NAME(HOST_BY_LEASE), NAME(HOST_NO_SESSION)};
    printf("reply " N " %s " N "\n", request, names[outcome], value);
}

static void on_log(struct host *h, const char *text) { printf("log %s\n", text); }

/* A backtrace depends on the compiler, so it goes to standard error. */
static void on_panic(struct host *h, const char *kind, const char *text) {
    printf("panic %s\n", kind);
    fprintf(stderr, "%s\n", text);
}

static void on_exit_(struct host *h) { puts("exit"); }

static int on_open(struct host *h, const char *path, uint32_t flags) {
    printf("open %s", path);
    FLAG(flags, HOST_CREATE);
    FLAG(flags, HOST_EXCLUSIVE);
    FLAG(flags, HOST_TRUNCATE);
    FLAG(flags, HOST_APPEND);
    puts("");
    return files_open(files, path, flags);
}

static int on_close(struct host *h, int file) {
    puts("close");
    return files_close(files, file);
}

static int64_t on_pread(struct host *h, int file, void *bytes, size_t size, uint64_t offset) {
    return files_pread(files, file, bytes, size, offset);
}

static int64_t on_pwrite(struct host *h, int file, const void *bytes, size_t size,
                         uint64_t offset) {
    printf("pwrite ");
    for (size_t i = 0; i < size; i++) printf("%02x", ((const uint8_t *)bytes)[i]);
    printf(" at " N "\n", offset);
    return files_pwrite(files, file, bytes, size, offset);
}

static int64_t on_size(struct host *h, int file) { return files_size(files, file); }

static int on_truncate(struct host *h, int file, uint64_t size) {
    printf("truncate " N "\n", size);
    return files_truncate(files, file, size);
}

static int on_allocate(struct host *h, int file, uint64_t size) {
    printf("allocate " N "\n", size);
    return files_allocate(files, file, size);
}

static int on_sync(struct host *h, int file) {
    printf("sync %" PRId64 " bytes\n", files_size(files, file));
    return 0;
}

static int on_sync_async(struct host *h, int file, uint64_t token) {
    printf("sync_async %" PRId64 " bytes, token " N "\n", files_size(files, file), token);
    return 0;
}

static int on_sync_directory(struct host *h, const char *path) {
    printf("sync_directory %s\n", path);
    return 0;
}

static int on_rename(struct host *h, const char *from, const char *to) {
    printf("rename %s %s\n", from, to);
    return files_rename(files, from, to);
}

static int on_unlink(struct host *h, const char *path) {
    printf("unlink %s\n", path);
    return files_unlink(files, path);
}

static int on_mkdir(struct host *h, const char *path) {
    printf("mkdir %s\n", path);
    return files_mkdir(files, path);
}

static int on_list(struct host *h, const char *path, uint32_t nth, char *name, size_t size) {
    return files_list(files, path, nth, name, size);
}

static int on_lock(struct host *h, int file) {
    puts("lock");
    return files_lock(files, file);
}

/* ---- the events ---- */

static void print_declaration(const struct host_impl *impl) {
    printf("version %u level %u", impl->version, impl->level);
    printf(" flags %x %x %x command_max %u\n", impl->capabilities, impl->requirements,
           impl->variations, impl->command_max);
    printf("timeouts " N " " N " " N, impl->election_min_us, impl->election_max_us,
           impl->heartbeat_us);
    printf(" quorums of 4: %u %u\n", impl->election_quorum[4], impl->commit_quorum[4]);
    printf("capabilities %d %d %d %d %d %d %d %d", HOST_SNAPSHOTS, HOST_MEMBERSHIP, HOST_READS,
           HOST_TRANSFERS, HOST_SESSIONS, HOST_PRE_VOTE, HOST_CHECK_QUORUM, HOST_REPEATED_READS);
    printf(" %d %d %d %d %d", HOST_PROMPT_REPLICATION, HOST_STRICT_NAMES, HOST_GARBAGE,
           HOST_FILE_ERRORS, HOST_FILE_CORRUPTION);
    printf(" requirements %d %d %d %d %d %d", HOST_ORDERED_LINKS, HOST_FRESH_IDS, HOST_TWO_VOTERS,
           HOST_EQUAL_OPTIONS, HOST_NO_POWER_LOSS, HOST_NO_CRASHES);
    printf(" %d %d", HOST_EQUAL_PRE_VOTE, HOST_ALWAYS_PRE_VOTE);
    printf(" variations %d %d %d %d", HOST_MEMBERS_ON_APPLY, HOST_FORWARDS, HOST_RELAYS,
           HOST_TASKS);
    printf(" roles %d %d %d %d", HOST_FOLLOWER, HOST_PRE_CANDIDATE, HOST_CANDIDATE, HOST_LEADER);
    printf(" limits %d %d", HOST_NODE_MAX, HOST_BYTES_MAX);
    printf(" sizes %zu %zu %zu\n", sizeof(struct host_status), sizeof(struct host_entry),
           sizeof(struct host_impl));
}

static void print_members(struct host_members m) {
    printf(" members " N " " N " " N "\n", m.voters, m.outgoing, m.learners);
}

static void print_state(void *node) {
    struct host_status s = {0};
    raftsim_host.status(node, &s);
    printf("status %d vote %u leader %u term " N " commit " N " base " N "/" N " last " N, s.role,
           s.vote, s.leader, s.term, s.commit, s.base_term, s.base, s.last);
    printf(" transfer %u match " N " " N, s.transfer, s.match[1], s.match[HOST_NODE_MAX]);
    print_members(s.members);
    struct host_entry e = {0};
    raftsim_host.entry(node, 70, &e);
    printf("entry term " N " command " N, e.term, e.command);
    print_members(e.members);
}

int main(void) {
    const struct host_impl *impl = &raftsim_host;
    struct host host = {.now_us = 1000,
                        .send = on_send,
                        .set_timer = on_set_timer,
                        .cancel_timer = on_cancel_timer,
                        .apply = on_apply,
                        .snapshot = on_snapshot,
                        .restore = on_restore,
                        .reply = on_reply,
                        .log = on_log,
                        .panic = on_panic,
                        .exit = on_exit_,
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
                        .lock = on_lock};
    struct host_config config = {.impl = impl,
                                 .id = 2,
                                 .node_count = 63,
                                 .voters = 1ull << 63 | 6,
                                 .seed = 1234567,
                                 .election_min_us = 11,
                                 .election_max_us = 12,
                                 .heartbeat_us = 13,
                                 .lease_us = 14,
                                 .batch_max = 15,
                                 .window = 16,
                                 .chunk_max = 17,
                                 .compact_after = 18,
                                 .pre_vote = true,
                                 .is_tracing = true};
    files = files_new();
    if (files == NULL) return 1;
    print_declaration(impl);

    void *node = impl->start(&host, &config);
    host.now_us = 2000;
    host.wall_us = 7000000;
    host.all_syncs_succeeded = true;
    impl->receive(node, 3, "packet", 6);
    impl->receive(node, 4, NULL, 0);
    impl->propose(node, 21, (uint64_t[]){21, 22, 23}, 24);
    impl->synced(node, UINT64_MAX);
    impl->compact(node);
    impl->read(node, 24);
    impl->open_session(node, 25);
    impl->change(node, 26, &(struct host_members){.voters = 6, .learners = 8}, true);
    impl->transfer(node, 27, 5);
    printf("stacks '%s'\n", impl->stacks(node));
    print_state(node);
    static const char *const timers[] = {"clock", "files", "record log", "panic", "after a panic"};
    for (uint64_t timer = 0; timer < 5; timer++) {
        printf("-- %s\n", timers[timer]);
        impl->timer(node, timer);
    }
    impl->stop(node);

    puts("-- without tracing");
    config.is_tracing = false;
    node = impl->start(&host, &config);
    impl->receive(node, 4, NULL, 0);
    impl->stop(node);

    puts("-- a panic in start");
    config.is_probe = config.check_quorum = true;
    node = impl->start(&host, &config);
    print_state(node);
    impl->stop(node);
    files_free(files);
    return 0;
}
