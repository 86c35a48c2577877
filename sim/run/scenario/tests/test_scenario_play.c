/* test_scenario_play.c - each condition holds where it should, and does not where it should not;
 * and a play ends as its file and its options say. */
#include <criterion/criterion.h>
#include <string.h>

#include "base/common/text.h"
#include "node/catalog/nodes.h"
#include "run/scenario/node_table.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"

/* ---- helpers ---- */

static struct simulator simulator;
static struct player player;

static struct play_result play(const char *text, const struct play_options *options) {
    struct scenario s;
    struct scenario_errors errors;
    struct play_result result;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%u:%u: %s\n%s",
              errors.items[0].line, errors.items[0].column, errors.items[0].text, text);
    struct node_problem problem;
    if (simulator.cluster == nullptr)
        cr_assert(simulator_new(&simulator, node_with_machine(&node_raft, "kv", "", &problem),
                                CHECK_ALL));
    scenario_play(&player, &simulator, &s, options, &result);
    scenario_free(&s);
    return result;
}

static const struct play_options plain = {.seed = 1};

/* ---- conditions ---- */

/* n1 leads term 1 with the log 1/1..1/4: its own entry, the opening of s1, x=1 and y=2. n4 waits
 * to be added. The others do not know yet that 1/4 is committed. */
static const char common[] = "cluster 3\nspare n4\nmode manual\n"
                             "timeout n1\nsettle\nopen n1 s1\nsettle\n"
                             "propose n1 \"x=1\" session s1\nsettle\n"
                             "propose n1 \"y=2\"\nsettle\n";

/* After the lines of `prelude`, `holds` does and `fails` does not. */
#define OPEN(n) "open n1 s" #n "\nsettle\n"
/* The last entry of n1 is 1/6, and that of n2 is 2/5. */
#define DEPOSED "isolate n1\npropose n1 \"z=3\" \"z=4\"\ntimeout n2\nsettle\n"

