/* test_observables.c - the lists of rules that are off follow from the declarations of a node, and no
 * message on them can be reported. */
#include <criterion/criterion.h>
#include <signal.h>
#include <string.h>

#include "base/common/ignored.h"
#include "check/rules/findings.h"
#include "check/rules/observables.h"
#include "node/catalog/node_hosted.h"
#include "node/catalog/nodes.h"
#include "puppet.h"
#include "scripted.h"

constexpr int RULE_CAPABILITIES = HOST_CHECK_QUORUM | HOST_PROMPT_REPLICATION | HOST_NEXT_INDEXES |
                                  HOST_TIMER_RESETS | HOST_READ_INDEXES | HOST_ENDS_COMMANDS |
                                  HOST_ENDS_READS | HOST_ENDS_TRANSFERS | HOST_ENDS_CHANGES;

static struct rules_off off_for(enum level level, uint32_t capabilities, uint32_t variations) {
    struct host_impl *host = declare(LEVEL_REPLICATION);
    host->capabilities = capabilities;
    host->variations = variations;
    struct node_impl impl;
    cr_assert_null(node_hosted_make(host, &impl));
    return rules_off_for(&impl, level);
}

/* `raftsim list checks` and the manual print these levels. */
Test(observables, a_node_that_declares_everything_gets_each_message_from_its_level) {
    for (enum level level = LEVEL_CALLS; level <= LEVEL_REPLICATION; level++) {
        struct rules_off off = off_for(level, RULE_CAPABILITIES, 0);
        for (enum message_id m = 0; m < MESSAGE_COUNT; m++)
            cr_assert_eq(off.is_off[m], message_level(m) > level || message_is_of_wire(m), "%s",
                         message_table[m].id);
        for (enum check_id c = 0; c < CHECK_COUNT; c++)
            cr_assert_eq(rules_off_checks(&off) >> c & 1, check_level(c) > level);
    }
}

Test(observables, the_built_in_node_lacks_only_the_rules_about_reports) {
    struct rules_off off = rules_off_for(&node_raft, LEVEL_NODE_H);
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++)
        cr_assert_eq(off.is_off[m], (message_table[m].needs & (SEES_CALLS | SEES_STATUS |
                                                               SEES_PROBES | SEES_MESSAGES)) != 0);
}

Test(observables, each_rule_that_is_off_names_the_declaration_at_fault) {
    static const struct {
        uint32_t omitted, variation;
        const char *name;
    } cases[] = {{HOST_CHECK_QUORUM, 0, "HOST_CHECK_QUORUM"},
                 {HOST_PROMPT_REPLICATION, 0, "HOST_PROMPT_REPLICATION"},
                 {HOST_NEXT_INDEXES, 0, "HOST_NEXT_INDEXES"},
                 {HOST_TIMER_RESETS, 0, "HOST_TIMER_RESETS"},
                 {HOST_ENDS_COMMANDS, 0, "HOST_ENDS_COMMANDS"},
                 {HOST_ENDS_READS, 0, "HOST_ENDS_READS"},
                 {HOST_ENDS_TRANSFERS, 0, "HOST_ENDS_TRANSFERS"},
                 {HOST_ENDS_CHANGES, 0, "HOST_ENDS_CHANGES"},
                 {0, HOST_RELAYS, "HOST_RELAYS"},
                 {0, HOST_FORWARDS, "HOST_FORWARDS"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct rules_off off =
            off_for(LEVEL_REPLICATION, RULE_CAPABILITIES & ~cases[i].omitted, cases[i].variation);
        uint32_t count = 0;
        for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
            if (!off.is_off[m] || message_level(m) == LEVEL_NODE_H || message_is_of_wire(m))
                continue;
            cr_assert_not_null(strstr(rules_off_message_needs(&off, m), cases[i].name),
                               "%s without %s", message_table[m].id, cases[i].name);
            count++;
        }
        cr_assert_gt(count, 0, "%s", cases[i].name);
    }
}

static void expect_off(struct rules_off off, enum message_id message, const char *need) {
    cr_assert(off.is_off[message], "%s", message_table[message].id);
    cr_assert_str_eq(rules_off_message_needs(&off, message), need);
}

