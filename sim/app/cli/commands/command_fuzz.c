/* command_fuzz.c - raftsim fuzz: checks the arguments, the build and the settings, and starts the fuzzers. */
#include <stdlib.h>

#include "app/output/project_note.h"
#include "commands.h"
#include "search/fuzzing/fuzzer.h"
#include "search/judge/asked_settings.h"
#include "search/judge/fuzz_campaign.h"

/* The target skips a plan that conflicts with --set. That is an error only if all plans do. */
static bool check_settings(const struct campaign *c) {
    constexpr int SEEDS = 100;
    const char *problem = nullptr;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct cluster_config config;
        struct choices choices;
        campaign_draw(c, seed, nullptr, &config, &choices);
        problem = config_problem(&config);
        if (problem == nullptr) return true;
    }
    return output_fail("--set: %s", problem);
}

/* Returns false after printing why. `paths` has room for all arguments. */
static bool sort_arguments(const struct options *o, char **paths, size_t *count,
                           const char **corpus) {
    for (size_t i = 0; i < o->file_count; i++) {
        if (fuzz_starts_are_meant(o->files[i])) paths[(*count)++] = o->files[i];
        else if (*corpus == nullptr) *corpus = o->files[i];
        else
            return output_fail(
                "unexpected argument '%s': it is no scenario, and '%s' is already the corpus",
                o->files[i], *corpus);
    }
    return true;
}

static bool check_targets(void) {
    return fuzzer_has_targets() ||
           output_fail("this installation has no fuzzer: " FUZZER_INSTALL_ADVICE);
}

enum exit_code command_fuzz(const struct options *o) {
    struct common_options common = o->common;
    struct fuzz_starts starts = {0};
    const char *corpus = nullptr;
    char **paths = (char **)exit_if_null(calloc(o->file_count + 1, sizeof *paths));
    size_t count = 0;
    common.has_node |= o->upgrade != nullptr;
    const bool is_ready = sort_arguments(o, paths, &count, &corpus) &&
                          (count == 0 || fuzz_starts_read(&common, paths, count, &starts)) &&
                          asked_settings_check(&common.campaign) && check_targets() &&
                          (count > 0 || check_settings(&common.campaign));
    if (is_ready && !o->common.has_node && strcmp(common.campaign.impl->name, "raft") == 0)
        project_note_print(nullptr);
    const enum exit_code code = is_ready ? fuzz_campaign_run(&common, corpus, &starts) : EXIT_USAGE;
    fuzz_starts_free(&starts);
    free((void *)paths);
    return code;
}
