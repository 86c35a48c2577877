/* test_commenter.c - comments list what a statement has caused in the order of time, and name the steps
 * that a violation cites. */
#include "run/scenario/commenter.h"

#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"

static struct scenario scenario;

/* Plays the lines in manual mode, and returns the number of steps. */
static uint64_t comment(const char *lines, const struct violation *violation) {
    static struct player player;
    const struct play_options options = {.seed = 1};
    char text[1024];
    struct text t = text_begin(text, sizeof text);
    struct scenario_errors errors;
    struct simulator simulator;
    struct commenter commenter;
    struct play_result result;
    text_add(&t, "mode manual\n%s\n", lines);
    scenario_free(&scenario);
    cr_assert(scenario_parse(text, t.length, &scenario, &errors), "%s", errors.items[0].text);
    cr_assert(simulator_new(&simulator, &node_raft, CHECK_ALL));
    commenter_begin(&commenter, &scenario, &player);
    simulator.cluster->observer = &commenter.observer;
    scenario_play(&player, &simulator, &scenario, &options, &result);
    cr_assert_eq(result.outcome, PLAY_PASSED, "%s", result.text);
    if (violation != nullptr) commenter_cite(&commenter, violation, &(struct cited_warnings){0});
    commenter_end(&commenter);
    simulator_free(&simulator);
    return result.steps;
}

/* The last statement is 1 from the end. */
static void expect_comment(size_t from_end, const char *expected) {
    const struct statement *s = &scenario.statements[scenario.statement_count - from_end];
    const char *text = scenario_text(&scenario, s->comment);
    cr_expect_str_eq(text, expected, "\"%s\" instead of \"%s\"", text, expected);
}

static void free_scenario(void) { scenario_free(&scenario); }
TestSuite(commenter, .fini = free_scenario);

#define ELECT "timeout n1\nsettle\n"

Test(commenter, a_commit_stands_before_a_later_election) {
    comment(ELECT "propose n1 \"x=1\"\ndeliver all\ntimeout n3\nsettle", nullptr);
    expect_comment(5, "n1 leads term 1, n1 commits up to 1");
    expect_comment(1, "n1 commits up to 2, n1 steps down, n3 leads term 2, n3 commits up to 3");
}

Test(commenter, applies_replace_commits_below_level_2) {
    comment("set observe role\n" ELECT "propose n1 \"x=1\"\npropose n1 \"x=2\"\nsettle\n"
            "heartbeat n1\nsettle",
            nullptr);
    expect_comment(3, "n2 n3 apply up to 1, n1 applies up to 3");
    expect_comment(1, "n2 n3 apply up to 3");
}

Test(commenter, snapshots_and_lost_writes_are_noted) {
    comment("set disk manual\nisolate n3\n" ELECT "snapshot n1\nheal\nheartbeat n1\nsettle\n"
            "propose n1 \"x=1\"\ncrash n1",
            nullptr);
    expect_comment(6, "n1 compacts up to 1");
    expect_comment(3, "n3 restores the snapshot at 1");
    expect_comment(1, "n1 loses 1 write");
}

/* Ten followers install a snapshot in one statement. */
Test(commenter, a_long_comment_loses_its_middle) {
    comment("cluster 21\npartition {n1} {n12 n13 n14 n15 n16 n17 n18 n19 n20 n21}\n" ELECT
            "snapshot n1\nheal\nheartbeat n1\nsettle",
            nullptr);
#define RESTORES(id) "n" #id " restores the snapshot at 1"
    expect_comment(
        1, RESTORES(12) ", " RESTORES(13) ", " RESTORES(14) ", " RESTORES(15) ", ..., " RESTORES(
               18) ", " RESTORES(19) ", " RESTORES(20) ", " RESTORES(21));
}

/* Goal: each cited step is named at the one statement that has it, and a crash, which is no step, by
 * the step before it. Method: `timeout` is the steps 1 and 2, and `settle` ends at `settled`. */
Test(commenter, cited_steps_are_named_at_their_statements) {
    uint64_t settled = comment(ELECT "crash n2", nullptr);
    struct violation v = {.is_found = true, .step = settled + 1};
    violation_add_evidence(&v, 2, 1, "the last step of timeout");
    violation_add_evidence(&v, 3, 2, "the first step of settle");
    violation_add_evidence(&v, 5, 3, "two events");
    violation_add_evidence(&v, 5, 3, "of one step");
    violation_add_evidence(&v, 0, 1, "no step");
    violation_add_evidence(&v, v.step, 1, "the failing step");
    comment(ELECT "crash n2\nheartbeat n1", &v);
    expect_comment(4, "includes step 2");
    expect_comment(3, "n1 leads term 1, n1 commits up to 1; includes steps 3, 5");
    expect_comment(2, "");
    char words[40];
    struct text t = text_begin(words, sizeof words);
    text_add(&t, "fails at step %llu", (unsigned long long)v.step);
    expect_comment(1, words);

    violation_add_evidence(&v, settled, 2, "the crash");
    comment(ELECT "crash n2\nheartbeat n1", &v);
    t = text_begin(words, sizeof words);
    text_add(&t, "after step %llu", (unsigned long long)settled);
    expect_comment(2, words);
    expect_comment(3, "n1 leads term 1, n1 commits up to 1; includes steps 3, 5");
}
