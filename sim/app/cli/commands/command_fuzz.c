/* command_fuzz.c - raftsim fuzz: checks the build and the settings, and starts the fuzzers. */
#include "app/session/fuzz_session.h"
#include "commands.h"
#include "search/fuzzing/fuzzer.h"

/* The target skips a plan that conflicts with --set. That is an error only if all plans do. */
static bool check_settings(const struct campaign *c) {
    enum { SEEDS = 100 };
    const char *problem = NULL;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct cluster_config config;
        struct choices choices;
        campaign_draw(c, seed, NULL, &config, &choices);
        problem = config_problem(&config);
        if (problem == NULL) return true;
    }
    return output_fail("--set: %s", problem);
}

enum exit_code command_fuzz(const struct options *o) {
    if (!fuzzer_has_targets()) {
        output_remark("this build has no fuzz targets; install the package, or run './dev fuzz' in "
                      "a checkout");
        return EXIT_USAGE;
    }
    return check_settings(&o->common.campaign) ? fuzz_session_run(&o->common, o->file) : EXIT_USAGE;
}
