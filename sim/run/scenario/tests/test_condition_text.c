/* test_condition_text.c - an expectation that fails shows the values that differ. */
#include <criterion/criterion.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"

/* n1 leads term 1 and has committed 1/1 and 1/2, which holds x=1. The others have committed 1/1. */
static const char common[] =
    "cluster 3\nmode manual\ntimeout n1\nsettle\npropose n1 \"x=1\"\nsettle\n";

#define CONVERGE "heartbeat n1\nsettle\n"
#define REFUSED "propose n2 \"y=1\"\n"
#define WHOLE                                                                                      \
    "; this line compares the whole history: to allow other commands, put `has` before the list"
#define COMMIT(n) "propose n1 \"x=" #n "\"\nsettle\n"

static const struct {
    const char *head, *lines, *text;
} failures[] = {
    {"", "expect converged", "n2 has commit index 1, and the leader n1 has 2"},
    {"", CONVERGE "propose n1 \"x=2\"\nexpect converged",
     "the last entry of n2 is 1/2, and that of n1 is 1/3"},
    {"", CONVERGE "propose n1 \"x=2\"\ndeliver all\nexpect converged",
     "the leader n1 has committed 2 of 3 entries, and all live members agree with it"},
    {"", CONVERGE "expect not converged",
     "the leader n1 has committed 2 of 2 entries, and all live members agree with it"},
    {"", CONVERGE "timeout n3\nexpect converged", "n3 is in term 2, and n1 in term 1"},
    {"set observe role\n", CONVERGE "timeout n3\nexpect converged",
     "n1 is in term 1, and n3 in term 2"},
    {"set observe calls\n", "expect converged",
     "the state machines differ: n1 has applied commands up to index 2, and n2 up to 1"},
    {"set observe calls\n", CONVERGE "expect not converged",
     "all live members have applied the same commands"},
    {"", "crash n2\nexpect term n1 == n2", "n1 is in term 1, and n2 is down"},
    {"", "expect commit n2 == n1", "n2 has commit index 1, and n1 has commit index 2"},
    {"", "crash n1\nexpect term n2 == leader", "there is no leader"},
    {"", "timeout n3\nexpect vote n3 leader", "n3 votes for n3 in term 2 (leader is n1)"},
    {"", "crash n1\ncrash n2\nwipe n2\nrestart n2\nexpect vote n2 leader", "there is no leader"},
    {"", "crash n1\nexpect log n2 == leader", "there is no leader"},
    {"", "propose n1 \"x=2\"\nexpect log n1 == n2",
     "n1 holds 1/1..1/3, n2 holds 1/1..1/2; the last entry of n1 is 1/3, and that of n2 is 1/2"},
    {"", REFUSED "expect log n1 has \"y=1\"", "n1 holds 1/1..1/2: no-op, \"x=1\""},
    {"", "expect not log n1 has \"x=1\"", "n1 holds 1/1..1/2; it is entry 2"},
    {"", REFUSED "expect log n1 1/1 1/2=\"y=1\"", "n1 holds 1/1..1/2; entry 2 is \"x=1\""},
    {"", "expect log n1 1/1 2/2", "n1 holds 1/1..1/2; entry 2 is of term 1"},
    {"", "expect lost \"x=1\"", "\"x=1\" was accepted, acknowledged, not lost"},
    {"",
     COMMIT(2) COMMIT(3) COMMIT(4) COMMIT(5) COMMIT(6) COMMIT(7) COMMIT(8) COMMIT(9)
         COMMIT(10) "expect applied n1 \"x=1\" \"x=2\" \"x=3\" \"x=4\" \"x=5\" \"x=6\" \"x=7\" "
                    "\"x=8\" \"x=9\" \"x=1\"",
     "n1 has executed the first 5 of them, and then \"x=6\" \"x=7\" \"x=8\" \"x=9\" "
     "\"x=10\"" WHOLE},
    {"", COMMIT(2) "expect applied n1 \"x=2\"", "n1 has executed \"x=1\" \"x=2\"" WHOLE},
    {"", "expect applied all has \"x=1\"", "n2 has not executed \"x=1\""},
    {"", "expect not applied all has all", "n1 has executed \"x=1\""},
    {"", REFUSED "expect acknowledged all", "\"y=1\" was refused, not acknowledged"},
    {"", REFUSED "expect not refused \"x=1\" \"y=1\"", "\"y=1\" was refused, not acknowledged"},
    {"", "expect refused change", "no membership change was requested"},
    {"", "expect match n1 -> n1 0", "n1 has no such peer"},
    {"", "expect next n2 -> n1 3", "n2 does not lead"},
    {"", "crash n1\nexpect leader != n1", "no live node leads"},
    {"", "tick n1 until not leader n1", "n1 leads term 1"},
};

Test(condition_text, a_failure_shows_the_values_that_differ) {
    static struct player player;
    const struct play_options options = {.seed = 1};
    struct simulator simulator;
    cr_assert(simulator_new(&simulator, &node_raft, CHECK_ALL));
    for (size_t i = 0; i < sizeof failures / sizeof failures[0]; i++) {
        char lines[1024];
        struct text t = text_begin(lines, sizeof lines);
        struct scenario s;
        struct scenario_errors errors;
        struct play_result result;
        text_add(&t, "%s%s%s\n", failures[i].head, common, failures[i].lines);
        cr_assert(scenario_parse(lines, t.length, &s, &errors), "%s\n%s", errors.items[0].text,
                  lines);
        scenario_play(&player, &simulator, &s, &options, &result);
        cr_expect_eq(result.outcome, PLAY_UNMET, "%s", lines);
        cr_expect_str_eq(result.text, failures[i].text, "%s: %s", failures[i].lines, result.text);
        scenario_free(&s);
    }
    simulator_free(&simulator);
}
