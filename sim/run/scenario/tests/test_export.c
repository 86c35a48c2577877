/* test_export.c - any run becomes a scenario that leads to the same state. */
#include "run/scenario/export.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/node_set.h"
#include "cluster/engine/engine.h"
#include "node/catalog/node_hosted.h"
#include "node/catalog/nodes.h"
#include "run/plan/profile.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "run/scenario/scenario_print.h"
#include "same_state.h"

static struct simulator original, copy;

static void open_both(const struct node_impl *impl) {
    cr_assert(simulator_new(&original, impl, CHECK_ALL));
    cr_assert(simulator_new(&copy, impl, CHECK_ALL));
}

static void close_both(void) {
    simulator_free(&original);
    simulator_free(&copy);
}

static struct cluster_config draw(enum profile profile, uint64_t seed, struct choices *choices) {
    struct profile_request request = {.profile = profile,
                                      .nodes_min = 1,
                                      .nodes_max = 7,
                                      .steps = 300,
                                      .log_max = original.cluster->impl->log_max};
    struct cluster_config config;
    struct choice_probabilities probabilities;
    profile_draw(&request, seed, &config, &probabilities);
    choices_random(choices, seed, &probabilities, nullptr);
    return config;
}

/* A run is several times as fast without a recorder. */
static bool is_violated(enum profile profile, uint64_t seed) {
    struct choices choices;
    struct run_result result;
    struct cluster_config config = draw(profile, seed, &choices);
    run_execute(&original, &config, &choices, &result);
    return result.outcome == RUN_VIOLATED;
}

/* The run of the seed as a scenario. */
static void record_seed(enum profile profile, uint64_t seed, bool keeps_liveness,
                        struct scenario *out, struct run_result *result) {
    struct choices choices;
    struct recorder recorder;
    struct cluster_config config = draw(profile, seed, &choices);
    recorder_begin(&recorder, out, "A recorded run", original.cluster->impl->name, &config);
    recorder.keeps_liveness = keeps_liveness;
    original.cluster->observer = &recorder.observer;
    run_execute(&original, &config, &choices, result);
    original.cluster->observer = nullptr;
    bool is_failed = result->outcome == RUN_VIOLATED;
    recorder_end(&recorder, original.cluster, is_failed ? (int)result->violation.check : -1);
}

/* The scenario after it was printed and read. */
static void reread(struct scenario *s) {
    char *text = nullptr;
    size_t size = 0;
    struct scenario_errors errors;
    FILE *file = open_memstream(&text, &size);
    scenario_print(s, file);
    fclose(file);
    scenario_free(s);
    cr_assert(scenario_parse(text, size, s, &errors), "line %u, column %u: %s",
              errors.items[0].line, errors.items[0].column, errors.items[0].text);
    free(text);
}

static void play_copy(struct scenario *s, enum profile profile, uint64_t seed) {
    static struct player player;
    struct play_options options = {.seed = 1};
    struct play_result result;
    scenario_play(&player, &copy, s, &options, &result);
    cr_assert(result.outcome == PLAY_PASSED, "%s, profile %s, seed %llu, statement %zu: %s",
              copy.cluster->impl->name, profile_table[profile].name, (unsigned long long)seed,
              result.statement, result.text);
}

/* Goal: an exported run needs neither its seed nor its choices. Method: 200 seeds of every profile
 * are recorded, printed, read and played; every node ends in the same state. */
Test(export, runs_of_all_profiles_end_in_the_same_state) {
    open_both(node_find("raft"));
    for (int profile = 0; profile < PROFILE_MIXED; profile++)
        for (uint64_t seed = 1; seed <= 200; seed++) {
            struct scenario s;
            struct run_result result;
            record_seed((enum profile)profile, seed, false, &s, &result);
            reread(&s);
            play_copy(&s, (enum profile)profile, seed);
            for (node_id id = 1; id <= cluster_count(original.cluster); id++) {
                const char *what = same_state_difference(original.cluster, copy.cluster, id);
                cr_assert(what == nullptr, "profile %s, seed %llu: n%u differs in its %s",
                          profile_table[profile].name, (unsigned long long)seed, id, what);
            }
            scenario_free(&s);
        }
    close_both();
}