static const struct {
    enum form form;
    const char *prelude, *holds, *fails;
} conditions[] = {
    {FORM_LEADER_ANY, "", "leader any", "no leader"},
    {FORM_LEADER_NONE, "crash n1\n", "no leader", "leader any"},
    {FORM_LEADER, "", "leader n1", "leader n2"},
    {FORM_LEADER, "isolate n1\ntimeout n2\nsettle\n", "leader n2", "leader n1"},
    {FORM_LEADER_OTHER, "", "leader != n2", "leader != n1"},
    {FORM_LEADER_OTHER, "crash n1\n", "no leader", "leader != n1"},
    {FORM_TERM_LEAST, "", "term n3 > 0", "term n3 > 1"},
    {FORM_TERM_LEAST, "", "term n3 <= 1", "term n3 < 1"},
    {FORM_TERM_SAME, "", "term n4 < n1", "term n3 != n1"},
    {FORM_COMMIT_LEAST, "", "commit n1 != 3", "commit n1 == 3"},
    {FORM_SNAPSHOT_AT, "snapshot n1\n", "snapshot n1 > 0", "snapshot n2 > 0"},
    {FORM_APPLIED_HAS, "", "applied n1 has \"y=2\"", "applied n2 has \"y=2\""},
    {FORM_APPLIED_HAS, "", "applied {n1 n2} has \"x=1\"", "applied n4 has all"},
    {FORM_READ_SERVED, "read n1 r1\nsettle\nread n1 r2\n", "read r1 served", "read r2 served"},
    {FORM_READ_SERVED, "read n4 r1\n", "read r1 refused", "read r1 served"},
    {FORM_ROLE, "timeout n2\n", "role n2 candidate", "role n2 follower"},
    {FORM_ROLE, "", "role leader leader", "role n3 pre-candidate"},
    {FORM_TERM_LEAST, "", "term n3 >= 1", "term n3 >= 2"},
    {FORM_COMMITTED, "propose n1 \"z=3\"\ndeliver all\n", "committed \"y=2\"", "committed \"z=3\""},
    {FORM_TERM, "", "term n3 1", "term n4 1"},
    {FORM_TERM_SAME, "", "term n3 == n1", "term n4 == n1"},
    {FORM_TERM_SAME, "crash n2\n", "term n3 == leader", "term n3 > leader"},
    {FORM_VOTE_NONE, "", "vote n4 none", "vote n2 none"},
    {FORM_VOTE, "", "vote n2 n1", "vote n2 n3"},
    {FORM_COMMIT_LEAST, "", "commit n1 >= 4", "commit n1 >= 5"},
    {FORM_COMMIT_SAME, "", "commit n2 == n3", "commit n2 == leader"},
    {FORM_COMMIT_SAME, "", "commit followers < n1", "commit n2 > n3"},
    {FORM_LAST_SAME, "", "last n2 == n1", "last n4 >= n1"},
    {FORM_LAST_SAME, "propose n1 \"z=3\"\n", "last n1 > n2", "last n1 == n2"},
    {FORM_LAST_SAME, DEPOSED, "last n2 > n1", "last n2 < n1"},
    {FORM_LAST, "", "last n2 > 1/3", "last n2 > 1/4"},
    {FORM_LAST, "", "last n2 < 2/1", "last n2 != 1/4"},
    {FORM_SNAPSHOT_SAME, "snapshot n1\n", "snapshot n1 > n2", "snapshot n1 == n2"},
    {FORM_WRITES_SAME, "sync n1 hang\npropose n1 \"z=3\"\n", "writes n1 > n2", "writes n1 == n2"},
    {FORM_WAITING, "heartbeat n1\n", "waiting n1 -> n2 append >= 1", "waiting n1 -> n2 > 1"},
    {FORM_COMMIT, "", "commit n1 4", "commit n2 4"},
    {FORM_LAST, "", "last n2 1/4", "last n2 1/3"},
    {FORM_LOG_SAME, "", "log n1 == n2", "log n1 == n4"},
    {FORM_LOG_HAS, "propose n1 \"z=3\"\n", "log n1 has \"z=3\"", "log n2 has \"z=3\""},
    {FORM_LOG_HAS, "snapshot n1\n", "log n2 has \"x=1\"", "log n1 has \"x=1\""},
    {FORM_LOG_EMPTY, "", "log n4 empty", "log n1 empty"},
    {FORM_LOG, "", "log n1 1/1..1/3 1/4", "log n1 1/1..1/3"},
    {FORM_LOG, "", "log n1 1/1 1/2 1/3=\"x=1\" 1/4=\"y=2\"", "log n1 1/1..1/3 1/4=\"x=1\""},
    {FORM_SNAPSHOT_AT, "snapshot n1\n", "snapshot n1 4", "snapshot n2 4"},
    {FORM_WRITES, "sync n1 hang\npropose n1 \"z=3\"\n", "writes n1 1", "writes n1 0"},
    {FORM_APPLIED_NONE, "", "applied n4 nothing", "applied n1 nothing"},
    {FORM_APPLIED, "", "applied n1 \"x=1\" \"y=2\"", "applied n2 \"x=1\" \"y=2\""},
    {FORM_ACKNOWLEDGED, "propose n1 \"z=3\"\n", "acknowledged \"y=2\"", "acknowledged \"z=3\""},
    {FORM_REFUSED_CHANGE, "add n4 via n2\ntransfer n1 -> n3\n", "refused change",
     "refused transfer"},
    {FORM_REFUSED_TRANSFER, "transfer n2 -> n3\nadd n4\n", "refused transfer", "refused change"},
    {FORM_REFUSED, "propose n2 \"z=3\"\n", "refused \"z=3\"", "refused \"y=2\""},
    /* A node keeps eight sessions: the ninth one ends the one that was used least lately. The
     * snapshot makes room in a tiny log. */
    {FORM_EXPIRED,
     OPEN(2) OPEN(3) OPEN(4) OPEN(5) "snapshot n1\n" OPEN(6) OPEN(7) OPEN(8)
         OPEN(9) "propose n1 \"z=3\" session s1\nsettle\n",
     "expired \"z=3\"", "expired \"x=1\""},
    {FORM_LOST_DISK, "crash n3\nwipe n3\nrestart n3\nheartbeat n1\nsettle\n", "lost disk n3",
     "lost disk n2"},
    {FORM_LOST, "isolate n1\npropose n1 \"z=3\"\ntimeout n2\nsettle\nheal\nheartbeat n2\nsettle\n",
     "lost \"z=3\"", "lost \"y=2\""},
    {FORM_CONFIG_JOINT, "reconfigure {n2 n4} joint\n", "config n1 {n1 n2 n3} + {n2 n4}",
     "config n2 {n1 n2 n3} + {n2 n4}"},
    {FORM_CONFIG, "", "config n1 {n1 n2 n3}", "config n1 {n1 n2}"},
    {FORM_LEARNERS, "add learner n4\n", "learners n1 {n4}", "learners n2 {n4}"},
    {FORM_WAITING, "heartbeat n1\n", "waiting n1 -> n2 append 1", "waiting n1 -> n2 2"},
    {FORM_MATCH, "", "match n1 -> n2 4", "match n1 -> n2 3"},
    {FORM_MATCH, "", "match n1 -> n3 4", "match n1 -> n3 0"},
    {FORM_NEXT, "", "next leader -> n2 5", "next n1 -> n2 4"},
    {FORM_REPLY_READ, "read n1 r1 \"get a\"\nsettle\n", "reply r1 \"-\"", "reply r1 \"1\""},
    {FORM_REPLY, "propose n1 \"put a 1\"\nsettle\n", "reply \"put a 1\" \"ok\"",
     "reply \"put a 1\" \"no\""},
    {FORM_READ_PENDING, "read n1 r1\n", "read r1 pending", "read r1 refused"},
    {FORM_READ_REFUSED, "read n4 r1\n", "read r1 refused", "read r1 pending"},
    {FORM_READ_VALUE, "read n1 r1\nsettle\n", "read r1 \"y=2\"", "read r1 \"x=1\""},
    {FORM_READ_VALUE, "read n1 r1\n", "read r1 pending", "read r1 \"y=2\""},
    {FORM_READ_NOTHING, "read n1 r1\nsettle\n", "read r1 \"y=2\"", "read r1 nothing"},
    {FORM_ALIVE, "crash n2\n", "alive n1", "alive n2"},
    {FORM_DOWN, "crash n2\n", "down n2", "down n1"},
    {FORM_CONVERGED, "heartbeat n1\nsettle\n", "converged", "violation vote-once"},
    {FORM_CONVERGED, "propose n1 \"z=3\"\n", "leader n1", "converged"},
};

