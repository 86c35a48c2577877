/* command_replay.c - raftsim replay: chooses between scenarios and a saved run by the name of
 * the file. */
#include "app/session/replay_session.h"
#include "commands.h"
#include "run/scenario/file_list.h"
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
    if (o->common.campaign.ignored.count > 0)
        return "--ignore and --check paper apply only to scenarios (*.scn)";
    if (o->common.known != nullptr) return "--known applies only to scenarios (*.scn)";
    bool has_built_in = o->common.has_node && !shared_is_meant(o->common.campaign.impl->name);
    bool has_more = o->common.has_seeds || has_built_in || o->verdict != JOB_AS_WRITTEN;
    return has_more ? "--seed, --seeds, --node NAME and --expect apply only to scenarios (*.scn)"
                    : nullptr;
}

/* Serves --export and --dump, each with a run of its own. */
static bool export_file(const struct options *o, struct verdict *v) {
    if (o->common.dump != nullptr && o->file_count > 1)
        return output_fail("--dump needs a single file");
    struct run_file file;
    if (!run_file_open(&file, &o->common, o->file)) return false;
    bool is_saved = (o->common.export == nullptr || run_file_export(&o->common, file.run, v)) &&
                    (o->common.dump == nullptr ||
                     node_dump_run(shrink_input_job(&file.run), o->common.dump, v));
    run_file_close(&file);
    return is_saved;
}

static enum exit_code replay_scenarios(const struct options *o, struct verdict *v) {
    const struct scenario_options scenarios = {.paths = o->files,
                                               .path_count = o->file_count,
                                               .verdict = o->verdict,
                                               .check = o->verdict_check};
    struct common_options common = o->common;
    struct known_list known;
    if (!known_policy_load(&common, &known)) return EXIT_USAGE;
    common.campaign.known = &known;
    const enum exit_code code = replay_session_scenarios(&common, &scenarios, v);
    known_free(&known);
    return code;
}

enum exit_code command_replay(const struct options *o) {
    struct verdict v = {0};
    if ((o->common.export != nullptr || o->common.dump != nullptr) && !export_file(o, &v))
        return EXIT_USAGE;
    if (is_scenario(o->file)) return replay_scenarios(o, &v);
    if (problem_of(o) != nullptr) {
        fprintf(stderr, "raftsim: %s: %s\n", o->file, problem_of(o));
        return EXIT_USAGE;
    }
    return replay_session_saved_run(&o->common, o->file, &v);
}
