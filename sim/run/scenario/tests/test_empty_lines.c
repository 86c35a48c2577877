/* test_empty_lines.c - a line does not pass if it has nothing to wait for, lacks its subject, or holds only for another
 * proposal of its command. */
#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"

/* ---- helpers ---- */

struct example {
    const char *lines;
    const char *says; /* A part of the explanation; nullptr: the lines pass. */
};

static struct play_result play(const char *text, const struct play_options *options,
                               enum form *last) {
    static struct simulator simulator;
    static struct player player;
    struct scenario s;
    struct scenario_errors errors;
    struct play_result result;
    struct node_problem problem;
    if (simulator.cluster == nullptr)
        cr_assert(simulator_new(&simulator, node_with_machine(&node_raft, "kv", "", &problem),
                                CHECK_ALL));
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s\n%s", errors.items[0].text,
              text);
    scenario_play(&player, &simulator, &s, options, &result);
    *last = s.statements[s.statement_count - 1].form;
    scenario_free(&s);
    return result;
}

/* Returns the form of the last line. */
static enum form check(const char *lines, const char *says) {
    enum form last;
    const struct play_result r = play(lines, &(struct play_options){.seed = 1}, &last);
    cr_expect_eq(r.outcome, says == nullptr ? PLAY_PASSED : PLAY_UNMET, "%s\n: %s", lines, r.text);
    if (says != nullptr) cr_expect(strstr(r.text, says) != nullptr, "%s\n: %s", lines, r.text);
    return last;
}

#define CHECK_ALL_OF(examples)                                                                     \
    for (size_t i = 0; i < sizeof(examples) / sizeof(examples)[0]; i++)                            \
    check((examples)[i].lines, (examples)[i].says)

#define LED "elect n1\nrun 100ms\n"
#define WRITE "propose n1 \"x=1\"\nrun 100ms\n"
#define NEVER "that was never otherwise"
#define NOTHING "the line tests nothing, because "

/* ---- waits ---- */

/* n3 is cut off from the start, and n1 has only just got a command, a read, a change and a transfer. */
static const char before_effects[] =
    "spare n4\nisolate n3\n" LED "propose n1 \"x=1\"\nread n1 r1\nadd learner n4\n";

