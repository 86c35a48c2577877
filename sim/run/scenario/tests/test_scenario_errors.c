/* test_scenario_errors.c - whatever is wrong with a file has a place and a sentence. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/choice.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"

/* ---- known errors ---- */

/* Each text has one error: "LINE:COLUMN: what is wrong; what was expected". The cluster has n1, n2
 * and n3, unless the text says something else. */
static const struct {
    const char *text, *error;
} wrong[] = {
    {"timout n1", "1:1: 'timout' is not valid here; did you mean 'timeout'?"},
    {"campaign n1", "1:1: 'campaign' is not valid here; did you mean 'timeout'?"},
    {"at 5ms campaign n1", "1:8: 'campaign' is not valid here; did you mean 'timeout'?"},
    {"stabilize", "1:1: 'stabilize' is not valid here; did you mean 'settle'?"},
    {"replicate n1 -> n2", "1:1: 'replicate' is not valid here; did you mean 'deliver'?"},
    {"transfer-leadership n1 -> n2",
     "1:1: 'transfer-leadership' is not valid here; did you mean 'transfer'?"},
    {"timeout", "1:8: the statement is incomplete; expected a node such as n2"},
    {"timeout n", "1:9: 'n' is not valid here; expected a node such as n2"},
    {"timeout n0", "1:9: there is no node n0; the cluster has n1 to n3"},
    {"timeout n4", "1:9: there is no node n4; the cluster has n1 to n3"},
    {"timeout n99999999999", "1:10: the number is above 4294967295"},
    {"timeout n1 n2", "1:12: 'n2' is not valid here; expected the end of the line"},
    {"timeout x", "1:9: 'x' is not valid here; expected a node such as n2"},
    {"timeout leadr", "1:9: 'leadr' is not valid here; did you mean 'leader'?"},
    {"Timeout n1", "1:1: 'Timeout' is not valid here; did you mean 'timeout'?"},
    {"deliver n1 n2", "1:12: 'n2' is not valid here; expected ->"},
    {"deliver n1 ->", "1:14: the statement is incomplete; expected a node such as n2"},
    {"deliver n1 -> n2 apend", "1:18: 'apend' is not valid here; did you mean 'append'?"},
    {"deliver n1 -> n2 append nth",
     "1:28: the statement is incomplete; expected a number from 1 on"},
    {"deliver n1 -> n2 append nth 0", "1:29: '0' is not valid here; expected a number from 1 on"},
    {"deliver n1 -> n2 nth 1 append",
     "1:24: 'append' is not valid here; expected the end of the line"},
    {"deliver", "1:8: the statement is incomplete; expected a node such as n1, to or all"},
    {"deliver everything", "1:9: 'everything' is not valid here; did you mean 'all'?"},
    {"duplicate n1 -> n2 all 2", "1:24: '2' is not valid here; expected the end of the line"},
    {"sync n1 -1", "1:9: '-1' is not valid here; expected hang, a number or the end of the line"},
    {"sync n1 hang until",
     "1:19: the statement is incomplete; expected a time such as 50ms, 300us or 2s"},
    {"crash n1 before lunch",
     "1:17: 'lunch' is not valid here; expected save, send, apply, answer or end"},
    {"crash n1 keep", "1:14: the statement is incomplete; expected a number"},
    {"crash n1 keep 99999999999999999999", "1:15: the number is above 9223372036854775807"},
    {"partition {n1 n2 {n3}", "1:18: '{' is not valid here; expected } or a node such as n2"},
    {"partition {n1 n2}",
     "1:18: the statement is incomplete; expected a set of nodes such as {n3 n4}"},
    {"partition {n1 n9} {n2}", "1:15: there is no node n9; the cluster has n1 to n3"},
    {"cut n1 n2", "1:8: 'n2' is not valid here; expected -> or --"},
    {"cut n1 --> n2", "1:10: '>' is not valid here; expected a node such as n2"},
    {"heal n1 -> n2", "1:9: '->' is not valid here; expected --"},
    {"heal everything",
     "1:6: 'everything' is not valid here; expected a node such as n1 or the end of the line"},
    {"add", "1:4: the statement is incomplete; expected learner or a node such as n2"},
    {"add learner", "1:12: the statement is incomplete; expected a node such as n2"},
    {"add learner n1 via", "1:19: the statement is incomplete; expected a node such as n1"},
    {"reconfigure n1 n2",
     "1:16: 'n2' is not valid here; expected learners, joint, via or the end of the line"},
    {"reconfigure {n1 n2} with n3",
     "1:21: 'with' is not valid here; expected learners, joint, via or the end of the line"},
    {"transfer n1 to n2", "1:13: 'to' is not valid here; did you mean '->'?"},
    {"clock n1 slow", "1:14: the statement is incomplete; expected a number"},
    {"clock n1 +5%", "1:10: '+5%' is not valid here; expected slow, fast, jump or wall"},
    {"clock n1 jump 5", "1:15: '5' is not valid here; expected a time such as 50ms, 300us or 2s"},
    {"run", "1:4: the statement is incomplete; expected until or a time such as 50ms, 300us or 2s"},
    {"run 2", "1:5: '2' is not valid here; expected until or a time such as 50ms, 300us or 2s"},
    {"run 2m", "1:5: '2m' is not valid here; expected until or a time such as 50ms, 300us or 2s"},
    {"run until leader n1 within",
     "1:27: the statement is incomplete; expected a time such as 50ms, 300us or 2s"},
    {"run until within 2s",
     "1:11: 'within' is not valid here; expected one of 'raftsim list statements'"},
    {"run until timeout n1 within 2s",
     "1:11: 'timeout' is not valid here; expected one of 'raftsim list statements'"},
    {"at", "1:3: the statement is incomplete; expected a time such as 50ms, 300us or 2s"},
    {"at 5", "1:4: '5' is not valid here; expected a time such as 50ms, 300us or 2s"},
    {"at 5ms expect leader n1",
     "1:8: 'expect' is not valid here; expected one of 'raftsim list statements'"},
    {"at 5ms cluster 3",
     "1:8: 'cluster' is not valid here; expected one of 'raftsim list statements'"},
    {"after soon heal", "1:7: 'soon' is not valid here; expected a time such as 50ms, 300us or 2s"},
    {"expect", "1:7: the statement is incomplete; expected one of 'raftsim list statements'"},
    {"expect leader n7", "1:15: there is no node n7; the cluster has n1 to n3"},
    {"expect leaders n1", "1:8: 'leaders' is not valid here; did you mean 'leader'?"},
    {"expect role n1 learner",
     "1:16: 'learner' is not valid here; expected follower, pre-candidate, candidate or leader"},
    {"expect role n1 leeder", "1:16: 'leeder' is not valid here; did you mean 'leader'?"},
    {"expect term n1",
     "1:15: the statement is incomplete; expected a relation such as == or >= or a number"},
    {"expect term n1 x",
     "1:16: 'x' is not valid here; expected a relation such as == or >= or a number"},
    {"expect commit n1 >= ",
     "1:21: the statement is incomplete; expected a node such as n1 or a number"},
    {"expect last n1 4", "1:16: '4' is not valid here; expected a relation such as == or >= or an "
                         "entry as term/index, such as 2/4"},
    {"expect last n1 1/2 1/3",
     "1:20: '1/3' is not valid here; expected within, for or the end of the line"},
    {"expect log n1 1/2..2/3", "1:20: a range of entries must have a single term"},
    {"expect log n1 1/3..1/2", "1:20: a range must end after its first entry"},
    {"expect log n1 1/2=", "1:19: the statement is incomplete; expected a command such as \"x=1\""},
    {"expect applied n1 x=1",
     "1:19: 'x' is not valid here; expected nothing, has or a command such as \"x=1\""},
    {"expect applied n1 \"x=1\"", "1:19: no line above proposes a command named \"x=1\""},
    {"expect acknowledged x=1",
     "1:21: 'x' is not valid here; expected all or a command such as \"x=1\""},
    {"expect acknowledged \"x=1\"", "1:21: no line above proposes a command named \"x=1\""},
    {"expect acknowledged \"x=1", "1:21: the text has no closing quotation mark"},
    {"expect acknowledged \"\"",
     "1:21: '\"\"' is not valid here; expected all or a command such as \"x=1\""},
    {"expect config n1 {n1} + ",
     "1:25: the statement is incomplete; expected a set of nodes such as {n3 n4}"},
    {"expect waiting n1 -> n2 append",
     "1:31: the statement is incomplete; expected a relation such as == or >= or a number"},
    {"expect read r1 pending", "1:13: no line above begins the read r1"},
    {"expect violation luck",
     "1:18: 'luck' is not valid here; expected a check of 'raftsim list checks'"},
    {"expect violation comit-quorum",
     "1:18: 'comit-quorum' is not valid here; did you mean 'commit-quorum'?"},
    {"expect unhappy",
     "1:8: 'unhappy' is not valid here; expected one of 'raftsim list statements'"},
    {"propose n1", "1:11: the statement is incomplete; expected a command such as \"x=1\""},
    {"propose n1 x=1", "1:12: 'x' is not valid here; expected a command such as \"x=1\""},
    {"propose n1 \"x=1\" session s1", "1:26: no line above opens the session s1"},
    {"propose n1 \"x=1\" serial", "1:24: the statement is incomplete; expected a number"},
    {"propose \"x=1\"", "1:9: '\"x=1\"' is not valid here; expected a node such as n2"},
    {"open n1", "1:8: the statement is incomplete; expected a session such as s1"},
    {"read n1 \"x\"", "1:9: '\"x\"' is not valid here; expected a read such as r1"},
    {"cluster", "1:8: the statement is incomplete; expected a number of nodes such as 5 or 3..7"},
    {"cluster 0", "1:9: '0' is not valid here; expected a number of nodes such as 5 or 3..7"},
    {"cluster 64", "1:9: the number is above 63"},
    {"cluster 5..3", "1:9: '5..3' is not valid here; expected a number of nodes such as 5 or 3..7"},
    {"cluster three",
     "1:9: 'three' is not valid here; expected a number of nodes such as 5 or 3..7"},
    {"spare n3", "1:1: spare nodes must have consecutive ids, starting at n4"},
    {"spare n5", "1:1: spare nodes must have consecutive ids, starting at n4"},
    {"spare n4 n6", "1:1: spare nodes must have consecutive ids, starting at n4"},
    {"title Two leaders", "1:7: 'Two' is not valid here; expected a text in quotes"},
    {"title \"Two leaders", "1:7: the text has no closing quotation mark"},
    {"seed", "1:5: the statement is incomplete; expected a number"},
    {"seed -1", "1:6: '-1' is not valid here; expected a number"},
    {"seed 1 2", "1:8: '2' is not valid here; expected the end of the line"},
    {"set", "1:4: the statement is incomplete; expected option, a node such as n1 or a setting of "
            "'raftsim list settings'"},
    {"set heartbeat", "1:14: the statement is incomplete; expected a value"},
    {"set heartbeat 50",
     "1:15: invalid value '50' for heartbeat; expected 100us..60s, in us (the default), ms or s"},
    {"set heartbeat 0ms",
     "1:15: invalid value '0ms' for heartbeat; expected 100us..60s, in us (the default), ms or s"},
    {"set hartbeat 50ms", "1:5: there is no setting 'hartbeat'; see 'raftsim list settings'"},
    {"set latency 5ms", "1:13: invalid value '5ms' for latency; expected 0us..60s, as two "
                        "ascending times such as 150ms..300ms"},
    {"set latency 5ms..1ms", "1:13: invalid value '5ms..1ms' for latency; expected 0us..60s, as "
                             "two ascending times such as 150ms..300ms"},
    {"set pre-vote yes", "1:14: invalid value 'yes' for pre-vote; expected on|off|n1,n3 (nodes up "
                         "to n8; n9 follows n1), or a mask up to 255"},
    {"set n1 latency 1ms..2ms",
     "1:8: there is no setting 'latency' of a node; see 'raftsim list settings'"},
    {"set n1 pre-vote", "1:5: there is no setting 'n1'; see 'raftsim list settings'"},
    {"set disk slow",
     "1:10: invalid value 'slow' for disk; expected records|sectors|files|auto|manual"},
    {"set disk", "1:9: the statement is incomplete; expected a value"},
    {"start n1", "1:9: the statement is incomplete; expected term"},
    {"start n1 term 1 log 1/2", "1:1: a log has no gaps: its next entry has index 1"},
    {"start n1 term 1 log 2/1", "1:1: an entry has a term above that of the node"},
    {"start n1 term 3 log 2/1 1/2", "1:1: the terms of a log must not decrease"},
    {"start n1 term 9 log 1/1..1/13", "1:1: a log holds at most 12 entries at the start"},
    {"mode fast", "1:6: 'fast' is not valid here; expected manual or timed"},
    {"faults", "1:7: the statement is incomplete; expected swarm or a fault such as loss, crash "
               "or partition"},
    {"faults luck 2%",
     "1:8: 'luck' is not valid here; expected swarm or a fault such as loss, crash or partition"},
    {"faults loss 2", "1:13: '2' is not valid here; expected a probability such as 2%"},
    {"faults loss 101%", "1:13: the number is above 100"},
    {"workload rate 100 clients 2", "1:15: '100' is not valid here; expected a rate such as 100/s"},
    {"workload rate 0/s clients 2", "1:15: '0/s' is not valid here; expected a rate such as 100/s"},
    {"workload rate 100/s clients 9", "1:1: there are at most 8 clients"},
    {"workload rate 100/s", "1:20: the statement is incomplete; expected clients"},
    {"@", "1:1: '@' is not valid here; expected one of 'raftsim list statements'"},
    {"\"", "1:1: '\"' is not valid here; expected one of 'raftsim list statements'"},
    {"{", "1:1: '{' is not valid here; expected one of 'raftsim list statements'"},
    {"heal\ncluster 3", "2:1: this statement must come before all actions"},
    {"heal\n\n# a\nseed 3", "4:1: this statement must come before all actions"},
    {"cluster 3\ncluster 5", "2:1: a line above describes the cluster"},
    {"start n1 term 1\ncluster 5", "2:1: 'cluster' comes before 'spare' and 'start'"},
    {"spare n4\ncluster 5", "2:1: 'cluster' comes before 'spare' and 'start'"},
    {"mode manual\nrun 2s", "2:1: this statement needs 'mode timed'"},
    {"mode manual\nrun until leader n1 within 2s", "2:1: this statement needs 'mode timed'"},
    {"mode manual\nexpect leader n1 within 2s", "2:1: this statement needs 'mode timed'"},
    {"hold n1 -> n2", "1:1: this statement needs 'mode manual'"},
    {"tick n1 until leader n1", "1:1: this statement needs 'mode manual'"},
    {"mode manual\ntick n4 until leader n1", "2:6: there is no node n4; the cluster has n1 to n3"},
    {"mode manual\ntick n1", "2:8: the statement is incomplete; expected until"},
    {"expect log n1 has \"x=1\"", "1:19: no line above proposes a command named \"x=1\""},
    {"mode manual\nfaults swarm", "2:1: this statement needs 'mode timed'"},
    {"mode manual\npause n1", "2:1: this statement needs 'mode timed'"},
    {"mode manual\nexpect not leader n1 within 1s", "2:1: this statement needs 'mode timed'"},
    {"steady", "1:1: 'steady' is not valid here; expected one of 'raftsim list statements'"},
    {"calm handover", "1:14: the statement is incomplete; expected a node such as n2"},
    {"calm steady core {n1}",
     "1:13: 'core' is not valid here; expected handover, within or the end of the line"},
    {"expect violation vote-once\nheal", "2:1: nothing follows 'expect violation'"},
    {"open n1 s1\nopen n2 s1", "2:9: the name s1 is taken by a line above"},
    {"read n1 r1\nread n1 r1", "2:9: the name r1 is taken by a line above"},
    {"propose n1 \"x=1\"\nexpect applied n1 \"x=1\" \"x=2\"",
     "2:19: no line above proposes a command named \"x=2\""},
    {"propose n1 \"x=1\"\nexpect lost \"x=2\"",
     "2:13: no line above proposes a command named \"x=2\""},
    {"read n1 r1\nexpect read r1 \"x=1\"", "2:16: no line above proposes a command named \"x=1\""},
    {"heal\nset lease 10ms", "2:1: this statement must come before all actions"},
    {"set lease 10ms", "1:1: conflicting settings: lease needs check-quorum on all nodes"},
    {"set check-quorum on\nset lease 400ms",
     "1:1: conflicting settings: lease plus a tenth must be below election-min"},
    {"heal \"x\"",
     "1:6: '\"x\"' is not valid here; expected a node such as n1 or the end of the line"},
    {"cluster 60\nspare n61 n62 n63 n64", "2:19: there is no node n64; the cluster has n1 to n63"},
    {"heal\001", "1:5: a control character; expected text"},
    {"heal \302\240",
     "1:6: the character U+00A0 is not valid here; statements are written in ASCII"},
    {"heal all\015",
     "1:6: 'all' is not valid here; expected a node such as n1 or the end of the line"},
    {"title \"\033[31m\"", "1:8: a control character; expected text"},
    {"# fine\n\011sync\011n1\011x",
     "2:10: 'x' is not valid here; expected hang, a number or the end of the line"},
    {"set nodes 5\ncluster 3", "2:1: a line above describes the cluster"},
    {"spare n4\nset spares 2", "2:12: spares can be set only once, and to at most 60"},
    {"cluster 9\nset spares 56", "2:12: spares can be set only once, and to at most 54"},
    {"set n1 pre-vote n2", "1:17: invalid value 'n2' for pre-vote; expected on|off"},
    {"set window 0", "1:12: invalid value '0' for window; expected 1..512"},
    {"set drift 5000000000", "1:11: invalid value '5000000000' for drift; expected 0%..10%, or a "
                             "plain number in per mille"},
    {"set election-timeout 300ms..150ms",
     "1:22: invalid value '300ms..150ms' for election-timeout; expected 1ms..60s, as two ascending "
     "times such as 150ms..300ms"},
    {"set election-timeout 150ms", "1:22: invalid value '150ms' for election-timeout; expected "
                                   "1ms..60s, as two ascending times such as 150ms..300ms"},
    {"set latency 1ms..99999s", "1:13: invalid value '1ms..99999s' for latency; expected 0us..60s, "
                                "as two ascending times such as 150ms..300ms"},
    {"seed 99999999999999999999", "1:6: the number is above 9223372036854775807"},
    {"crash n1 before",
     "1:16: the statement is incomplete; expected save, send, apply, answer or end"},
    {"covers", "1:7: the statement is incomplete; expected a name such as quorum-commits"},
    {"covers 5", "1:8: '5' is not valid here; expected a name such as quorum-commits"},
    {"node", "1:5: the statement is incomplete; expected a node such as n1 or a value"},
    {"partition all", "1:14: the statement is incomplete; expected a set of nodes such as {n3 n4}"},
    {"partition all followers n1", "1:25: 'n1' is not valid here; expected the end of the line"},
    {"expect converged now",
     "1:18: 'now' is not valid here; expected within, for or the end of the line"},
    {"expect alive", "1:13: the statement is incomplete; expected a node such as n2"},
    {"expect log n1 == ", "1:18: the statement is incomplete; expected a node such as n1"},
    {"expect log n1 = n2", "1:15: '=' is not valid here; did you mean '=='?"},
    {"expect vote n1", "1:15: the statement is incomplete; expected none or a node such as n1"},
    {"expect snapshot n1",
     "1:19: the statement is incomplete; expected a relation such as == or >= or a number"},
    {"expect no leaders", "1:11: 'leaders' is not valid here; did you mean 'leader'?"},
    {"wipe", "1:5: the statement is incomplete; expected a node such as n2"},
    {"pause n1 5ms",
     "1:10: '5ms' is not valid here; expected until, machine or the end of the line"},
    {"pause n1 until tomorrow",
     "1:16: 'tomorrow' is not valid here; expected a time such as 50ms, 300us or 2s"},
    {"calm within", "1:12: the statement is incomplete; expected a time such as 50ms, 300us or 2s"},
    {"snapshot n1 5", "1:13: '5' is not valid here; expected the end of the line"},
    {"drop to", "1:8: the statement is incomplete; expected a node such as n2"},
    {"drop n1 -> n2 nth 70000", "1:19: the number is above 65535"},
    {"expect refused", "1:15: the statement is incomplete; expected change, transfer, all or a "
                       "command such as \"x=1\""},
    {"expect refused changes", "1:16: 'changes' is not valid here; did you mean 'change'?"},
    {"let leader = n1", "1:5: the name leader is reserved"},
    {"let any = n1", "1:5: the name any is reserved"},
    {"let n2 = n1", "1:5: 'n2' is not valid here; expected a new name such as old"},
    {"let a = n1\nlet a = n2", "2:5: the name a is taken by a line above"},
    {"let a = {n1}\nelect a", "2:7: 'a' is not valid here; expected a node such as n2"},
    {"start follower term 1", "1:1: no node has a role before the run; write an id such as n1"},
    {"loss 101%", "1:6: the number is above 100"},
    {"latency 61s", "1:9: the time is above 60s"},
    {"latency 2s..1s", "1:9: the shorter time comes first"},
    {"mode manual\nloss 5%", "2:1: this statement needs 'mode timed'"},
    {"mode manual\nexpect alive n1 for 1s", "2:1: this statement needs 'mode timed'"},
    {"crash n1 kill keep 2", "1:1: all writes survive 'kill'; only a power loss takes 'keep'"},
    {"expect not violation vote-once", "1:1: this line says how the run ends, and takes no 'not'; "
                                       "without the line, any violation fails the scenario"},
    {"expect acknowledged all", "1:21: no line above proposes a command"},
    {"propose n1 all", "1:12: 'all' is not valid here; expected a command such as \"x=1\""},
    {"propose n1 \"a1\"..\"b2\"",
     "1:18: the ends of a range differ only in one rising number, as in \"x=1\"..\"x=9\""},
    {"propose n1 \"2\"..\"1\"",
     "1:17: the ends of a range differ only in one rising number, as in \"x=1\"..\"x=9\""},
    {"propose n1 \"1\"..\"1025\"", "1:17: a scenario has at most 1024 named commands"},
    {"propose n1 \"1\"..\"1024\"\npropose n1 \"1\" \"0\"",
     "2:1: a scenario has at most 1024 named commands"},
    {"expect config {n1 n2} {n1 n2}", "1:15: '{' is not valid here; expected a node such as n2"},
    {"set window 1 0", "1:14: '0' is not valid here; expected the end of the line"},
    {"promote n1 now", "1:12: 'now' is not valid here; expected via or the end of the line"},
};