static void check_condition(const char *prelude, const char *word, const char *condition,
                            enum play_outcome expected) {
    char text[1000];
    struct text t = text_begin(text, sizeof text);
    text_add(&t, "%s%s%s %s\n", common, prelude, word, condition);
    struct play_result r = play(text, &plain);
    cr_expect_eq(r.outcome, expected, "%s%s %s: outcome %d, not %d: %s", prelude, word, condition,
                 r.outcome, expected, r.text);
    if (expected == PLAY_UNMET) cr_expect(strlen(r.text) > 4, "%s: nothing is said", condition);
}

Test(scenario_play, conditions_hold_or_not) {
    bool is_there[FORM_COUNT] = {false};
    for (size_t i = 0; i < sizeof conditions / sizeof conditions[0]; i++) {
        const char *prelude = conditions[i].prelude;
        check_condition(prelude, "expect", conditions[i].holds, PLAY_PASSED);
        check_condition(prelude, "expect", conditions[i].fails, PLAY_UNMET);
        if (strncmp(conditions[i].fails, "violation", 9) == 0) continue;
        check_condition(prelude, "expect not", conditions[i].holds, PLAY_UNMET);
        check_condition(prelude, "expect not", conditions[i].fails, PLAY_PASSED);
        is_there[conditions[i].form] = true;
    }
    is_there[FORM_VIOLATION] = true;    /* It ends the play: see below. */
    is_there[FORM_NO_VIOLATION] = true; /* Likewise. */
    is_there[FORM_DEATH] = true;        /* It ends the process: see test_batch.c. */
    is_there[FORM_NO_GROWTH] = true; /* It needs a node that leaks: see tests/conformance/growth. */
    /* These need a store: see tests/checks/key_value. */
    is_there[FORM_KV_RESULT] = is_there[FORM_KV_RETURNED] = is_there[FORM_KV_WATCHED] = true;
    for (int form = 0; form < FORM_COUNT; form++)
        if (grammar_table[form].kind == KIND_CONDITION)
            cr_expect(is_there[form], "no test has '%s'", grammar_table[form].pattern);
}