Test(empty_lines, no_condition_waits_for_what_was_always_true) {
    static const char *const conditions[] = {"not leader n2",
                                             "not leader != n1",
                                             "not role n3 leader",
                                             "not term n2 > n1",
                                             "term n1 <= 5",
                                             "term n3 < 1000",
                                             "not term n1 7",
                                             "vote n4 none",
                                             "not vote n2 n3",
                                             "not commit n3 > n2",
                                             "commit n1 < 5",
                                             "commit n3 0",
                                             "commit n3 != 5",
                                             "not last n3 > n1",
                                             "last n3 < 1/1",
                                             "not log n3 has \"x=1\"",
                                             "log n3 empty",
                                             "not log n3 1/1",
                                             "not snapshot n1 > n2",
                                             "snapshot n1 0",
                                             "not writes n3 > 99",
                                             "not writes n4 > n3",
                                             "applied n1 nothing",
                                             "not applied all has all",
                                             "not applied n1 \"x=1\"",
                                             "not committed \"x=1\"",
                                             "not acknowledged all",
                                             "not refused change",
                                             "not refused \"x=1\"",
                                             "not expired \"x=1\"",
                                             "not lost disk n2",
                                             "not lost \"x=1\"",
                                             "not config n1 {n1} + {n2}",
                                             "config n2 {n1 n2 n3}",
                                             "learners n2 {}",
                                             "not waiting n4 -> n1 5",
                                             "not reply \"x=1\" \"ok\"",
                                             "not reply r1 \"-\"",
                                             "read r1 pending",
                                             "not read r1 refused",
                                             "not read r1 served",
                                             "not read r1 nothing",
                                             "not read r1 \"x=1\"",
                                             "not match n1 -> n3 > 0",
                                             "not next n1 -> n3 9",
                                             "alive all",
                                             "not down n1"};
    bool is_there[FORM_COUNT] = {false};
    for (size_t i = 0; i < sizeof conditions / sizeof conditions[0]; i++) {
        static const char *const ways[][3] = {
            {"expect", "within 1s", "write 'for' instead of 'within'"},
            {"run until", "", "write 'expect CONDITION for TIME'"},
            {"expect", "", nullptr},
            {"expect", "within 1s for 1us", nullptr}};
        for (size_t way = 0; way < sizeof ways / sizeof ways[0]; way++) {
            char lines[256];
            struct text t = text_begin(lines, sizeof lines);
            text_add(&t, "%s%s %s %s\n", before_effects, ways[way][0], conditions[i], ways[way][1]);
            is_there[check(lines, ways[way][2])] = true;
        }
    }
    is_there[check("expect no leader within 3s", NEVER)] = true;
    is_there[check("isolate all\nrun 1s\nexpect no leader within 3s", NEVER)] = true;
    is_there[check("run 10ms\nexpect not leader any within 3s", NEVER)] = true;
    is_there[check("expect log n1 == n2 within 1s", NEVER)] = true;
    is_there[check("expect not converged within 1s", NEVER)] = true;
    is_there[check(LED "transfer n1 -> n2\nexpect not refused transfer within 1s", NEVER)] = true;
    is_there[check(LED "expect no violation within 1s", "as in 'run 5s'")] = true;
    /* The first two are false until the run ends, and the third does not wait. */
    is_there[FORM_VIOLATION] = is_there[FORM_DEATH] = is_there[FORM_NO_GROWTH] = true;
    /* These need a store: see tests/scenarios/tested_lines. */
    is_there[FORM_KV_RESULT] = is_there[FORM_KV_RETURNED] = is_there[FORM_KV_WATCHED] = true;
    for (int form = 0; form < FORM_COUNT; form++)
        if (grammar_table[form].kind == KIND_CONDITION)
            cr_expect(is_there[form], "no test has '%s'", grammar_table[form].pattern);
}

Test(empty_lines, a_wait_is_legal_once_its_condition_was_false) {
    static const struct example examples[] = {
        {LED "let old = leader\ncrash old\nexpect not leader old within 1s", nullptr},
        {LED "crash n1\nrun until not role n1 leader\nrun until no leader", nullptr},
        {LED "crash n1\nrestart n1\nexpect alive n1 within 1s", nullptr},
        {LED WRITE "snapshot n1\nexpect not log n1 has \"x=1\" within 1s", nullptr},
        /* It was false only within one statement. */
        {"mode manual\ntimeout n1\nsettle\nrun until not role n2 candidate", NEVER},
        {"mode manual\ntimeout n1\nsettle\nrun until waiting n2 -> n1 0\nrun until not waiting n2 "
         "-> n1 1",
         nullptr},
        {"liveness\nexpect not role all candidate within 1s", nullptr},
        {"mode manual\nelect n1\ntick n1 until not leader n2", "write 'expect' after the actions"},
        /* These were true since their subject exists. */
        {LED "propose n2 \"x=1\"\nexpect refused \"x=1\" within 1s", nullptr},
        {LED "let b = follower\nexpect commit b >= 1 within 1s\nexpect commit b != 0 within 1s",
         nullptr},
        {"spare n4\n" LED "read n4 r1\nexpect not read r1 pending within 1s", nullptr},
        {LED "let b = follower\nexpect not role b leader within 1s", NEVER},
        {LED "let b = follower\nexpect applied b nothing within 1s", NEVER},
        {LED "let b = follower\nexpect commit b < 5 within 1s", NEVER},
        {LED "let b = follower\nexpect last b < 1/5 within 1s", NEVER},
        {LED "let b = follower\nexpect snapshot b 0 within 1s", NEVER},
        {"isolate n3\nlet b = n3\nexpect vote b none within 1s", NEVER},
        {"isolate n3\nlet b = n3\nexpect log b empty within 1s", NEVER},
        {"expect not commit leader >= 5 within 1s", NEVER},
        /* The seed decides whether a cluster has left these states. */
        {LED "expect role n2 follower within 1s\nexpect snapshot n1 == n2 within 1s", nullptr},
        {"spare n4\n" LED "expect writes n4 0 within 1s", nullptr},
        {"set observe calls\nrun 1s\nexpect converged within 1s", nullptr},
        {"faults loss 1%\n" LED "run until alive all\nrun until not down n1", nullptr},
        {"faults loss 1%\n" LED "run until not role n3 leader", NEVER},
        {"expect role n2 follower within 1s", NEVER},
        {"start n1 term 1 log 1/1\nexpect log n1 1/1 within 1s", NEVER},
        {"faults swarm\ntimeout n1\nrun until alive all", nullptr},
        {LED "let b = follower\nexpect term b <= 5 within 1s", NEVER},
        {"isolate n3\nlet b = n3\nexpect commit b 0 within 1s", NEVER},
        {"isolate n3\nlet b = n3\nexpect term b 0 within 1s", NEVER},
    };
    CHECK_ALL_OF(examples);
}