Test(scenario_errors, are_told_exactly) {
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        struct scenario s;
        struct scenario_errors errors;
        char said[500];
        const char *text = wrong[i].text;
        cr_assert(!scenario_parse(text, strlen(text), &s, &errors), "%s", text);
        const struct scenario_error *e = &errors.items[0];
        snprintf(said, sizeof said, "%u:%u: %s", e->line, e->column, e->text);
        cr_expect_str_eq(said, wrong[i].error, "%s\n  says   %s\n  not    %s", text, said,
                         wrong[i].error);
        cr_expect_eq(errors.count, 1, "%s", text);
    }
}

Test(scenario_errors, are_told_at_once_up_to_twenty) {
    char text[2000] = "";
    struct scenario s;
    struct scenario_errors errors;
    for (uint32_t lines = 1; lines <= 30; lines++) {
        strcat(text, lines % 2 == 0 ? "wrong\n" : "timeout n9\n");
        cr_assert(!scenario_parse(text, strlen(text), &s, &errors));
        cr_expect_eq(errors.count, lines < SCENARIO_ERRORS_MAX ? lines : SCENARIO_ERRORS_MAX);
        for (uint32_t i = 0; i < errors.count; i++) cr_expect_eq(errors.items[i].line, i + 1);
    }
}

Test(scenario_errors, tell_limits) {
    enum { LONG = SCENARIO_LINE_MAX + 1 };
    static char line[LONG + 1], lines[SCENARIO_LINES_MAX + 1];
    struct scenario s;
    struct scenario_errors errors;
    memset(line, '#', LONG);
    cr_expect(scenario_parse(line, LONG - 1, &s, &errors));
    scenario_free(&s);
    cr_assert(!scenario_parse(line, LONG, &s, &errors));
    cr_expect_str_eq(errors.items[0].text, "the line is longer than 8000 bytes");
    cr_assert(!scenario_parse("heal\0all", 8, &s, &errors));
    cr_expect_eq(errors.items[0].column, 5);
    memset(lines, '\n', sizeof lines);
    cr_expect(scenario_parse(lines, SCENARIO_LINES_MAX, &s, &errors));
    scenario_free(&s);
    cr_assert(!scenario_parse(lines, SCENARIO_LINES_MAX + 1, &s, &errors));
    cr_expect_eq(errors.items[0].line, SCENARIO_LINES_MAX + 1);
}

