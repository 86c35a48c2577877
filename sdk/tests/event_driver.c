/* event_driver.c LIBRARY TIMER... - sends each event of host.h to a node on the fake host, then fires
 * the timers, and prints the node's declaration, calls and reports. It is compiled against host.h,
 * and all values differ, so its output also pins the layouts of an SDK's structs. */
#include <dlfcn.h>
#include <inttypes.h>
#include <stdlib.h>

#include "fake_host.h"

#define U " %" PRIu64

static const struct host_impl *impl;

static void print_declaration(void) {
    printf("version %u level %u flags %x %x %x command_max %u\n", impl->version, impl->level,
           impl->capabilities, impl->requirements, impl->variations, impl->command_max);
    printf("timeouts" U U U " quorums of 4: %u %u, of 63: %u\n", impl->election_min_us,
           impl->election_max_us, impl->heartbeat_us, impl->election_quorum[4],
           impl->commit_quorum[4], impl->commit_quorum[HOST_NODE_MAX]);
    if (impl->variations & HOST_FIRST_INDEX) printf("first_index" U "\n", impl->first_index);
}

static void print_reports(void *node, uint64_t index) {
    struct host_entry e = {0};
    fake_print_status(impl, node);
    impl->entry(node, index, &e);
    printf("entry term" U " command" U " members" U U U "\n", e.term, e.command, e.members.voters,
           e.members.outgoing, e.members.learners);
}

static void send_events(struct host *host, void *node) {
    impl->receive(node, 3, "\1\0\2", 3);
    impl->receive(node, 4, NULL, 0);
    impl->propose(node, 21, (unsigned char[24]){[0] = 21, [8] = 22, [16] = 23}, 24);
    impl->synced(node, UINT64_MAX - 1);
    impl->compact(node);
    impl->read(node, 24);
    impl->open_session(node, 25);
    impl->disconnected(node, 6);
    impl->shutdown(node);
    impl->change(node, 26, &(struct host_members){.voters = 6, .learners = 1ULL << 63}, true);
    host->schedule = (struct host_schedule){.seed = 28, .stall_point = 29, .stall_us = 30};
    impl->transfer(node, 27, 5);
    printf("stacks '%s'\n", impl->stacks(node));
    print_reports(node, 1);
}

int main(int argc, char **argv) {
    void *library = argc >= 2 ? dlopen(argv[1], RTLD_NOW) : NULL;
    impl = library != NULL ? dlsym(library, "raftsim_host") : NULL;
    if (impl == NULL) return 2;
    print_declaration();

    struct fake_host fake;
    struct host *host = &fake.host;
    struct host_config config = {.impl = impl,
                                 .id = 2,
                                 .node_count = 63,
                                 .voters = 1ULL << 63 | 6,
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
                                 .is_tracing = true,
                                 .file_corruption = true};
    fake_open(&fake, stdout);
    fake.is_verbose = true;
    host->now_us = 1000;
    void *node = impl->start(host, &config);
    host->now_us = 2000;
    host->wall_us = 7000000;
    send_events(host, node);
    for (int i = 2; i < argc; i++) {
        printf("-- timer %s\n", argv[i]);
        impl->timer(node, strtoull(argv[i], NULL, 10));
    }

    puts("-- a second node, whose start panics");
    config.is_probe = config.check_quorum = true;
    config.pre_vote = config.file_corruption = false;
    void *second = impl->start(host, &config);
    print_reports(second, 1);
    impl->stop(second);

    puts("-- a third node, which is not traced, and lacks the entry that it is asked for");
    config.is_probe = config.is_tracing = false;
    void *third = impl->start(host, &config);
    impl->receive(third, 3, "packet", 6);
    print_reports(third, 5);
    impl->stop(third);

    puts("-- the first node stops");
    impl->stop(node);
    fake_close(&fake);
    return 0;
}
