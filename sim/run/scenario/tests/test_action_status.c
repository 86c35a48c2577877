/* test_action_status.c - a statement that the state does not allow fails with the true reason. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cluster/engine/engine.h"
#include "node/catalog/node_hosted.h"
#include "node/catalog/node_mixed.h"
#include "node/catalog/nodes.h"
#include "run/scenario/player_action.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"

/* ---- a node of host.h that does nothing ---- */

static void *start(struct host *host, const struct host_config *config) {
    (void)host, (void)config;
    return malloc(1);
}

static void receive(void *node, uint32_t from, const void *bytes, size_t size) {}
static void timer(void *node, uint64_t id) {}
static void shut_down(void *node) {}
static void propose(void *node, uint64_t request, const void *command, size_t size) {}

/* It declares two builds, which is all that a refused upgrade needs. */
static const struct node_impl *hosted_node(void) {
    static const struct host_impl host = {.version = HOST_VERSION,
                                          .capabilities = HOST_SHUTDOWNS,
                                          .requirements = HOST_EQUAL_PRE_VOTE,
                                          .start = start,
                                          .stop = free,
                                          .receive = receive,
                                          .timer = timer,
                                          .propose = propose,
                                          .shutdown = shut_down};
    static struct node_impl impl;
    cr_assert_null(node_hosted_make(&host, &impl));
    node_facts_fill(&impl, (struct node_facts){.capabilities = HAS_TWO_BUILDS});
    return &impl;
}

/* ---- the cases ---- */

#define ELECTED "timeout n1\nsettle\npropose n1 \"x=1\"\nsettle\nheartbeat n1\nsettle\n"
#define FILES "set disk files\n"
#define TWICE(text) text text
#define TIMES_4(text) TWICE(TWICE(text))

/* The last statement fails. The node is a name for node_open(), or "hosted". The mode is manual
 * unless the text begins with another. */
static const struct {
    enum action_status status;
    const char *node, *text;
} cases[] = {
    {ACTION_UNSUPPORTED, "naive", "crash n1\nstore n1\n"},
    {ACTION_UNSUPPORTED, "hosted", "crash n1\ncorrupt n1 sector 1 foreign\n"},
    {ACTION_NODE_DOWN, "raft", "crash n1\ncrash n1\n"},
    {ACTION_NODE_DOWN, "raft", "crash n1\ncontinue n1\n"},
    {ACTION_NODE_DOWN, "raft", "crash n1\nbegin snapshot n1\n"},
    {ACTION_NODE_DOWN, "raft", "crash n1\ndisk n1 fail\n"},
    {ACTION_NODE_DOWN, "raft", "crash n1\ntransfer n1 -> n2\n"},
    {ACTION_NODE_DOWN, "raft", "crash n1\ncorrupt n1 vote\nsnapshot n1\n"},
    {ACTION_NODE_DOWN, "hosted", "crash n1\ntear n1 write 1\n"},
    {ACTION_NODE_UP, "raft", "restart n1\n"},
    {ACTION_NODE_UP, "hosted", "corrupt n1 sector 1\n"},
    {ACTION_NOT_PAUSED, "raft", "mode timed\nresume n1\n"},
    {ACTION_NO_WORK, "raft", "continue n1\n"},
    {ACTION_UNRECOVERABLE, "raft", "crash n1\ncorrupt n1 vote\nrestart n1\n"},
    {ACTION_UNRECOVERABLE, "hosted", "crash n1\ncorrupt n1 vote\nrestart n1\n"},
    {ACTION_NO_PACKET, "raft", "drop n1 -> n2\n"},
    {ACTION_NETWORK_FULL, "raft",
     "timeout n1\n" TIMES_4(TIMES_4("duplicate n1 -> n2 all\n")) "duplicate n1 -> n2\n"},
    {ACTION_NOTHING_APPLIED, "raft", "begin snapshot n1\n"},
    {ACTION_AHEAD_OF_COMMIT, "raft", ELECTED "crash n2\nstore n2\nrestart n2\nsnapshot n2\n"},
    {ACTION_AHEAD_OF_COMMIT, "raft", ELECTED "crash n2\nstore n2\nrestart n2\nbegin snapshot n2\n"},
    {ACTION_TOO_FEW_WRITES, "raft", "disk n1 fail\n"},
    {ACTION_TOO_FEW_WRITES, "raft", "crash n1 keep 1\n"},
    {ACTION_TOO_FEW_WRITES, "raft", "stop n1 keep 1\n"},
    {ACTION_TOO_FEW_WRITES, "hosted", "sync n1\n"},
    {ACTION_WRITE_RANGE, "raft", "tear n1 33\n"},
    {ACTION_WRITE_RANGE, "raft", FILES "interrupt n1 write 5 kill\n"},
    {ACTION_TOO_MANY_TEARS, "hosted",
     TWICE(TIMES_4(TIMES_4("tear n1 write 1\n"))) "tear n1 write 1\n"},
    {ACTION_NO_ENTRY, "raft", "crash n1\ncorrupt n1 entry 1\n"},
    {ACTION_NO_SECTOR, "raft", FILES "crash n1\ncorrupt n1 sector 9999\n"},
    {ACTION_NO_SECTOR, "hosted", "crash n1\ncorrupt n1 sector 1\n"},
    {ACTION_DISK_CORRUPT, "raft",
     FILES ELECTED "crash n2\ncorrupt n2 sector 1\ninterrupt n2 write 1 kill\n"},
    {ACTION_HAS_FILES, "raft", FILES ELECTED "crash n2\ncorrupt n2 entry 1\n"},
    {ACTION_NEEDS_FILES, "raft", "crash n1\ncorrupt n1 sector 1\n"},
    {ACTION_NEEDS_FILES, "raft", "interrupt n1 write 1 kill\n"},
    {ACTION_NEEDS_FILES, "raft", "tear n1 write 1\n"},
    {ACTION_NEEDS_HOSTED, "raft", "disk n1 fail read\n"},
    {ACTION_NEEDS_HOSTED, "raft", FILES "disk n1 fail sync\n"},
    {ACTION_NEEDS_HOSTED, "raft", FILES "tear n1 write in progress from sector 2\n"},
    {ACTION_NEEDS_MACHINE_FILES, "raft", "crash n1\ninterrupt n1 store kill\n"},
    {ACTION_NEEDS_CHECK_QUORUM, "raft->raft",
     "set check-quorum on\nset lease 50ms\ncrash n1\nupgrade n1 check-quorum\n"},
    {ACTION_NEEDS_PRE_VOTE, "hosted", "crash n1\nupgrade n1 pre-vote\n"},
    {ACTION_SHUTTING_DOWN, "hosted", "shutdown n1\nshutdown n1\n"},
    {ACTION_OWN_PEER, "hosted", "disconnect n1 from n1\n"},
    {ACTION_WALL_RANGE, "hosted", TIMES_4("clock n1 wall back 400000000s\n")},
};

