/* fuzz_actions.c - libFuzzer over the edits of scenarios. sim/search/fuzzing/near_input.h describes an input,
 * and target.h the options. `raftsim fuzz FILE` runs an input, and reports its failure. */
#include "behaviour.h"
#include "fuzz.h"
#include "search/fuzzing/near_play.h"
#include "search/fuzzing/near_search.h"
#include "search/fuzzing/rare_features.h"
#include "target.h"

static struct near_search search;
static struct features features;

int LLVMFuzzerInitialize(int *argc, char ***argv) {
    target_initialize(*argc, *argv);
    features_begin(&features, target.simulator.cluster, (struct counters){0});
    search.campaign = &target.campaign;
    search.is_named = target.has_named_starts;
    return 0;
}

size_t LLVMFuzzerCustomMutator(uint8_t *data, size_t size, size_t size_max, unsigned seed) {
    return near_search_mutate(&search, (char *)data, size, size_max, seed);
}

/* Edits of the bundled scenarios try orders that timed runs lack, but reach fewer settings and faults. So they
 * get a small share of the time of the other fuzzers, which grows only while they reach new features. */
static void keep_to_share(bool has_new_feature) {
    static const double share_min = 1.0 / 32, share_max = 1.0 / 4;
    static double share;
    static bool has_progress;
    has_progress |= has_new_feature;
    const double wanted = share * (has_progress ? 1.25 : 0.5);
    const double next = wanted < share_min ? share_min : wanted > share_max ? share_max : wanted;
    if (!target_keep_to_share(next)) return;
    share = next;
    has_progress = false;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    constexpr int RESET_STEPS = 100; /* A start whose runs end at once must not get most of them. */
    static struct near_edits edits;
    static struct near_result result;
    static struct ignored ignored;
    static struct near_run run;
    target_begin_input(data, size);
    struct near_origin *origin = near_search_open(&search, (const char *)data, size, &edits);
    if (origin == nullptr) return REJECTED;
    ignored = target.ignored;
    run.simulator = &target.simulator;
    run.start = &origin->start;
    run.edits = &edits;
    run.result = &result;
    run.ignored = &ignored;
    run.observe = behaviour_note;
    run.points = edits.count == 0 || origin->cost == 0 ? origin->points : nullptr;
    const struct play_result *play = &result.play;
    do near_play(&run);
    while (target_ignores(&play->violation, &ignored));
    origin->cost += RESET_STEPS + play->steps;
    const int answer = target_end_run(&play->violation, play->outcome != PLAY_PASSED, play->steps);
    if (target.other_fuzzers > 0) keep_to_share(features_end_run(&features).has_new);
    simulator_stop(&target.simulator);
    return answer;
}