Test(empty_lines, a_lenient_play_refuses_nothing) {
    enum form last;
    const struct play_result r =
        play("run until no leader", &(struct play_options){.is_lenient = true}, &last);
    cr_expect_eq(r.outcome, PLAY_PASSED);
    cr_expect_eq(r.skipped, 0);
}

/* ---- subjects ---- */

#define SKIPPED(request, condition)                                                                \
    "crash n1\n" request "\nexpect not " condition "\nexpect no violation"

Test(empty_lines, not_needs_the_node_and_the_request) {
    static const struct example examples[] = {
        {"expect not commit leader >= 1", NOTHING "there is no leader"},
        {"expect not commit leader >= 1 for 10ms", NOTHING "there is no leader"},
        {"isolate all\nexpect not commit leader >= 1 within 1s", NOTHING "there is no leader"},
        {"expect not vote n1 candidate", NOTHING "there is no candidate"},
        {"let nobody = {}\nexpect not alive nobody", NOTHING "the set has no node"},
        {LED "expect not refused change", NOTHING "no membership change was requested"},
        {LED "expect not refused transfer for 1s", NOTHING "no leadership transfer was requested"},
        {LED WRITE "crash n2\nexpect not log n2 has \"x=1\"", NOTHING "n2 is down"},
        {LED "crash n2\nexpect not commit n1 == n2", "n2 is down"},
        {LED "expect not match n2 -> n1 0", NOTHING "n2 does not lead"},
        {SKIPPED("propose n1 \"x=1\"", "committed all"), NOTHING "\"x=1\" was not proposed"},
        {SKIPPED("propose n1 \"x=1\"", "reply \"x=1\" \"ok\""), NOTHING},
        {SKIPPED("read n1 r1", "read r1 served"), NOTHING "the read was not requested"},
        /* These test something. */
        {LED "expect not alive candidate for 1s", nullptr},
        {LED "crash n1\nexpect not role n1 leader\nexpect not leader n1", nullptr},
        {LED "crash n1\nexpect not term all > 5", nullptr},
        {LED "crash n1\nexpect not term all > 0", "n2 is in term 1"},
        {LED "crash all\nexpect not term all > 5", NOTHING "n1 is down"},
        {"expect not commit leader > 5 for 1s", nullptr},
        {"expect not commit leader >= 1 for 1s", "after 0."},
        {"set check-quorum on\n" LED
         "isolate all\nexpect not commit leader > 5 for 1s\nexpect no leader",
         nullptr},
        {"set check-quorum on\n" LED "isolate all\nexpect commit leader < 5 for 1s",
         "s, there is no leader"},
    };
    CHECK_ALL_OF(examples);
}