static void expect_failure(const char *node, const char *statements, enum action_status status) {
    static struct player player;
    static struct scenario_errors errors;
    char text[2000];
    const bool has_mode = strncmp(statements, "mode", 4) == 0;
    snprintf(text, sizeof text, "%s%s", has_mode ? "" : "mode manual\n", statements);
    struct scenario s;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s%s", text, errors.items[0].text);
    struct node_problem problem;
    struct simulator simulator;
    const bool is_hosted = strcmp(node, "hosted") == 0;
    cr_assert(simulator_new(&simulator, is_hosted ? hosted_node() : node_open(node, &problem),
                            CHECK_ALL));
    struct play_result result;
    scenario_play(&player, &simulator, &s, &(struct play_options){.seed = 1}, &result);
    cr_expect(result.outcome == PLAY_IMPOSSIBLE && result.statement == s.statement_count - 1 &&
                  strcmp(result.text, player_status_texts[status]) == 0,
              "%s: %sstatement %zu says: %s", node, statements, result.statement, result.text);
    simulator_free(&simulator);
    scenario_free(&s);
}

/* Goal: each reason occurs, and is reported. The parser and the player reject an unknown node and a
 * past time first, so those reasons have the next test. */
Test(action_status, each_reason_is_reported) {
    bool is_tested[ACTION_STATUS_COUNT] = {
        [ACTION_OK] = true, [ACTION_UNKNOWN_NODE] = true, [ACTION_IN_THE_PAST] = true};
    /* These need a store, and tests/checks/key_value has them. */
    for (int i = ACTION_VALUE_USED; i <= ACTION_KV_LIMIT; i++) is_tested[i] = true;
    /* These need an executable, and tests/executables/server_members.sh has them. */
    for (int i = ACTION_CANNOT_LEAVE; i <= ACTION_NOT_WIPED; i++) is_tested[i] = true;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        expect_failure(cases[i].node, cases[i].text, cases[i].status);
        is_tested[cases[i].status] = true;
    }
    for (int i = 0; i < ACTION_STATUS_COUNT; i++)
        cr_expect(is_tested[i], "no case says: %s", player_status_texts[i]);
}

Test(action_status, unknown_node_and_past_time) {
    struct cluster *c = cluster_new(&node_raft);
    const struct cluster_config config = setting_defaults().config;
    cluster_reset_manual(c, &config);
    cr_expect_eq(cluster_perform(c, &(struct action){.type = ACTION_HEAL, .at_us = 2}), ACTION_OK);
    cr_expect_eq(cluster_perform(c, &(struct action){.type = ACTION_HEAL, .at_us = 1}),
                 ACTION_IN_THE_PAST);
    const struct action crash = {.type = ACTION_CRASH, .node = NODE_MAX, .at_us = 2};
    cr_expect_eq(cluster_perform(c, &crash), ACTION_UNKNOWN_NODE);
    cluster_free(c);
}

/* The user of host.h has never seen node.h. */
Test(action_status, no_message_names_a_flag) {
    for (int i = ACTION_OK + 1; i < ACTION_STATUS_COUNT; i++) {
        cr_expect_null(strstr(player_status_texts[i], "NODE_"));
        cr_expect_null(strstr(player_status_texts[i], "node.h"));
    }
}