/* ---- any text ---- */

static uint64_t random_state;
static size_t below(size_t bound) { return (size_t)(random_next(&random_state) % bound); }

/* All examples of the grammar that go together, in an order that a file may have: without those of
 * mode manual, and with `expect violation` as the last line instead of the other two endings. */
static size_t write_good(char *text, size_t size) {
    struct text t = text_begin(text, size);
    text_add(&t, "cluster 7\n");
    for (int form = 0; form < FORM_COUNT; form++) {
        bool is_elsewhere = form == FORM_NONE || form == FORM_CLUSTER || form == FORM_PROPOSE;
        bool is_other_end = form == FORM_DEATH || form == FORM_NO_VIOLATION;
        if (!is_elsewhere && !is_other_end && form != FORM_MANUAL && form != FORM_HOLD)
            text_add(&t, "%s\n", grammar_table[form].example);
        if (form == FORM_OPEN)
            text_add(&t, "%s\npropose n1 \"y=2\"\n", grammar_table[FORM_PROPOSE].example);
    }
    cr_assert(!t.is_cut);
    return t.length;
}

/* Leaves a span out, repeats it elsewhere, or writes any byte. */
static size_t mutate(char *text, size_t size) {
    size_t at = below(size), length = below(8) + 1, to = below(size);
    if (length > size - at) length = size - at;
    switch (below(4)) {
    case 0: memmove(text + at, text + at + length, size - at - length); return size - length;
    case 1: memmove(text + to, text + at, length < size - to ? length : size - to); return size;
    case 2: text[at] = (char)below(256); return size;
    default: text[at] = " \n#\"{}./-n09"[below(12)]; return size;
    }
}

