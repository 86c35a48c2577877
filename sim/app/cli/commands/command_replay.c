/* command_replay.c - raftsim replay: chooses between scenarios and a saved run by the name of
 * the file. */
#include "app/cli/option_table.h"
#include "commands.h"
#include "run/scenario/file_list.h"
#include "search/judge/saved_replay.h"
#include "search/judge/scenario_replay.h"
#include "search/triage/known_policy.h"
#include "search/triage/node_dump.h"
#include "search/triage/run_file.h"

static bool is_scenario(const char *path) {
    return path_is_directory(path) || path_is_scenario(path);
}

/* Options that a saved run does not take. nullptr: none is given. */
static const char *problem_of(const struct options *o) {
    if (o->file_count > 1) return "only one saved run can be replayed at a time";
    if (o->common.campaign.after.range_count > 0)
        return "--after applies only to scenarios (*.scn)";
    if (o->common.observe != OBSERVE_ALL) return "--level applies only to scenarios (*.scn)";
    bool has_built_in = o->common.has_node && !shared_is_meant(o->common.campaign.impl->name);
    bool has_more = o->common.has_seeds || has_built_in || o->verdict != JOB_AS_WRITTEN;
    return has_more ? "--seed, --seeds, --node NAME and --expect apply only to scenarios (*.scn)"
                    : nullptr;
}

/* Serves --export and --dump, each with a run of its own. */
static bool export_file(const struct options *o, const struct common_options *common,
                        struct verdict *v) {
    if (o->common.dump != nullptr && o->file_count > 1)
        return output_fail("--dump needs a single file");
    struct run_file file;
    if (!run_file_open(&file, &o->common, o->file)) return false;
    run_file_relax(&file, common);
    bool is_saved = (o->common.export == nullptr || run_file_export(&o->common, file.run, v)) &&
                    (o->common.dump == nullptr ||
                     node_dump_run(shrink_input_job(&file.run), o->common.dump, v));
    run_file_close(&file);
    return is_saved;
}

static enum exit_code replay_files(const struct options *o, const struct common_options *common,
                                   struct verdict *v) {
    const struct scenario_options scenarios = {.paths = o->files,
                                               .path_count = o->file_count,
                                               .verdict = o->verdict,
                                               .check = o->verdict_check,
                                               .read_options = option_read_repro};
    if ((common->export != nullptr || common->dump != nullptr) && !export_file(o, common, v))
        return EXIT_USAGE;
    if (is_scenario(o->file)) {
        scenario_replay_run(common, &scenarios, v);
        return v->code;
    }
    if (problem_of(o) == nullptr) return saved_replay_run(common, o->file, v);
    fprintf(stderr, "raftsim: %s: %s\n", o->file, problem_of(o));
    return EXIT_USAGE;
}

enum exit_code command_replay(const struct options *o) {
    struct verdict v = {0};
    struct common_options common = o->common;
    struct known_list known;
    if (!known_policy_load(&common, &known)) return EXIT_USAGE;
    common.campaign.known = &known;
    const enum exit_code code = replay_files(o, &common, &v);
    verdict_free(&v);
    known_free(&known);
    return code;
}
