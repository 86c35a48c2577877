/* test_near.c - runs near a start: they are legal, stay close to it, and repeat from their scenarios. */
#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "run/scenario/scenario_print.h"
#include "search/fuzzing/input.h"
#include "search/fuzzing/near_play.h"
#include "search/fuzzing/near_search.h"

#define MANUAL                                                                                     \
    "mode manual\ntimeout n1\nrun until leader n1\nsettle\nlet old = leader\npropose old "         \
    "\"x=1\"\n"                                                                                    \
    "hold n1 -> n3\nsettle {n1 n2}\nread n1 r1\ncrash old\ntimeout n2\nsettle\nrestart old\n"
#define TIMED                                                                                      \
    "run until leader any within 2s\nlet old = leader\npropose old \"x=1\"\nafter 20ms isolate "   \
    "old\n"                                                                                        \
    "run 400ms\nheal\n"

static struct campaign campaign;
static struct simulator simulator;
static struct near_search search = {.campaign = &campaign, .is_named = true};
static struct near_edits edits;
static struct near_result result;
static char input[4096], changes[4096];

static void open_node(void) {
    const struct node_impl *impl = node_open("hosted:raft", &(struct node_problem){0});
    cr_assert(input_request_parse("3..5", impl, &campaign));
    cr_assert(simulator_new(&simulator, impl, CHECK_ALL));
}
static void close_node(void) { simulator_free(&simulator); }
TestSuite(near, .init = open_node, .fini = close_node);

static void set_input(const char *start, const char *edit_lines) {
    snprintf(input, sizeof input, "%s" NEAR_START_MARK "test.scn%s", start, edit_lines);
}

static const struct scenario *play_input(void) {
    static struct near_run run;
    static struct text t;
    struct near_origin *origin = near_search_open(&search, input, strlen(input), &edits);
    cr_assert_not_null(origin, "%s", input);
    t = text_begin(changes, sizeof changes);
    run.simulator = &simulator;
    run.start = &origin->start;
    run.edits = &edits;
    run.result = &result;
    run.points = origin->points;
    run.changes = &t;
    near_play(&run);
    origin->cost++;
    return &origin->start.scenario;
}

/* Returns the digest. */
static uint64_t expect_same_steps(const char *text) {
    static struct scenario_errors errors;
    static struct player player;
    static struct play_result replay;
    struct scenario s;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s\n%s", errors.items[0].text,
              text);
    const struct play_options options = {
        .seed = setup_seed(&s), .is_lenient = true, .checks_requests = true};
    scenario_play(&player, &simulator, &s, &options, &replay);
    cr_assert_eq(replay.outcome, PLAY_PASSED, "%s\n%s", replay.text, text);
    cr_assert_eq(replay.broken, 0, "%s", text);
    cr_assert_eq(replay.steps, result.play.steps, "%s", text);
    cr_assert_eq(replay.clock_us, result.play.clock_us, "%s", text);
    scenario_free(&s);
    return replay.digest;
}

/* A digest would distinguish `settle` from `deliver` for a packet whose target is down. */
Test(near, without_edits_it_is_the_run_of_the_start) {
    set_input(TIMED, "");
    play_input();
    expect_same_steps("set final-requests on\n" TIMED "liveness\n");
    set_input(MANUAL, "");
    cr_assert_null(scenario_find(play_input(), FORM_SETTLE));
    cr_assert_str_empty(changes);
    expect_same_steps("set final-requests on\n" MANUAL "liveness\n");
}

Test(near, edited_runs_are_legal_and_replay) {
    constexpr int RUNS = 600;
    const char *const starts[] = {
        MANUAL,
        TIMED,
        "set disk manual\n" MANUAL,
        "set links tcp\nworkload rate 100/s clients 1\n" TIMED "finally workload\n",
        "spare n4\nset links tcp\nset ids once\nset voters-min 3\n" MANUAL,
        "set observe role\n" MANUAL "reconfigure {n2 n3}\nsettle\n",
        "set check-quorum on\nset lease 100ms\n" TIMED};
    uint32_t changed = 0, close = 0;
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        set_input(starts[i], "");
        play_input();
    }
    for (uint64_t seed = 1; seed <= RUNS; seed++) {
        near_search_mutate(&search, input, strlen(input), sizeof input, seed);
        char *text = scenario_to_text(play_input());
        cr_assert_eq(expect_same_steps(text), result.play.digest, "%s", text);
        free(text);
        changed += changes[0] != 0;
        close += edits.count <= 4;
    }
    cr_assert_gt(changed, RUNS * 3 / 4);
    cr_assert_gt(close, RUNS * 3 / 4);
}

Test(near, a_delayed_packet_survives_the_losses_of_the_start) {
    set_input("cluster 2\nmode manual\ntimeout n1\ndrop all\n", "\n# fuzz edit 1 0 delay 1");
    cr_assert_null(scenario_find(play_input(), FORM_DROP));
    cr_assert_str_eq(changes, "at line 4: delayed 'deliver n1 -> n2 vote'\n"
                              "at the end: added 'deliver n1 -> n2 vote'\n");
}

static bool edit_fires_a_timer(const char *settings) {
    char start[200];
    snprintf(start, sizeof start, "%srun 1s\nrun 1s\n", settings);
    set_input(start, "\n# fuzz edit 1 0 timer 1");
    const struct scenario *s = play_input();
    return scenario_find(s, FORM_TIMEOUT) != nullptr || scenario_find(s, FORM_HEARTBEAT) != nullptr;
}

Test(near, no_timer_fires_early_under_a_lease) {
    cr_assert(edit_fires_a_timer("set check-quorum on\n"));
    cr_assert_not(edit_fires_a_timer("set check-quorum on\nset lease 100ms\n"));
}

Test(near, an_unfair_start_does_not_fit) {
    campaign_set_node(&campaign, node_open("raft", &(struct node_problem){0}));
    const struct {
        const char *text;
        bool is_named;
    } cases[] = {{"set check-quorum on\nset lease 100ms\n" MANUAL, true},
                 {"set check-quorum on\nset lease 100ms\n" TIMED "timeout n1\n", true},
                 {"set wipe-same-id on\n" MANUAL, true},
                 {"start n1 term 1 log 1/1\n" MANUAL, true},
                 {"set option unknown 1\n" MANUAL, true},
                 {MANUAL "outside n1 hung\n", false},
                 {"cluster 7\n" MANUAL, false},
                 {"node naive\n" MANUAL, false}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct near_start start;
        cr_assert(near_start_open(&start, cases[i].text, strlen(cases[i].text), &campaign,
                                  cases[i].is_named));
        cr_assert_not_null(start.missing, "%s", cases[i].text);
        near_start_close(&start);
    }
}
