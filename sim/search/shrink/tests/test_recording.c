/* test_recording.c - a recording keeps the failure of its run, and its conversion to mode timed keeps the faults. */
#include "search/shrink/record/recording.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/hash.h"
#include "base/os/shared_memory.h"
#include "node/catalog/node_hosted.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "search/shrink/timed/timed_scenario.h"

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

static uint64_t compared_us, node_hashes[NODE_MAX + 1];

static void add_event(struct observer *self, const struct cluster *c, const struct performed *p) {
    (void)self;
    for (const struct fact *f = p->facts; f < p->facts + p->fact_count; f++) {
        if (f->type != FACT_STEP || c->clock_us >= compared_us) continue;
        const struct node_view *v = cluster_view(c, f->node);
        uint64_t words[] = {c->clock_us, p->action->type, p->action->source,
                            v->term,     v->last,         v->commit};
        node_hashes[f->node] =
            hash_words(node_hashes[f->node], words, sizeof words / sizeof words[0]);
    }
}

static uint64_t hash_events(const struct scenario *s) {
    static struct player player;
    struct observer observer = {.observe = add_event};
    struct play_result result;
    memset(node_hashes, 0, sizeof node_hashes);
    simulator.cluster->observer = &observer;
    scenario_play(&player, &simulator, s, &(struct play_options){.seed = 1, .is_lenient = true},
                  &result);
    simulator.cluster->observer = nullptr;
    return hash_words(0, node_hashes, NODE_MAX + 1);
}

Test(recording, keeps_the_time_and_order_of_events_in_mode_timed, .fini = end) {
    constexpr int SEEDS = 65;
    cr_assert(simulator_new(&simulator, node_find("hosted:RD01"), 0));
    const struct profile_request request = {.profile = PROFILE_MIXED,
                                            .nodes_min = 1,
                                            .nodes_max = 5,
                                            .steps = 400,
                                            .has_node_seed = true,
                                            .log_max = simulator.cluster->impl->log_max};
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct cluster_config config;
        struct choice_probabilities probabilities;
        struct choices choices;
        profile_draw(&request, seed, &config, &probabilities);
        choices_random(&choices, seed, &probabilities, nullptr);
        recording_of_run(&simulator, &config, &choices, "A run", &recorded);
        const struct statement *end = scenario_find(&recorded.scenario, FORM_END_FAULTS);
        compared_us = end != nullptr ? end->clause_us : simulator.cluster->clock_us;
        const uint64_t manual = hash_events(&recorded.scenario);
        cr_assert(timed_scenario_convert(&simulator, &recorded.config, &recorded.scenario));
        cr_expect_eq(hash_events(&recorded.scenario), manual, "seed %d", (int)seed);
        scenario_free(&recorded.scenario);
    }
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
