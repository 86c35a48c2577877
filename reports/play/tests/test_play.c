/* test_play.c - a run that a reader goes through and takes over. */
#include "reports/play/play.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

static struct play play;

/* A page keeps its play until it is closed, so only tests free one. */
static void play_close(struct play *p) {
    free(p->answer);
    free(p->before);
    free(p->events);
    scenario_free(&p->scenario);
    simulator_free(&p->simulator);
    *p = (struct play){.answer = nullptr};
}

static const char example[] = "title \"A scenario\"\n"
                              "cluster 3\n"
                              "mode manual\n"
                              "\n"
                              "timeout n1  # the first election\n"
                              "settle\n"
                              "propose n1 \"x=1\"\n"
                              "settle\n"
                              "expect acknowledged \"x=1\"\n";
constexpr int SCENARIO_HEAD = 3;
constexpr int SCENARIO_LENGTH = 9;

static void open_text(const char *text) {
    cr_assert(play_open(&play, text, strlen(text)), "%s", play.answer);
}

static void expect_answer(void (*ask)(struct play *), const char *part) {
    ask(&play);
    cr_assert(strstr(play.answer, part) != nullptr, "expected %s in:\n%s", part, play.answer);
}

static uint64_t digest_at(size_t place) {
    play_go(&play, place);
    cr_assert(play.player.next == place, "%zu, not %zu", play.player.next, place);
    return play.result.digest;
}

/* Goal: a place stands for one state, whichever way leads to it. */
Test(play, goes_back_and_forth) {
    uint64_t digests[SCENARIO_LENGTH + 1];
    open_text(example);
    cr_assert(play.player.next == SCENARIO_HEAD);
    expect_answer(play_lines, "[\"action\",\"timeout n1\",\"the first election\"]");
    for (size_t i = SCENARIO_HEAD; i <= SCENARIO_LENGTH; i++) digests[i] = digest_at(i);
    for (size_t i = SCENARIO_LENGTH; i >= SCENARIO_HEAD; i--) cr_assert(digest_at(i) == digests[i]);
    for (size_t i = SCENARIO_HEAD; i <= SCENARIO_LENGTH; i += 3)
        cr_assert(digest_at(i) == digests[i]);
    expect_answer(play_state, "\"role\":\"leader\"");
    expect_answer(play_state, "[1,\"\\\"x=1\\\"\"]");
    play_close(&play);
}

/* Goal: another action replaces what came later; one that is not possible changes nothing. */
Test(play, takes_another_way) {
    open_text(example);
    uint64_t digest = digest_at(6);
    cr_assert(!play_take(&play, "restart n2"));
    cr_assert_str_eq(play.answer, "the node is not down");
    cr_assert(!play_take(&play, "restart n9"));
    cr_assert(!play_take(&play, "dance"));
    cr_assert(play.player.next == 6 && play.result.digest == digest);
    cr_assert(play.scenario.statement_count == SCENARIO_LENGTH);
    expect_answer(play_enabled, "\"crash n2\"");
    cr_assert(play_take(&play, "crash n2"));
    cr_assert(play.scenario.statement_count == 7);
    expect_answer(play_state, "\"action\":\"crash n2\"");
    expect_answer(play_enabled, "\"restart n2\"");
    expect_answer(play_text, "settle\ncrash n2\n");
    cr_assert(digest_at(6) == digest);
    play_close(&play);
}

Test(play, a_timed_scenario_becomes_actions_that_reach_its_state) {
    open_text("cluster 3\n# nobody leads yet\nrun until leader any within 5s\nrun 1s\n");
    expect_answer(play_lines, "[\"none\",\"\",\"nobody leads yet\"]");
    play_go(&play, play.scenario.statement_count);
    cr_assert(play.result.outcome == PLAY_PASSED, "%s", play.result.text);
    expect_answer(play_state, "\"role\":\"leader\"");
    play_close(&play);
}

Test(play, a_seed_becomes_actions_and_keeps_its_digest) {
    cr_assert(play_open_seed(&play, "1 calm 3..7 raft"));
    char answer[100];
    snprintf(answer, sizeof answer, "%s", play.answer);
    play_go(&play, play.scenario.statement_count);
    cr_assert(play.result.outcome == PLAY_PASSED, "%s", play.result.text);
    cr_assert(play_digest(&play, "1 calm 3..7 raft"));
    cr_assert_str_eq(play.answer, answer);
    play_close(&play);
}

Test(play, a_malformed_description_of_a_seed_is_refused) {
    static const char *const wrong[] = {"",
                                        "1",
                                        "x calm 3..7 raft",
                                        "1 storm 3..7 raft",
                                        "1 calm 7..3 raft",
                                        "1 calm 3..99 raft",
                                        "1 calm 3..7 boat"};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++)
        cr_assert(!play_open_seed(&play, wrong[i]), "%s", wrong[i]);
    play_close(&play);
}

/* Goal: the checks apply, and the run continues from any place before the violation. Method: a node
 * that does not store its vote (mutant P01). */
Test(play, ends_with_a_violation) {
    open_text("cluster 3\nnode mutant:P01\nmode manual\ntimeout n1\ndeliver n1 -> n2\n"
              "deliver n2 -> n1\n");
    play_go(&play, play.scenario.statement_count);
    cr_assert(play.player.next == 5);
    expect_answer(play_state, "\"check\":\"promise-durable\"");
    expect_answer(play_state, "\"action\":\"deliver n1 -> n2\"");
    play_enabled(&play);
    cr_assert_str_eq(play.answer, "[]");
    cr_assert(!play_take(&play, "timeout n1"));
    play_go(&play, 4);
    expect_answer(play_state, "\"outcome\":\"held\"");
    expect_answer(play_enabled, "\"deliver n1 -> n2 vote\"");
    cr_assert(play_take(&play, "crash n2"));
    expect_answer(play_state, "\"outcome\":\"held\"");
    play_close(&play);
}

/* Goal: a typed line has the whole language, and its `all` leaves out the lines that it replaces. */
Test(play, takes_lists_and_negations) {
    open_text("mode manual\nelect n1\npropose n1 \"later\"\n");
    play_go(&play, 2);
    cr_assert(!play_take(&play, "expect acknowledged all"));
    cr_assert(play_take(&play, "settle")); /* The smallest log allows two uncommitted entries. */
    cr_assert(play_take(&play, "propose leader \"x=1\"..\"x=2\""));
    cr_assert(play_take(&play, "tick n1 until applied {n2 n3} has all"));
    cr_assert(play_take(&play, "crash n1 kill"));
    cr_assert(play_take(&play, "run until not leader n1"));
    expect_answer(play_text, "crash n1 kill\nrun until not leader n1\n");
    play_close(&play);
}

/* Goal: nodes may have different implementations. Method: n3 alone has the bug of mutant P01. */
Test(play, knows_mixed_clusters) {
    open_text("cluster 3\nnode n3 mutant:P01\nmode manual\ntimeout n1\ndeliver n1 -> n2\n"
              "deliver n1 -> n3\n");
    play_go(&play, 5);
    expect_answer(play_state, "\"outcome\":\"held\"");
    play_go(&play, 6);
    expect_answer(play_state, "\"check\":\"promise-durable\"");
    play_close(&play);
}