/* ---- how a play ends ---- */

#define DIVERGED "start n1 term 1 log 1/1=\"x=1\"\nstart n2 term 1 log 1/1\nstop n3\nrun 2s\n"
#define REJOINS "mode manual\ntimeout n1\nsettle\nremove n3\nsettle\nreconfigure {n1 n2 n3}\n"

static const struct {
    const char *text;
    struct play_options options;
    enum play_outcome outcome;
    const char *says; /* The beginning of the explanation. */
} endings[] = {
    /* Two disks that no run of Raft leaves behind. */
    {"start n1 term 1 log 1/1=\"x=1\"\nstart n2 term 1 log 1/1\nexpect violation log-matching\n",
     {.seed = 1},
     PLAY_PASSED,
     ""},
    {"start n1 term 1 log 1/1=\"x=1\"\nstart n2 term 1 log 1/1\nrun 1s\n",
     {.seed = 1},
     PLAY_VIOLATED,
     ""},
    {"start n1 term 1 log 1/1=\"x=1\"\nstart n2 term 1 log 1/1\nexpect violation vote-once\n",
     {.seed = 1},
     PLAY_VIOLATED,
     ""},
    {"start n1 term 1 log 1/1=\"x=1\"\nstart n2 term 1 log 1/1\nexpect violation log-matching\n",
     {.seed = 1, .is_lenient = true},
     PLAY_VIOLATED,
     ""},
    {"cluster 1\nmode manual\nstart n1 term 1 log 1/1={n1} 1/2=\"x=1\"\ntimeout n1\nsettle\n"
     "expect applied n1 \"x=1\"\nexpect log n1 1/1={n1} 1/2=\"x=1\" 2/3\n",
     {.seed = 1},
     PLAY_PASSED,
     ""},
    /* log-matching fires at the start. Only later do the nodes apply different commands. */
    {DIVERGED "expect violation state-machine-safety\n", {.seed = 1}, PLAY_PASSED, ""},
    {DIVERGED "expect violation vote-once\n", {.seed = 1}, PLAY_VIOLATED, ""},
    {"run 1s\nexpect violation log-matching\n", {.seed = 1}, PLAY_UNMET, "every check held"},
    {"run 1s\nexpect violation log-matching\n", {.seed = 1, .is_lenient = true}, PLAY_PASSED, ""},
    {"run 1s\nexpect death\n", {.seed = 1}, PLAY_UNMET, "no node has died"},
    {DIVERGED "expect no violation\n", {.seed = 1}, PLAY_VIOLATED, ""},
    {"mode manual\ndeliver n1 -> n2\nexpect no violation\n", {.seed = 1}, PLAY_PASSED, ""},
    {"mode manual\nexpect leader n1\nexpect no violation\n", {.seed = 1}, PLAY_UNMET, ""},
    {"mode manual\ndeliver n1 -> n2\n", {.seed = 1}, PLAY_IMPOSSIBLE, "no such packet"},
    {"mode manual\ndeliver n1 -> n2\n", {.seed = 1, .is_lenient = true}, PLAY_PASSED, ""},
    {"set ids once\n" REJOINS,
     {.seed = 1, .enforced = ~0u},
     PLAY_IMPOSSIBLE,
     "the node or a setting"},
    {"set ids once\n" REJOINS, {.seed = 1}, PLAY_PASSED, ""},
    {REJOINS, {.seed = 1, .enforced = ~0u}, PLAY_PASSED, ""},
    {"mode manual\ncrash n1\ntimeout n1\n", {.seed = 1}, PLAY_IMPOSSIBLE, "the node is down"},
    {"mode manual\nrestart n1\n", {.seed = 1}, PLAY_IMPOSSIBLE, "the node is not down"},
    {"mode manual\npropose leader \"x\"\n", {.seed = 1}, PLAY_IMPOSSIBLE, "there is no leader"},
    {"mode manual\ntimeout n1\nsettle {n2}\nexpect waiting n1 -> n3 vote 1\n"
     "expect waiting n2 -> n1 1\nsettle {n1}\nexpect leader n1\nexpect vote n3 none\n",
     {.seed = 1},
     PLAY_PASSED,
     ""},
    {"mode manual\ntimeout n1\nsettle\nopen n1 s1\nsettle\n"
     "propose n1 \"x=1\" session s1 serial 3\npropose n1 \"x=1\" session s1 serial 3\n"
     "propose n1 \"y=2\" session s1\npropose n1 \"z=3\" session s1 serial 4\n",
     {.seed = 1},
     PLAY_IMPOSSIBLE,
     "the session has had a command with this serial number"},
    {"mode manual\ntimeout n1\npropose n1 \"x=1\" serial 3\n", {.seed = 1}, PLAY_PASSED, ""},
    {"mode manual\ntimeout n1\nrun until vote n2 n1\nexpect vote n3 none\n"
     "expect waiting n2 -> n1 1\nrun until leader n1\n",
     {.seed = 1},
     PLAY_PASSED,
     ""},
    {"mode manual\nrun until leader n1\n", {.seed = 1}, PLAY_UNMET, "no live node leads"},
    /* n1 needs a second election, and then a heartbeat. Each wait ends at once when it may. */
    {"mode manual\ntimeout n2\ntimeout n3\ndrop all\ntick n1 until leader n1\nexpect term n1 2\n"
     "expect log n2 empty\ntick n1 until commit n3 1\ntick n2 until leader n1\nexpect term n2 2\n",
     {.seed = 1},
     PLAY_PASSED,
     ""},
    {"mode manual\nisolate n1\ntimeout n1\ntick n1 until term n1 1\ntick n1 until term n1 202\n",
     {.seed = 1},
     PLAY_UNMET,
     "n1 is in term 201"},
    {"mode manual\ncrash n1\ntick n1 until leader any\n",
     {.seed = 1},
     PLAY_UNMET,
     "no live node leads"},
    /* The first copy is late, and the second one is not. */
    {"mode manual\ntimeout n1\nhold n1 -> n2\nduplicate n1 -> n2 all\nsettle\n"
     "expect vote n2 n1\nexpect waiting n1 -> n2 1\ndeliver n1 -> n2 all\n"
     "expect waiting n1 -> n2 0\n",
     {.seed = 1},
     PLAY_PASSED,
     ""},
    {"mode manual\nhold n1 -> n2\n", {.seed = 1}, PLAY_IMPOSSIBLE, "no such packet"},
    {"run 2s\nat 1s heal\n", {.seed = 1}, PLAY_IMPOSSIBLE, "that time has already passed"},
    {"run 10s\n", {.seed = 1, .events_max = 9}, PLAY_UNDECIDED, "the run takes too many events"},
    {"run until leader any within 2s\n", {.seed = 1}, PLAY_PASSED, ""},
    {"run until leader any within 1ms\n", {.seed = 1}, PLAY_UNMET, "no live node leads"},
    {"expect leader any within 2s\n", {.seed = 1}, PLAY_PASSED, ""},
    {"expect leader any within 1ms\n", {.seed = 1}, PLAY_UNMET, "no live node leads"},
    {"calm within 20s\n", {.seed = 1}, PLAY_PASSED, ""},
    {"calm within 1ms\n", {.seed = 1}, PLAY_UNMET, "it took "},
};