Test(observables, each_rule_that_a_variation_disables_is_named) {
    struct rules_off off = off_for(LEVEL_REPLICATION, 0, HOST_TASKS | HOST_DEFERRED_STATUS);
    cr_assert_not(off.is_off[MESSAGE_COMMIT_AHEAD]);
    expect_off(off, MESSAGE_RESTART_DISRUPTED, "HOST_DISCONNECTS or no HOST_TASKS");
    cr_assert_not(off.is_off[MESSAGE_LEADER_UNCONFIRMED] || off.is_off[MESSAGE_TOO_FEW_PREVOTES] ||
                  off.is_off[MESSAGE_VOTE_WITHIN_LEASE] || off.is_off[MESSAGE_STALE_LEASE]);
    expect_off(off_for(LEVEL_CALLS, 0, HOST_FORWARDS), MESSAGE_EXECUTED_TWICE,
               "level 1, HOST_SESSIONS, HOST_AT_MOST_ONCE or no HOST_FORWARDS");
    cr_assert_not(off_for(LEVEL_ROLE, 0, HOST_FORWARDS).is_off[MESSAGE_EXECUTED_TWICE]);
}

Test(observables, tasks_may_reorder_commands) {
    cr_assert_not(off_for(LEVEL_CALLS, 0, 0).is_off[MESSAGE_COMMAND_REORDERED]);
    cr_assert(off_for(LEVEL_CALLS, 0, HOST_TASKS).is_off[MESSAGE_COMMAND_REORDERED]);
}

static bool reports_wrong_commit(observable_set observables) {
    static struct findings f;
    f = (struct findings){.enabled = CHECK_ALL, .observables = observables};
    findings_count(&f, CASE_COMMIT_INDEX);
    check_fail(&f, MESSAGE_COMMIT_WRONG_ENTRY, .node = 1, .index = 2, .entry = "a",
               .other_entry = "b");
    return f.violation.is_found;
}

Test(observables, a_message_that_is_on_is_reported) { cr_assert(reports_wrong_commit(SEES_LOG)); }

/* Every test in which a check fires thereby tests the declaration of its message. */
Test(observables, a_message_that_is_off_fails_an_assertion, .signal = SIGABRT) {
    reports_wrong_commit(SEES_ROLE);
}

Test(classes, an_outcome_for_clients_needs_no_level) {
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++)
        if (message_table[m].class == CLASS_OUTCOME && m != MESSAGE_TWO_LEADERS)
            cr_expect_eq(message_level(m), LEVEL_CALLS, "%s", message_table[m].id);
}

/* The others are missed goals of the liveness phase, which has nothing left to do then. */
Test(classes, a_run_with_faults_can_continue_past_a_rule_about_availability) {
    for (enum message_id m = 0; m < MESSAGE_COUNT; m++) {
        const bool is_goal = (check_table[message_table[m].check].traits & NEEDS_TIMING) ||
                             m == MESSAGE_TRANSFER_REFUSED || m == MESSAGE_TRANSFER_DISRUPTED ||
                             m == MESSAGE_TRANSFER_TIMED_OUT;
        if (message_table[m].class == CLASS_AVAILABILITY && !is_goal)
            cr_expect(ignored_allows(m), "%s", message_table[m].id);
    }
}

Test(observables, a_decoder_turns_on_the_checks_that_its_description_allows) {
    for (int has_all_voters = 0; has_all_voters <= 1; has_all_voters++) {
        struct node_impl impl;
        cr_assert_null(node_hosted_make(declare(LEVEL_CALLS), &impl));
        cr_assert_not(check_judges_messages(CHECK_VOTE_ONCE, &impl));
        struct rules_off off = rules_off_for(&impl, LEVEL_CALLS);
        cr_assert(rules_off_checks(&off) & check_bit(CHECK_VOTE_ONCE));
        cr_assert_not(rules_off_applies(&off, MESSAGE_WIRE_TWO_VOTES));
        cr_assert_str_eq(rules_off_check_needs(&off, CHECK_VOTE_ONCE), "level 1");

        node_facts_fill(&impl, (struct node_facts){.decoder = puppet_decoder(has_all_voters)});
        off = rules_off_for(&impl, LEVEL_CALLS);
        cr_assert(check_judges_messages(CHECK_VOTE_ONCE, &impl));
        cr_assert_not(rules_off_checks(&off) & check_bit(CHECK_VOTE_ONCE));
        cr_assert_eq(check_judges_messages(CHECK_COMMIT_QUORUM, &impl), has_all_voters);
    }
}