Test(empty_lines, the_end_of_the_run_outweighs_a_missing_subject) {
    enum form last;
    const struct play_options options = {.seed = 1, .events_max = 10};
    cr_expect_eq(play("crash n1\nexpect not term n1 > 0 for 9s", &options, &last).outcome,
                 PLAY_UNDECIDED);
}

/* ---- commands ---- */

#define TWICE LED WRITE "isolate n1\npropose n1 \"x=1\"\nrun 100ms\n"
#define RETRIED                                                                                    \
    "mode manual\nelect n1\nopen n1 s1\nsettle\npropose n1 \"x=1\" session s1\nsettle\npropose "   \
    "n1 \"x=1\" session s1\n"
#define OVERWRITTEN                                                                                \
    "mode manual\nelect n1\nsettle\nisolate n1\npropose n1 \"x=1\"\nelect n2\nheal\ntick n2 "      \
    "until lost \"x=1\"\n"
#define LAST "proposed 2 times, and no result from before the last time counts"
#define EACH "proposed 2 times, and each of them counts"

Test(empty_lines, an_earlier_success_meets_no_line_but_fails_one_with_not) {
    static const struct example examples[] = {
        {TWICE "expect acknowledged \"x=1\"", LAST},
        {TWICE "expect committed \"x=1\"", LAST},
        {TWICE "expect applied n2 has \"x=1\"", LAST},
        {TWICE "expect log n2 has \"x=1\"", LAST},
        {TWICE "expect log n1 has \"x=1\"\nexpect applied n2 \"x=1\"", nullptr},
        {TWICE "expect not acknowledged \"x=1\"", EACH},
        {TWICE "expect not committed \"x=1\"", EACH},
        {TWICE "expect not applied n2 has \"x=1\"", EACH},
        {TWICE "expect not log n2 has \"x=1\"", EACH},
        {LED WRITE WRITE "expect acknowledged all within 1s\nexpect applied all has all within 1s",
         nullptr},
        /* The first proposal succeeds only after the second one is made. */
        {LED "propose n1 \"x=1\"\npropose n2 \"x=1\"\nrun until acknowledged all\nexpect committed "
             "all\nexpect log n1 has all",
         nullptr},
        {LED WRITE "propose n2 \"x=1\"\nexpect acknowledged all within 1s", LAST},
        {LED WRITE
         "propose n2 \"x=1\"\nexpect refused all\nexpect acknowledged all\nexpect log n1 has all",
         nullptr},
        {TWICE "expect not refused all\nexpect acknowledged all", LAST},
        /* It was applied, but not acknowledged. */
        {"mode manual\nelect n1\nsettle\npropose n1 \"x=1\"\ndeliver all\ncrash n1 before "
         "answer\nsettle\npropose n2 \"x=1\"\nexpect committed all",
         LAST},
        {LED "propose n2 \"x=1\"\npropose n1 \"x=1\"\nexpect not refused \"x=1\"", nullptr},
        {OVERWRITTEN "propose n2 \"x=1\"\nexpect not lost \"x=1\"", nullptr},
        {OVERWRITTEN "propose n3 \"x=1\"\nexpect lost \"x=1\"", LAST},
        {RETRIED
         "expect committed \"x=1\"\nexpect applied n1 has \"x=1\"\nrun until acknowledged \"x=1\"",
         nullptr},
        {RETRIED "expect acknowledged \"x=1\"", LAST},
        {LED WRITE "isolate n2\n" WRITE "expect not applied n2 has all", EACH},
        /* The second proposal succeeds only after the third has started over. */
        {"set batch-max 1\nmode manual\nelect n1\nsettle\npropose n1 \"x=1\" \"x=1\"\nrun until "
         "acknowledged all\n"
         "expect applied n1 \"x=1\"\npropose n2 \"x=1\"\nsettle\nexpect committed all",
         "proposed 3 times"},
    };
    CHECK_ALL_OF(examples);
}