Test(scenario_play, ends_as_file_and_options_say) {
    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        struct play_result r = play(endings[i].text, &endings[i].options);
        const char *says = endings[i].says;
        cr_expect_eq(r.outcome, endings[i].outcome, "%s: outcome %d, not %d: %s", endings[i].text,
                     r.outcome, endings[i].outcome, r.text);
        cr_expect(strncmp(r.text, says, strlen(says)) == 0, "%s: says '%s', not '%s'",
                  endings[i].text, r.text, says);
    }
}

Test(scenario_play, nodes_are_shown_in_a_table) {
    char table[1000];
    struct text t = text_begin(table, sizeof table);
    play("cluster 4\nmode manual\nstart n3 term 9 vote n2 log 2/1 3/2 4/3 5/4 6/5..6/7 7/8 8/9\n"
         "timeout n1\ndeliver n1 -> n2 vote\ndeliver n1 -> n4 vote\ndeliver n2 -> n1\n"
         "deliver n4 -> n1\ncrash n2\ncut n1 -> n4\ncut n1 -- n3\n",
         &plain);
    node_table(simulator.cluster, &t);
    cr_expect_str_eq(
        table,
        "node  role           term  vote    leader  commit  applied  log\n"
        "n1    leader            1  n1      n1         0        0  1/1  (cut: n3 -> n4)\n"
        "n2    down              1  n1      -          -        -  -\n"
        "n3    follower          9  n2      -          0        0  ... 3/2 4/3 5/4 "
        "6/5..6/7 7/8 8/9  (cut: n1)\n"
        "n4    follower          1  n1      -          0        0  -  (cut: <- n1)\n",
        "%s", table);
}

