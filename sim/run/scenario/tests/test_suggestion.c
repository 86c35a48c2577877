/* test_suggestion.c - a guessed line gets the statement that it has meant. */
#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "base/common/text.h"
#include "run/scenario/scenario_parse.h"

/* Returns the suggestions for the first error, without their comments. */
static const char *suggest(const char *text) {
    static struct scenario_suggestions all;
    static char bare[SCENARIO_SUGGESTION_SIZE];
    struct text t = text_begin(bare, sizeof bare);
    scenario_suggest(text, strlen(text), &all);
    for (const char *at = all.items[0]; *at != 0; at++) {
        if (strncmp(at, "  #", 3) == 0) at = strchr(at, '\n');
        text_add(&t, "%c", *at);
    }
    return bare;
}

Test(suggestion, the_first_one_is_what_was_meant) {
    static const struct {
        const char *guess, *meant;
    } cases[] = {
        {"wait for leader", "run until leader"},
        {"mode manual\nwait for leader", "run until leader"},
        {"wait 2 seconds", "run 2s"},
        {"propose \"x=1\"", "propose leader \"x=1\""},
        {"propose n1 x=1", "propose n1 \"x=1\""},
        {"expect one leader", "expect leader any"},
        {"expect leader is not n1", "expect not leader n1"},
        {"wait for leader != n1", "run until leader != n1"},
        {"expect never leader n1 within 2s", "expect not leader n1 for 2s"},
        {"expect n1 is not down within 2s", "expect not down n1 within 2s"},
        {"expect log n1 != n2", "expect not log n1 == n2"},
        {"expect all applied \"x=1\"", "expect applied all has \"x=1\""},
        {"read n1 r1\nread n2", "read n2 r2"},
        {"read n1 r7\nexpect read fails within 2s", "expect not read r7 served for 2s"},
        {"for i in 1..10: propose n1 \"x=$i\"", "propose n1 \"x=1\"..\"x=10\""},
        {"propose \"x=1\"..\"x=5\"", "propose leader \"x=1\"..\"x=5\""},
        {"propose n1\302\240\342\200\234x=1\342\200\235", "propose n1 \"x=1\""},
        {"kill n1", "crash n1 kill"},
        {"power-loss all", "crash all power-loss"},
        {"expect n1 leader", "expect leader n1"},
        {"assert n1 is leader", "expect leader n1"},
        {"expect n2 is follower", "expect role n2 follower"},
        {"let old = leader\nexpect old follower", "expect role old follower"},
        {"expect n2 commit >= 10", "expect commit n2 >= 10"},
        {"expect n1.term >= 1", "expect term n1 >= 1"},
        {"at 5s expect leader", "at 5s\nexpect leader"},
        {"delay n1 -> n2 200ms", "latency n1 -> n2 200ms"},
        {"run 1s\nfaults loss 50%", "loss 50%"},
        {"run 1s\nset latency 100ms..200ms", "latency 100ms..200ms"},
        {"crash n2 n3", "crash n2\ncrash n3"},
        {"elect all", "elect n1\nelect n2\nelect n3"},
        {"restart old", "let old = NODE"},
        {"isolate node 1 for 2s", "isolate n1\nrun 2s\nheal"},
        {"crash n2 for 2s", "crash n2\nrun 2s\nrestart n2"},
        {"at 100ms partition n1 | n2 n3", "at 100ms partition n1 {n2 n3}"},
        {"partition {n1} {n2} {n3}", "partition {n1} {n2}\npartition {n3} rest"},
        {"cut * -> leader", "cut rest -> leader"},
        {"cut leader -> *", "cut leader -> rest"},
        {"transfer -> n2", "transfer leader -> n2"},
        {"reconfigure leader {n1 n2}", "reconfigure {n1 n2} via leader"},
        {"reconfigure {n1 n2} n3", "reconfigure {n1 n2} via n3"},
        {"nodes 3", "cluster 3"},
        {"add n5", "spare n4 n5"},
        {"deliver n1 -> n3 RequestVote", "deliver n1 -> n3 vote"},
        {"drop packets from n1 to n2", "drop n1 -> n2 all"},
        {"transfer leadership to n2", "transfer leader -> n2"},
        {"timeout peer 0", "timeout n1"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *got = suggest(cases[i].guess);
        const size_t length = strlen(cases[i].meant);
        cr_expect(strncmp(got, cases[i].meant, length) == 0 && got[length] == '\n', "%s gets\n%s",
                  cases[i].guess, got);
    }
}

Test(suggestion, a_line_that_resembles_no_statement_gets_none) {
    static const char *const lines[] = {"banana", "}", "'", "\377 [",
                                        "a b c d e f g h i j k l m n o p q r s t"};
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
        cr_expect_str_empty(suggest(lines[i]), "%s", lines[i]);
}

/* Each of these lines is close to a statement that means something else. */
Test(suggestion, none_drops_a_word_or_invents_one) {
    static const char *const lines[] = {"crash",
                                        "run 2",
                                        "repeat 10 {",
                                        "wake n1",
                                        "step n1",
                                        "disk n1",
                                        "heal n1 -> n2",
                                        "delay n1 -> n2 for 2s",
                                        "crash leader for 2s",
                                        "crash n1 or n2",
                                        "expect leader \342\211\240 n1",
                                        "propose n1 10",
                                        "expect logs equal",
                                        "expect x == 1",
                                        "expect role n1 learner",
                                        "expect never leader n1",
                                        "expect new leader within 2s",
                                        "read n1 r1\nexpect read r1 pending or refused",
                                        "for i in 1..3: crash n$i",
                                        "for i in 1..3: propose n1 \"put k$i $i\""};
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++)
        cr_expect_str_empty(suggest(lines[i]), "%s gets\n%s", lines[i], suggest(lines[i]));
}

/* Goal: no form needs a rule of its own. Method: the verb of each action's example moves to the end. */
Test(suggestion, every_action_is_found_with_its_words_out_of_order) {
    for (int form = FORM_NONE + 1; form < FORM_COUNT; form++) {
        const char *example = grammar_table[form].example;
        const int verb = (int)strcspn(example, " ");
        char text[300];
        if (grammar_table[form].kind != KIND_ACTION) continue;
        snprintf(text, sizeof text, "cluster 9\nmode %s\nthe%s %.*s",
                 form == FORM_HOLD ? "manual" : "timed", example + verb, verb, example);
        cr_expect(strstr(suggest(text), example) != nullptr, "%s gets\n%s", text, suggest(text));
    }
}

Test(suggestion, a_word_without_a_digit_does_not_become_the_name_of_a_read) {
    cr_expect_null(strstr(suggest("banana read n1"), "banana"));
}