/* The core on host.h, which notes the wall clock of each node's first start. */
static const struct host_impl *core;
static int64_t first_wall_us[NODE_MAX + 1];

static void *start_and_note_wall(struct host *host, const struct host_config *config) {
    if (first_wall_us[config->id] == 0) first_wall_us[config->id] = (int64_t)host->wall_us;
    return core->start(host, config);
}

static void open_both_with_wall_notes(void) {
    static struct host_impl host;
    static struct node_impl impl;
    core = node_find("hosted:raft")->host;
    host = *core;
    host.start = start_and_note_wall;
    cr_assert_null(node_hosted_make(&host, &impl));
    impl.name = "noting";
    open_both(&impl);
}

/* Goal: a node that reads its wall clock when it starts gets the same time in the scenario. */
Test(export, nodes_start_with_the_same_wall_clocks, .fini = close_both) {
    open_both_with_wall_notes();
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct scenario s;
        struct choices choices;
        struct recorder recorder;
        int64_t recorded_us[NODE_MAX + 1];
        struct cluster_config config = draw(PROFILE_SWARM, seed, &choices);
        config.wall_jump_us = 2000000;
        memset(first_wall_us, 0, sizeof first_wall_us);
        recorder_begin(&recorder, &s, "A start", "noting", &config);
        original.cluster->observer = &recorder.observer;
        cluster_reset(original.cluster, &config, &choices);
        original.cluster->observer = nullptr;
        recorder_end(&recorder, original.cluster, -1);
        memcpy(recorded_us, first_wall_us, sizeof recorded_us);
        cr_assert(config.nodes == 1 || recorded_us[1] != recorded_us[2]);

        memset(first_wall_us, 0, sizeof first_wall_us);
        reread(&s);
        play_copy(&s, PROFILE_SWARM, seed);
        cr_expect_arr_eq(first_wall_us, recorded_us, sizeof recorded_us, "seed %d", (int)seed);
        FOR_EACH_NODE (id, cluster_ids(copy.cluster))
            cr_expect_eq(cluster_wall_offset_us(copy.cluster, id),
                         cluster_wall_offset_us(original.cluster, id));
        scenario_free(&s);
    }
}

/* Goal: a jump without a time, or after another action, comes after the start. */
Test(export, later_jumps_do_not_change_the_start, .fini = close_both) {
    static const char *const texts[] = {
        "cluster 2\nmode manual\nclock n1 wall forward 1s\n",
        "cluster 2\nmode manual\nat 1us clock n1 wall forward 1s\n",
        "cluster 2\nmode manual\nat 0us isolate n2\nat 0us clock n1 wall forward 1s\n"};
    open_both_with_wall_notes();
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        struct scenario s;
        struct scenario_errors errors;
        cr_assert(scenario_parse(texts[i], strlen(texts[i]), &s, &errors));
        memset(first_wall_us, 0, sizeof first_wall_us);
        play_copy(&s, PROFILE_SWARM, i);
        cr_expect(first_wall_us[1] != 0 && first_wall_us[1] == first_wall_us[2], "%s", texts[i]);
        scenario_free(&s);
    }
}

/* Goal: an exported failure fails in the same way. Method: the first violations of each mutant: the
 * scenario expects that check, and it fires. */
Test(slow, exported_violations_fire_again) {
    for (size_t i = 0; i < mutant_count; i++) {
        uint32_t found = 0;
        if (mutant_table[i].stepped_name == nullptr) continue;
        open_both(node_find(mutant_table[i].stepped_name));
        for (uint64_t seed = 1; seed <= 200 && found < 5; seed++) {
            struct scenario s;
            struct run_result result;
            if (!is_violated(PROFILE_SWARM, seed)) continue;
            found++;
            /* A transfer may fail only for one leader, so the election of that leader is kept. */
            bool is_transfer = goal_is_transferring(&original.cluster->goal);
            record_seed(PROFILE_SWARM, seed, is_transfer, &s, &result);
            cr_assert(result.outcome == RUN_VIOLATED);
            play_copy(&s, PROFILE_SWARM, seed);
            scenario_free(&s);
        }
        close_both();
    }
}