static void check_errors(const struct scenario_errors *errors, size_t size) {
    cr_assert(errors->count >= 1 && errors->count <= SCENARIO_ERRORS_MAX);
    for (uint32_t i = 0; i < errors->count; i++) {
        const struct scenario_error *e = &errors->items[i];
        cr_assert(e->line >= 1 && e->line <= size + 1 && e->column >= 1 && e->column <= size + 1);
        cr_assert(strlen(e->text) > 10, "'%s' is no sentence", e->text);
        if (i > 0) cr_assert(e->line > errors->items[i - 1].line);
    }
}

static char *format(const struct scenario *s, size_t *size) {
    char *text = NULL;
    FILE *out = open_memstream(&text, size);
    scenario_print(s, out);
    fclose(out);
    return text;
}

/* A text that can be read can be printed, and the printed text is canonical. */
static void check_good(struct scenario *s) {
    struct scenario_errors errors;
    size_t size, size_again;
    char *text = format(s, &size);
    scenario_free(s);
    cr_assert(scenario_parse(text, size, s, &errors), "%u: %s\n%s", errors.items[0].line,
              errors.items[0].text, text);
    char *again = format(s, &size_again);
    scenario_free(s);
    cr_assert_str_eq(again, text);
    free(text);
    free(again);
}

