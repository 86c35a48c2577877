/* run_file.c - turns a file and the options into a run. */
#include "run_file.h"

#include <string.h>

#include "later_failure.h"
#include "node_choice.h"
#include "run/scenario/check_list.h"
#include "run/scenario/file_list.h"
#include "run/scenario/saved_run_source.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/setup.h"
#include "search/fuzzing/input.h"
#include "shrink_progress.h"

bool run_file_use_scenario(const struct common_options *o, const char *path,
                           const struct scenario *scenario, struct shrink_input *run) {
    const struct node_impl *impl = node_of_scenario(o, path, scenario);
    *run = (struct shrink_input){.impl = impl,
                                 .reference = shrink_reference_for(impl),
                                 .scenario = scenario,
                                 .seed = o->has_seeds ? o->campaign.first : setup_seed(scenario),
                                 .enabled = o->campaign.enabled,

                                 .workers = o->shrink_workers};
    return impl != nullptr;
}

/* Returns true if the run is replayed from its actions. Warns if another build saved it. */
static bool read_actions(struct run_file *file, const char *path) {
    static struct scenario_errors errors;
    const struct saved_run *a = &file->saved_run;
    enum saved_run_source source = saved_run_open(a, file->run.impl, &file->scenario, &errors);
    if (errors.count > 0)
        output_remark("%s: its actions, line %u: %s", path, errors.items[0].line,
                      errors.items[0].text);
    if (strcmp(a->build, saved_run_present_build(a, file->run.impl)) != 0)
        output_remark("%s was saved by build %s, this is %s: %s", path, a->build,
                      saved_run_present_build(a, file->run.impl),
                      source == SAVED_RUN_ACTIONS
                          ? "replaying its actions instead of its choices"
                          : "it has no actions, and its choices may produce a different run");
    return source == SAVED_RUN_ACTIONS;
}

const char *run_file_draw_input(const struct run_file *file, struct choice_list *record,
                                struct cluster_config *config, struct choices *choices) {
    const struct saved_run *a = &file->saved_run;
    struct input input;
    if (!input_split(a->bytes_version, a->bytes, a->size, &input))
        return "the file is truncated; expected a line with a range of nodes";
    return input_draw(&input, file->run.impl, record, config, choices);
}

static bool open_saved_run(struct run_file *file, const struct common_options *o,
                           const char *path) {
    struct saved_run *a = &file->saved_run;
    struct shrink_input *run = &file->run;
    struct saved_run_error error;
    if (!saved_run_load(path, a, &error)) return output_fail("%s", error.text);
    run->impl = node_of_saved_run(o, path, a->node);
    if (run->impl == nullptr) return false;
    run->reference = shrink_reference_for(run->impl);
    run->enabled = o->has_checks ? o->campaign.enabled : a->enabled;

    run->config = a->config;
    run->workers = o->shrink_workers;
    snprintf(run->title, sizeof run->title, "A run of %s", a->is_bytes ? "the fuzzer" : a->origin);
    if (read_actions(file, path)) {
        if (o->has_checks) {
            scenario_remove(&file->scenario, FORM_CHECK);
            scenario_remove(&file->scenario, FORM_CHECK_NOT);
        }
        run->scenario = &file->scenario;
        run->seed = setup_seed(&file->scenario);
    } else if (a->is_bytes) {
        const char *problem = run_file_draw_input(file, nullptr, &run->config, &run->choices);
        if (problem != nullptr) return output_fail("%s:2:1: %s", path, problem);
    } else {
        choices_replay(&run->choices, a->choices.items, a->choices.count);
    }
    return true;
}

bool run_file_open(struct run_file *file, const struct common_options *o, const char *path) {
    *file = (struct run_file){.is_scenario = path_is_scenario(path)};
    if (file->is_scenario && !scenario_load(path, &file->scenario, stderr)) return false;
    bool is_open = file->is_scenario ? run_file_use_scenario(o, path, &file->scenario, &file->run)
                                     : open_saved_run(file, o, path);
    if (!is_open) run_file_close(file);
    return is_open;
}

static void ignore_in_file(struct run_file *file, const struct ignored *more) {
    if (file->run.scenario != nullptr) check_list_ignore_all(&file->scenario, more);
    else ignored_join(&file->run.config.ignored, more);
}

void run_file_relax(struct run_file *file, const struct common_options *o) {
    struct job job = shrink_input_job(&file->run);
    job.ignored = &o->campaign.ignored;
    const struct ignored ignored = job_find_ignored(job, o->campaign.known);
    file->is_relaxed = ignored.count > file->run.config.ignored.count;
    file->run.known = o->campaign.known;
    ignore_in_file(file, &ignored);
}

bool run_file_may_continue(const struct run_file *file) {
    return file->is_scenario
               ? scenario_find(&file->scenario, FORM_VIOLATION) == nullptr
               : file->run.scenario != nullptr && saved_run_has_only_actions(&file->saved_run);
}

void run_file_find_end(struct run_file *file, const struct common_options *o) {
    static struct job_result first, end;
    run_file_relax(file, o);
    struct job job = shrink_input_job(&file->run);
    job.named = o->campaign.named;
    job.screens_stalls = true; /* Only a warning matters here. */
    if (!run_file_may_continue(file) || !job_run(&job, &first)) return;
    if (known_find(o->campaign.known, &first.outcome) != nullptr) return;
    file->run.passes_warnings =
        later_failure_follow(&job, &first, o->campaign.known, nullptr, &end);
    if (file->run.passes_warnings) ignore_in_file(file, &end.outcome.ignored);
}

void run_file_close(struct run_file *file) {
    scenario_free(&file->scenario);
    saved_run_free(&file->saved_run);
}

bool run_file_export(const struct common_options *o, struct shrink_input run, struct verdict *v) {
    struct shrink_result recorded;
    run.is_recorded_only = run.is_verified = true;
    run.is_explained = o->is_explained;
    bool is_saved = shrink_and_save(&run, o->export, &recorded) && recorded.text != nullptr;
    if (is_saved && recorded.state->export_fault == EXPORT_FAULT_OF_NODE)
        output_remark("%s does not repeat the run, because the node is not deterministic",
                      o->export);
    if (is_saved && recorded.state->export_fault == EXPORT_FAULT_OF_SIMULATOR)
        is_saved = output_fail("internal error: %s does not repeat the run; please report that, "
                               "unless 'raftsim run --check-determinism' blames the node",
                               o->export);
    if (is_saved && recorded.state->has_failure) v->failed_option = "--export";
    shrink_result_free(&recorded);
    return is_saved;
}
