/* command_run.c - raftsim run: rejects options that conflict, and starts the campaign. */
#include "base/common/store.h"
#include "commands.h"
#include "search/judge/seed_campaign.h"
#include "search/triage/known_policy.h"
#include "search/triage/repetition.h"
#include "search/triage/repro_command.h"
#include "search/triage/trial_process.h"

static bool check_base(const struct options *o) {
    static const char one_run[] = "it needs no base; use the command that a finding prints",
                      own_seeds[] = "both builds must run the same seeds; use --seeds",
                      no_file[] = "the base takes the place of that file";
    const struct {
        bool is_given;
        const char *option, *reason;
    } others[] = {
        {o->common.has_trace, "--trace", one_run},
        {o->common.export != nullptr, "--export", one_run},
        {o->common.campaign.after.range_count > 0, "--after", one_run},
        {o->progress != nullptr, "--continue", own_seeds},
        {o->rechecks, "--recheck", own_seeds},
        {o->common.campaign.until_covered > 0, "--until-covered", own_seeds},
        {o->common.known != nullptr, "--known", no_file},
        {o->common.no_shrink, "--no-shrink", "shrunk scenarios decide which findings are new"},
        {o->upgrade != nullptr, "--upgrade", "each build runs in a cluster of its own"}};
    for (size_t i = 0; i < sizeof others / sizeof others[0] && o->base != nullptr; i++)
        if (others[i].is_given)
            return output_fail("%s cannot be used with --base, because %s", others[i].option,
                               others[i].reason);
    return true;
}

static bool check_run_options(const struct options *o) {
    bool has_after = o->common.campaign.after.range_count > 0;
    const char *single = o->common.has_trace           ? "--trace"
                         : o->common.export != nullptr ? "--export"
                         : has_after                   ? "--after"
                                                       : nullptr;
    if (single != nullptr && o->common.campaign.first != o->common.campaign.last)
        return output_fail("%s needs a single seed; use --seed", single);
    if (has_after && o->common.export != nullptr)
        return output_fail(
            "--export cannot be used with --after, because a scenario holds one run");
    if (o->progress != nullptr && o->common.campaign.shards > 1)
        return output_fail("--continue cannot be used with --shard, because shards stop at "
                           "different seeds; use --seeds instead");
    const char *fixed = single != nullptr               ? single
                        : o->progress != nullptr        ? "--continue"
                        : o->common.campaign.shards > 1 ? "--shard"
                        : o->common.updates_rates       ? "--update-rates"
                                                        : nullptr;
    if (o->rechecks && fixed != nullptr)
        return output_fail("--recheck cannot be used with %s, because it chooses the seeds", fixed);
    struct store_error error;
    return store_probe(o->common.out_dir, &error) || output_fail("--out: %s", error.text);
}

enum exit_code command_run(const struct options *o) {
    struct trial_memory *trial = trial_process_memory();
    if (trial != nullptr) {
        repetition_serve_trial(&o->common, trial);
        return EXIT_PASSED;
    }
    /* With 2>&1, the workers' nodes write to the same file. A record that fits the buffer is
     * written by one system call, so that their output cannot land inside it. */
    static char buffer[1 << 20];
    if (o->printing.format == OUTPUT_JSON) setvbuf(stdout, buffer, _IOFBF, sizeof buffer);
    struct common_options common = o->common;
    const struct campaign_options own = {
        .resume_path = o->progress, .rechecks = o->rechecks, .base = o->base};
    /* Only all shards together have the counts that justify a verdict. */
    common.campaign.request.bounds_warm_ups = o->base != nullptr;
    if (o->base != nullptr && common.campaign.shards > 1) common.campaign.keep_going = true;
    struct known_list known;
    struct verdict verdict = {0};
    if (!check_base(o) || !known_policy_load(&o->common, &known)) return EXIT_USAGE;
    known.options = repro_sampling(&o->common.campaign);
    common.campaign.known = &known;
    enum exit_code code =
        known_policy_replay(&o->common, &known, o->common.campaign.impl, &verdict);
    if (code == EXIT_PASSED)
        code = check_run_options(o) ? seed_campaign_run(common, &own, &verdict) : EXIT_USAGE;
    verdict_free(&verdict);
    known_free(&known);
    return code;
}
