/* test_circumstances.c - the circumstances that the conditions of known findings test are those of the
 * run, survive its recording, and differ between ordinary seeds. */
#include "cluster/world/circumstances.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#include "node/catalog/nodes.h"
#include "run/scenario/export.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "search/campaign/campaign_parameters.h"

static const char *const node_names[] = {"raft", "hosted:raft"};
static struct simulator simulator;

static void open_simulator(const char *name) {
    cr_assert(simulator_new(&simulator, node_find(name), CHECK_ALL));
}

static const struct circumstances *play(const struct scenario *s) {
    static struct player player;
    struct play_result result;
    scenario_play(&player, &simulator, s, &(struct play_options){.seed = 1}, &result);
    cr_assert(result.outcome == PLAY_PASSED, "statement %zu: %s", result.statement, result.text);
    return &simulator.cluster->circumstances;
}

/* Returns the voter counts and the events after the statements, as in "3 crash:12". */
static const char *describe_after(const char *statements) {
    static char description[200];
    char text[400];
    struct scenario s;
    struct scenario_errors errors;
    snprintf(text, sizeof text, "cluster 3\nmode manual\nset spares 1\ntimeout n1\nsettle\n%s\n",
             statements);
    cr_assert(scenario_parse(text, strlen(text), &s, &errors), "%s", errors.items[0].text);
    const struct circumstances *run = play(&s);
    struct text t = text_begin(description, sizeof description);
    FOR_EACH_NODE (count, run->voter_counts) text_add(&t, "%u", count);
    for (int i = 0; i < MET_COUNT; i++) {
        if (run->met[i] != 0) text_add(&t, " %s:", met_names[i]);
        FOR_EACH_NODE (id, run->met[i]) text_add(&t, "%u", id);
    }
    scenario_free(&s);
    return description;
}

Test(circumstances, each_event_is_met_by_its_nodes_only) {
    static const char *const cases[][2] = {
        {"propose n1 \"x=1\"\nsettle", "3"},
        {"crash n2\nrestart n2", "3 crash:2"},
        {"crash n1", "3 crash:1"},
        {"isolate n3\npropose n1 \"x=1\"\nsettle\nsnapshot n1\nheal\nheartbeat n1\nsettle",
         "3 snapshot:13 install:3"},
        {"transfer n1 -> n2\nsettle", "3 transfer:12 step-down:1"},
        {"add n4\nsettle", "34 membership-change:1234"},
        {"remove n3\nsettle", "23 membership-change:1234 removal:3"},
        {"add learner n4\nsettle", "3 membership-change:1234 learner:4"},
        {"reconfigure {n1} joint\nsettle", "13 membership-change:1234 removal:23 joint:1234"},
        {"heartbeat n1\nduplicate n1 -> n2\nsettle", "3 duplicate:12"},
        {"heartbeat n1\nheartbeat n1\ndeliver n1 -> n3 nth 2\nsettle", "3 reorder:13"},
        {"disk n2 full", "3 disk-error:2"},
        {"crash n3\ncorrupt n3 vote", "3 crash:3 corruption:3"},
        {"clock n2 jump 1ms", "3 clock-fault:2"},
    };
    for (size_t n = 0; n < sizeof node_names / sizeof node_names[0]; n++) {
        open_simulator(node_names[n]);
        for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
            const char *actual = describe_after(cases[i][0]);
            cr_expect_str_eq(actual, cases[i][1], "%s, case %zu: %s", node_names[n], i, actual);
        }
        simulator_free(&simulator);
    }
}

static void draw(uint64_t seed, struct cluster_config *config, struct choices *choices) {
    struct campaign campaign = {.request = PROFILE_REQUEST_DEFAULT};
    campaign_set_node(&campaign, simulator.cluster->impl);
    campaign_draw(&campaign, seed, nullptr, config, choices);
}

/* Otherwise a new finding could become a known one merely by being saved as a scenario. */
Test(circumstances, a_recording_has_those_of_its_run) {
    for (size_t n = 0; n < sizeof node_names / sizeof node_names[0]; n++) {
        open_simulator(node_names[n]);
        for (uint64_t seed = 1; seed <= 48; seed++) {
            struct cluster_config config;
            struct choices choices;
            struct recorder recorder;
            struct scenario s;
            struct run_result result;
            draw(seed, &config, &choices);
            config.steps = 300;
            recorder_begin(&recorder, &s, "A run", node_names[n], &config);
            recorder.keeps_liveness = true;
            simulator.cluster->observer = &recorder.observer;
            run_execute(&simulator, &config, &choices, &result);
            simulator.cluster->observer = nullptr;
            recorder_end(&recorder, simulator.cluster, -1);
            const struct circumstances *copy = play(&s);
            cr_expect_eq(copy->voter_counts, result.circumstances.voter_counts);
            for (int i = 0; i < MET_COUNT; i++)
                cr_expect_eq(copy->met[i], result.circumstances.met[i], "%s, seed %d: %s",
                             node_names[n], (int)seed, met_names[i]);
            scenario_free(&s);
        }
        simulator_free(&simulator);
    }
}

/* A condition unmasks a new bug only in the runs that lack it. */
Test(circumstances, a_twentieth_of_the_default_seeds_lacks_each_event) {
    constexpr int SEEDS = 320;
    uint32_t runs[MET_COUNT] = {0};
    open_simulator("hosted:raft");
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct cluster_config config;
        struct choices choices;
        struct run_result result;
        draw(seed, &config, &choices);
        run_execute(&simulator, &config, &choices, &result);
        for (int i = 0; i < MET_COUNT; i++) runs[i] += result.circumstances.met[i] != 0;
    }
    for (int i = 0; i < MET_COUNT; i++) {
        cr_log_info("%s: %u %% of the runs", met_names[i], 100 * runs[i] / SEEDS);
        /* A build with a small log must compact it in nearly every run. */
        if (i != MET_SNAPSHOT || node_raft.log_max >= 256)
            cr_expect_leq(runs[i], SEEDS - SEEDS / 20, "%s: %u runs", met_names[i], runs[i]);
        cr_expect_eq(runs[i] > 0, i != MET_TASK_DELAY, "%s", met_names[i]); /* It has no tasks. */
    }
    simulator_free(&simulator);
}