Test(scenario_errors, node_counts_that_are_set_become_statements) {
    static const char text[] = "set nodes 5\nset spares 2\ntimeout n7\n";
    struct scenario s;
    struct scenario_errors errors;
    size_t size;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s", errors.items[0].text);
    char *printed = format(&s, &size);
    cr_expect_str_eq(printed, "cluster 5\nspare n6 n7\ntimeout n7\n");
    free(printed);
    scenario_free(&s);
}

/* Goal: any text is read or has errors with a place and a sentence. Method: a file with all
 * examples, with one to four mutations. */
Test(scenario_errors, any_text_has_them_or_is_read) {
    enum { ROUNDS = 5000, TEXT_MAX = 8000 };
    static char good[TEXT_MAX], text[TEXT_MAX];
    size_t good_size = write_good(good, sizeof good);
    uint32_t wrong_count = 0;
    random_state = 1;
    for (int i = 0; i < ROUNDS; i++) {
        struct scenario s;
        struct scenario_errors errors;
        size_t size = good_size;
        memcpy(text, good, size);
        for (size_t j = below(4); i > 0 && j < 4; j++) size = mutate(text, size);
        bool is_read = scenario_parse(text, size, &s, &errors);
        if (i == 0) cr_assert(is_read, "%u: %s", errors.items[0].line, errors.items[0].text);
        if (is_read) check_good(&s);
        else check_errors(&errors, size);
        wrong_count += !is_read;
    }
    cr_expect(wrong_count > ROUNDS / 4, "%u", wrong_count);
    cr_expect(wrong_count < ROUNDS, "%u", wrong_count);
}