Test(empty_lines, all_omits_no_command) {
    static const struct example examples[] = {
        {LED WRITE "propose n1 c0.1 \"x=2\"\nexpect applied all has all within 1s\nexpect applied "
                   "n1 \"x=1\" \"x=2\"",
         nullptr},
        {LED WRITE "propose n2 c0.1 \"x=2\"\npropose n1 \"x=2\"\nexpect committed all within 1s",
         "c0.1 was refused"},
        {LED "propose n1 c0.1\npropose n2 c0.1025\nexpect refused all", "c0.1 was accepted"},
        {LED "propose n1 c0.1\nrun 100ms\npropose n1 c0.1025\nexpect log n2 has all", "n2 holds"},
        {"mode manual\nstart n1 term 1 log 1/1=c0.1\nexpect log n1 has c0.1\nexpect not log n2 has "
         "c0.1",
         nullptr},
        {"mode manual\nstart n1 term 1 log 1/1=c0.1025\nstart n2 term 2 log 2/1=c0.1\nexpect not "
         "log n2 has c0.1025",
         nullptr},
    };
    CHECK_ALL_OF(examples);
}

/* An interactive page takes single lines, which no parser compares with the others. */
Test(empty_lines, all_without_a_command_does_not_hold) {
    static struct player player;
    struct simulator simulator;
    struct scenario s;
    struct scenario_error error;
    struct play_result result;
    scenario_begin(&s);
    cr_assert(scenario_parse_line(&s, "expect committed all", &error));
    cr_assert(simulator_new(&simulator, &node_raft, CHECK_ALL));
    scenario_play(&player, &simulator, &s, &(struct play_options){.seed = 1}, &result);
    cr_expect_str_eq(result.text, "no command was proposed");
    simulator_free(&simulator);
    scenario_free(&s);
}

/* Each of these changes only one thing on which a kept result depends. */
Test(empty_lines, a_list_is_evaluated_again_after_each_change) {
    static const struct example examples[] = {
        {LED WRITE "expect acknowledged all\npropose n1 \"x=2\"\nexpect acknowledged all",
         "\"x=2\" was accepted"},
        {LED WRITE "expect applied n2 has all\npropose n1 \"x=2\"\nexpect applied n2 has all",
         "n2 has not"},
        {LED WRITE "expect acknowledged all\nexpect not acknowledged all", "acknowledged"},
        {LED WRITE "expect acknowledged all\nexpect refused all", "accepted"},
        {LED "propose n1 \"x=1\"\nexpect not committed all for 1s", "committed"},
        {LED "propose n1 \"x=1\"\nexpect not acknowledged all for 1s", "acknowledged"},
        {LED "propose n1 \"x=1\"\nexpect not applied n2 has all for 1s", "n2 has executed"},
        {LED "loss rest -> n1 100%\npropose n1 \"x=1\"\nexpect not log n2 has all for 1s",
         "it is entry"},
        /* The last line is evaluated after each step, too. */
        {LED "propose n2 \"y=1\"\npropose n1 \"x=1\"\nexpect not committed \"x=1\" for 1s\nrun "
             "until not committed \"y=1\"",
         "after 0."},
        {LED "propose n1 \"x=1\"\nrun until committed all\nrun until not committed all",
         ", committed"},
        /* The search resumes at "b", and must still return to "a", which has replaced it. */
        {"mode manual\nelect n1\nsettle\nisolate n1\npropose n1 \"b\"\nelect n2\npropose n2 "
         "\"a\"\nsettle\nheal\n"
         "tick n2 until not log n1 has \"a\" \"b\"",
         "it is entry"},
        {LED "propose n1 \"x=1\"..\"x=3\"\nexpect applied all has \"x=3\" \"x=1\" within 1s for 1s",
         nullptr},
    };
    CHECK_ALL_OF(examples);
}