/* Goal: a leader whose disk hangs while nothing is written leads on: that is no stall. */
Test(scenario_play, hung_disk_with_nothing_to_write) {
    struct play_result result = play("cluster 3\nmode manual\nset check-quorum on\n"
                                     "timeout n1\nsettle\noutside n1 hung\ncalm\n",
                                     &plain);
    cr_assert_eq(result.outcome, PLAY_PASSED, "%s", result.text);
}

/* Goal: a packet that goes by its origin is found, though an older one is never sent. Method: the
 * packet of the second proposal arrives; then the first proposal is left out. */
Test(scenario_play, packet_goes_by_its_origin) {
    enum { FIRST = 4, DELIVERY = 6, COUNT };
    static const char text[] = "cluster 2\nmode manual\ntimeout n1\nsettle\npropose n1 \"x=1\"\n"
                               "propose n1 \"x=2\"\ndeliver n1 -> n2 append nth 2\n";
    struct played before[COUNT] = {0}, after[COUNT] = {0};
    struct play_options options = {.seed = 1, .played = before};
    struct scenario s;
    struct scenario_errors errors;
    struct play_result result;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors));
    cr_assert(simulator_new(&simulator, &node_raft, CHECK_ALL));
    scenario_play(&player, &simulator, &s, &options, &result);
    cr_assert_eq(before[DELIVERY].nth, 2);
    s.statements[DELIVERY].origin = before[DELIVERY].origin;
    memmove(&s.statements[FIRST], &s.statements[FIRST + 1],
            (DELIVERY - FIRST) * sizeof s.statements[0]);
    s.statement_count--;
    options.played = after;
    scenario_play(&player, &simulator, &s, &options, &result);
    cr_expect_eq(result.outcome, PLAY_PASSED, "%s", result.text);
    cr_expect_eq(after[DELIVERY - 1].nth, 1);
    scenario_free(&s);
}

/* The seed decides what the file leaves open, and nothing else does. */
Test(scenario_play, repeats_for_a_seed) {
    static const char text[] =
        "cluster 3..7\nfaults swarm\nworkload rate 100/s clients 2\nrun 1s\n";
    uint64_t digests[9];
    for (uint64_t seed = 1; seed < 9; seed++) {
        struct play_options options = {.seed = seed};
        digests[seed] = play(text, &options).digest;
        cr_expect_eq(play(text, &options).digest, digests[seed]);
        if (seed > 1) cr_expect_neq(digests[seed], digests[seed - 1]);
    }
}
