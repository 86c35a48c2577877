/* fuzz_actions.c - libFuzzer over lists of actions (action_list.h), which are mutated by whole actions.
 * target.h describes the options.
 *
 * An input is a scenario in manual mode. If it is named FILE.scn, `raftsim shrink` reads it, and so
 * does `raftsim replay --expect pass`. Actions that the state does not allow are skipped. */
#include <string.h>

#include "action_list.h"
#include "base/os/clock.h"
#include "behaviour.h"
#include "fuzz.h"
#include "run/scenario/check_list.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_play.h"
#include "search/fuzzing/rare_features.h"
#include "target.h"

static struct player player;
static struct features features;

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    target_initialize(*argc, *argv);
    features_begin(&features, target.simulator.cluster, (struct counters){0});
    return 0;
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed) {
    return action_list_mutate(data, size, size_max, &target.campaign, seed);
}

size_t LLVMFuzzerCustomCrossOver(const uint8_t *data1, size_t size1, const uint8_t *data2,
                                 size_t size2, uint8_t *out, size_t size_max, unsigned seed) {
    return action_list_splice(data1, size1, data2, size2, out, size_max, seed);
}

/* Raft promises nothing if a disk loses durable data, if a log is not one that Raft can write, or if
 * clocks drift apart while leases are on. */
static bool is_fair(const struct scenario *s) {
    static const enum form unfair[] = {FORM_WIPE,        FORM_START,      FORM_CLOCK_SLOW,
                                       FORM_CLOCK_FAST,  FORM_CLOCK_JUMP, FORM_FAULTS,
                                       FORM_FAULTS_SWARM};
    for (size_t i = 0; i < sizeof unfair / sizeof unfair[0]; i++)
        if (scenario_find(s, unfair[i]) != NULL) return false;
    return scenario_find(s, FORM_MANUAL) != NULL;
}

static bool is_requested(const struct scenario *s) {
    const struct profile_request *request = &target.campaign.request;
    uint32_t nodes = setup_read(s, setup_seed(s)).settings.config.nodes;
    return strcmp(setup_node(s), target.campaign.impl->name) == 0 && nodes >= request->nodes_min &&
           nodes <= request->nodes_max;
}

static void play(const struct scenario *s, struct play_result *out) {
    enum { EVENTS_MAX = 1000 * 1000 };
    struct play_options options = {
        .seed = setup_seed(s), .is_lenient = true, .events_max = EVENTS_MAX};
    scenario_play_begin(&player, &target.simulator, s, &options, out);
    for (size_t i = 1; i <= s->statement_count && !player.has_ended; i++) {
        scenario_play_to(&player, i);
        behaviour_note(target.simulator.cluster);
    }
}

/* Lists of actions try orders that timed runs lack, but find fewer bugs in the same time. So they get a
 * small share of the time of the other fuzzers, which grows only while they reach new features. */
static void keep_to_share(bool has_new_feature) {
    static const double slice_seconds = 0.05, share_min = 1.0 / 32, share_max = 1.0 / 4;
    static double share, slice_start;
    static bool has_progress;
    if (slice_start == 0) slice_start = clock_seconds();
    has_progress |= has_new_feature;
    const double seconds = clock_seconds() - slice_start;
    if (target.other_fuzzers == 0 || seconds < slice_seconds) return;
    share *= has_progress ? 1.25 : 0.5;
    share = share < share_min ? share_min : share > share_max ? share_max : share;
    target_sleep(seconds / (share * target.other_fuzzers) - seconds);
    slice_start = clock_seconds();
    has_progress = false;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    static struct scenario_errors errors;
    static struct play_result result;
    struct scenario s;
    target_begin_input(data, size);
    if (!scenario_parse((const char *)data, size, &s, &errors)) return REJECTED;
    bool is_played = is_fair(&s) && is_requested(&s);
    struct ignored ignored = {0};
    if (is_played) play(&s, &result);
    while (is_played && target_ignores(&result.violation, &ignored) &&
           check_list_ignore(&s, &result.violation))
        play(&s, &result);
    scenario_free(&s);
    if (!is_played) return REJECTED;
    const int answer =
        target_end_run(&result.violation, result.outcome != PLAY_PASSED, result.steps);
    keep_to_share(features_end_run(&features).has_new);
    return answer;
}
