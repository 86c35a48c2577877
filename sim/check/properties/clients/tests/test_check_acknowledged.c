/* An acknowledgement may precede the status that shows its commit, but it is verified all the same. */
#include "check/rules/tests/scripted_raft.h"
#include "cluster/world/command.h"

#define UNEXECUTED "acknowledged/acknowledged-unexecuted"

/* The ways in which a node can hide a commit. */
static const uint32_t hiding[] = {HOST_UNKNOWN_COMMIT, HOST_TASKS | HOST_DEFERRED_STATUS};

static void begin_hiding(uint32_t variations) {
    declare(2)->variations = variations;
    begin(3);
    elect(2);
}

static void acknowledge(uint32_t variations) {
    node(1)->status.is_deferred = (variations & HOST_DEFERRED_STATUS) != 0;
    EVENT(1, REPLY(1, HOST_OK));
}

Test(hosted_acknowledged, a_hidden_commit_needs_a_quorum) {
    for (size_t i = 0; i < sizeof hiding / sizeof hiding[0]; i++)
        for (node_id copies = 0; copies <= 2; copies++) {
            begin_hiding(hiding[i]);
            replicate(copies, 1);
            acknowledge(hiding[i]);
            EXPECT(copies == 2 ? "" : UNEXECUTED);
        }
}

Test(hosted_acknowledged, probes_verify_an_entry_that_no_status_shows) {
    for (node_id copies = 1; copies <= 2; copies++) {
        begin_hiding(HOST_TASKS | HOST_DEFERRED_STATUS);
        for (node_id id = 1; id <= 3; id++) node(id)->status.is_deferred = true;
        replicate(copies, 1);
        acknowledge(HOST_DEFERRED_STATUS);
        EXPECT(copies == 2 ? "" : UNEXECUTED);
    }
}

/* Without crashes there are no probes, so nothing contradicts the acknowledgement until the run ends. */
Test(hosted_acknowledged, one_that_cannot_be_verified_stays_open) {
    for (uint64_t committed = 1; committed <= 2; committed++) {
        struct host_impl *impl = declare(2);
        impl->variations = HOST_TASKS | HOST_DEFERRED_STATUS;
        impl->requirements = HOST_NO_CRASHES;
        begin(3);
        elect(2);
        node(2)->status.is_deferred = true;
        EVENT(2, NOTHING);
        acknowledge(HOST_DEFERRED_STATUS);
        EXPECT("");
        node(1)->status.is_deferred = node(2)->status.is_deferred = false;
        replicate(2, committed);
        commit(1);
        EVENT(1, APPLY(1, committed));
        cluster->config.client_us = 1000;
        checks_conclude(scripted_checks(), cluster);
        EXPECT(committed == 1 ? "" : UNEXECUTED);
    }
}

Test(hosted_acknowledged, a_later_read_must_see_the_command_once_it_is_committed) {
    begin_hiding(HOST_TASKS | HOST_DEFERRED_STATUS);
    replicate(2, 1);
    acknowledge(HOST_DEFERRED_STATUS);
    node(1)->status.is_deferred = false;
    commit(1);
    EXPECT("");
    struct action read = {.type = ACTION_READ, .node = 1, .u.request.command = command_of(1, 1)};
    cr_assert(perform_with(read, OPS(SERVE)));
    cr_assert(strstr(outcome(), "linearizable-reads/stale-read") != nullptr, "%s", outcome());
}

Test(hosted_acknowledged, a_command_that_was_acknowledged_at_its_commit_is_not_void) {
    begin_hiding(0);
    replicate(2, 1);
    commit(1);
    acknowledge(0);
    EXPECT("");
    EVENT(1, APPLY_VOID(1, 1));
    EXPECT(UNEXECUTED);
}
