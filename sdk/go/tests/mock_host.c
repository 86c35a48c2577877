/* mock_host.c LIBRARY - sends each event of host.h to the node of probe/node.go, and prints its
 * declaration, its calls and its reports. */
#include <dlfcn.h>
#include <errno.h>
#include <inttypes.h>
#include <raftsim/host.h>
#include <stdio.h>
#include <string.h>

#define U " %" PRIu64

static void print_bytes(const void *bytes, size_t size) {
    printf(" [");
    for (size_t i = 0; i < size; i++) printf("%02x", ((const unsigned char *)bytes)[i]);
    puts("]");
}

static void on_send(struct host *h, uint32_t to, const void *bytes, size_t size, const char *label,
                    const struct host_promise *p) {
    printf("send %u '%s'", to, label != NULL ? label : "no label");
    if (p != NULL)
        printf(" promise %d %u" U U U, p->type, p->candidate, p->term, p->index, p->index_term);
    print_bytes(bytes, size);
}
static void on_set_timer(struct host *h, uint64_t timer, uint64_t delay_us) {
    printf("set_timer" U U "\n", timer, delay_us);
}
static void on_cancel_timer(struct host *h, uint64_t timer) { printf("cancel" U "\n", timer); }
static void on_apply(struct host *h, uint64_t index, const void *command, size_t size,
                     enum host_verdict verdict) {
    printf("apply" U " verdict %d", index, verdict);
    print_bytes(command, size);
}
static const void *on_snapshot(struct host *h, size_t *size) {
    *size = 3;
    return "\1\0\2";
}
static void on_restore(struct host *h, uint64_t index, const void *bytes, size_t size) {
    printf("restore" U, index);
    print_bytes(bytes, size);
}
static void on_reply(struct host *h, uint64_t request, enum host_outcome outcome, uint64_t value) {
    printf("reply" U " outcome %d" U "\n", request, outcome, value);
}
static void on_log(struct host *h, const char *text) { printf("log %s\n", text); }
static void on_panic(struct host *h, const char *kind, const char *text) {
    printf("panic %s\n%s\n", kind, text);
}
static void on_exit_call(struct host *h) { puts("exit"); }
static int on_open(struct host *h, const char *path, uint32_t flags) {
    printf("open %s %u\n", path, flags);
    return strcmp(path, "missing") == 0 ? -ENOENT : 5;
}
static int on_sync(struct host *h, int file) { return printf("sync %d\n", file); }
static int on_sync_async(struct host *h, int file, uint64_t token) {
    return printf("sync_async %d" U "\n", file, token);
}
static int on_sync_directory(struct host *h, const char *path) {
    return printf("sync_directory %s\n", path);
}

static void print_reports(const struct host_impl *impl, void *node) {
    struct host_status s = {0};
    struct host_entry e = {0};
    impl->status(node, &s);
    printf("status role %d" U " %u %u" U U U U U U U " %u" U U "\n", s.role, s.term, s.vote,
           s.leader, s.commit, s.base, s.base_term, s.last, s.members.voters, s.members.outgoing,
           s.members.learners, s.transfer, s.match[1], s.match[HOST_NODE_MAX]);
    impl->entry(node, 1, &e);
    printf("entry" U U U U U "\n", e.term, e.command, e.members.voters, e.members.outgoing,
           e.members.learners);
}

int main(int argc, char **argv) {
    void *library = argc == 2 ? dlopen(argv[1], RTLD_NOW) : NULL;
    const struct host_impl *impl = library != NULL ? dlsym(library, "raftsim_host") : NULL;
    if (impl == NULL) return 2;
    printf("version %u level %u flags %u %u %u command %u timeouts" U U U " quorums %u %u %u\n",
           impl->version, impl->level, impl->capabilities, impl->requirements, impl->variations,
           impl->command_max, impl->election_min_us, impl->election_max_us, impl->heartbeat_us,
           impl->election_quorum[4], impl->commit_quorum[4], impl->commit_quorum[HOST_NODE_MAX]);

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
                        .exit = on_exit_call,
                        .open = on_open,
                        .sync = on_sync,
                        .sync_async = on_sync_async,
                        .sync_directory = on_sync_directory};
    struct host_config config = {.impl = impl,
                                 .id = 2,
                                 .node_count = 3,
                                 .voters = 6,
                                 .seed = 1234567,
                                 .election_min_us = 4,
                                 .election_max_us = 5,
                                 .heartbeat_us = 6,
                                 .lease_us = 7,
                                 .batch_max = 8,
                                 .window = 9,
                                 .chunk_max = 10,
                                 .compact_after = 11,
                                 .pre_vote = true,
                                 .is_tracing = true};
    void *node = impl->start(&host, &config);
    host.now_us = 2000;
    host.wall_us = 7000000;
    impl->receive(node, 3, "\1\0\2", 3);
    impl->timer(node, UINT64_C(1) << 40);
    impl->propose(node, 20, (unsigned char[24]){[0] = 20, [8] = 21, [16] = 22}, 24);
    impl->synced(node, 23);
    impl->compact(node);
    impl->read(node, 24);
    impl->open_session(node, 25);
    impl->change(node, 26, &(struct host_members){.voters = 6, .learners = 1ULL << 63}, true);
    host.schedule = (struct host_schedule){.seed = 28, .stall_point = 29, .stall_us = 30};
    impl->transfer(node, 27, 1);
    puts(impl->stacks(node));
    print_reports(impl, node);

    puts("-- a second node, whose start panics");
    config.is_probe = config.check_quorum = true;
    config.pre_vote = false;
    void *second = impl->start(&host, &config);
    print_reports(impl, second);
    impl->stop(second);

    puts("-- a third node, which is not traced, and panics in a report");
    config.is_probe = config.is_tracing = false;
    void *third = impl->start(&host, &config);
    impl->receive(third, 3, "", 0);
    impl->entry(third, 5, &(struct host_entry){0});
    impl->stop(third);

    puts("-- the first node");
    impl->stop(node);
    return 0;
}
