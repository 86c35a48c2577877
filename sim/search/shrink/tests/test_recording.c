/* test_recording.c - a recording keeps the failure of its run, and its conversion to mode timed keeps the faults. */
#include "search/shrink/recording.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/hash.h"
#include "base/os/shared_memory.h"
#include "node/catalog/node_hosted.h"
#include "node/catalog/nodes.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "search/shrink/timed_scenario.h"

static struct simulator simulator;
static struct recording recorded;

static void end(void) { simulator_free(&simulator); }

static struct scenario parse(const char *text) {
    static struct scenario_errors errors;
    struct scenario s;
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s", errors.items[0].text);
    return s;
}

/* ---- failures ---- */

static const struct host_impl *core;
static int *panics_left; /* A recording may fork. */

static void *start_or_panic(struct host *host, const struct host_config *config) {
    if ((*panics_left)-- > 0) host->panic(host, "start", "no luck");
    return core->start(host, config);
}

Test(recording, says_if_it_loses_the_failure, .fini = end) {
    static struct host_impl host;
    static struct node_impl impl;
    struct scenario s = parse("cluster 1\nmode manual\nsettle\n");
    core = node_find("hosted:RD01")->host;
    host = *core;
    host.start = start_or_panic;
    panics_left = shared_memory_new(sizeof *panics_left);
    cr_assert_null(node_hosted_make(&host, &impl));
    impl.name = "flaky";
    cr_assert(simulator_new(&simulator, &impl, CHECK_ALL));
    for (int is_flaky = 0; is_flaky <= 1; is_flaky++) {
        *panics_left = is_flaky ? 1 : 1000;
        recording_of_scenario(&simulator, &s, 1, &recorded);
        cr_expect(recorded.failure.is_found);
        cr_expect_eq(recorded.loses_failure, is_flaky);
        scenario_free(&recorded.scenario);
    }
    scenario_free(&s);
}

/* ---- mode timed ---- */

enum { COMPARED_US = 1500 * 1000 };
static uint64_t event_sum;

static void add_event(struct observer *self, const struct cluster *c, const struct performed *p) {
    const struct action *a = p->action;
    (void)self;
    if (c->clock_us < COMPARED_US &&
        (a->type == ACTION_DELIVER || a->type == ACTION_SYNC || a->type == ACTION_TIMER))
        event_sum += hash_words(0, (uint64_t[]){c->clock_us, a->type, a->node, a->source}, 4);
}

static uint64_t hash_events(const struct scenario *s) {
    static struct player player;
    struct observer observer = {.observe = add_event};
    struct play_result result;
    event_sum = 0;
    simulator.cluster->observer = &observer;
    scenario_play(&player, &simulator, s, &(struct play_options){.seed = 1, .is_lenient = true},
                  &result);
    simulator.cluster->observer = NULL;
    return event_sum;
}

/* Two events of one node in the same microsecond may change their order, so a few seeds may differ. */
Test(recording, keeps_the_time_of_each_event_in_mode_timed, .fini = end) {
    enum { SEEDS = 40 };
    struct scenario s = parse("faults loss 10% delay 10% duplicate 10%\nat 600ms propose n1 "
                              "\"a\"\npropose n2 \"b\"\npropose n3 \"c\"\n"
                              "at 700ms crash n1\nat 900ms restart n1\nrun 1s\n");
    int equal = 0;
    cr_assert(simulator_new(&simulator, node_find("hosted:RD01"), CHECK_ALL));
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        recording_of_scenario(&simulator, &s, seed, &recorded);
        const uint64_t manual = hash_events(&recorded.scenario);
        cr_assert(timed_scenario_convert(&simulator, &recorded.config, &recorded.scenario));
        equal += hash_events(&recorded.scenario) == manual;
        scenario_free(&recorded.scenario);
    }
    cr_expect_geq(equal, SEEDS * 9 / 10, "%d seeds", equal);
    scenario_free(&s);
}

Test(recording, states_other_faults_in_mode_timed, .fini = end) {
    static const char *const faults[] = {"pause n2 until 2s", "duplicate next n1 -> n3",
                                         "delay n3 -> n1 until 4s", "snapshot n1",
                                         "disconnect n1 from n2"};
    cr_assert(simulator_new(&simulator, node_find("hosted:RD01"), CHECK_ALL));
    for (size_t i = 0; i < sizeof faults / sizeof faults[0]; i++) {
        char input[200];
        snprintf(input, sizeof input, "elect n1\nat 1s %s\nrun 4s\n", faults[i]);
        struct scenario s = parse(input), copy;
        cr_expect_not(timed_scenario_copy(&s, "raft", &copy));
        recording_of_scenario(&simulator, &s, 1, &recorded);
        cr_assert(timed_scenario_convert(&simulator, &recorded.config, &recorded.scenario));
        cr_assert(timed_scenario_copy(&recorded.scenario, "raft", &copy));
        char *text = scenario_to_text(&copy);
        cr_expect_not_null(strstr(text, faults[i]), "%s", faults[i]);
        free(text);
        scenario_free(&copy);
        scenario_free(&recorded.scenario);
        scenario_free(&s);
    }
}
