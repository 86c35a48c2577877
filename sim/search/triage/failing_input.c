/* failing_input.c - turns a failing plan into a saved run, and a scenario with edits into an
 * ordinary one. From there on both are treated like the finding of a campaign. */
#include "failing_input.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "base/os/shared_memory.h"
#include "outcome_text.h"
#include "printer.h"
#include "repro_command.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "run/scenario/setup.h"
#include "run_record.h"
#include "search/campaign/harmless.h"
#include "search/campaign/known.h"
#include "stored_scenario.h"

/* ---- replaying ---- */

static struct job job_of_input(const struct failing_input *f, const struct common_options *o) {
    if (f->file.run.scenario != nullptr)
        return stored_scenario_job(o, &f->file.scenario, f->file.run.impl);
    struct job job = shrink_input_job(&f->file.run);
    job.named = o->campaign.named;
    job.ignored = &o->campaign.ignored;
    job.known = o->campaign.known;
    return job;
}

static bool replay_plan(struct failing_input *f, const struct common_options *o) {
    f->record = run_record_new(f->file.run.config.nodes, f->file.run.config.steps);
    if (f->record == nullptr) return false;
    struct job job = job_of_input(f, o);
    run_file_draw_input(&f->file, f->record, &job.config, &job.choices);
    return job_run(&job, &f->result);
}

static bool open_start(struct failing_input *f, const struct common_options *o) {
    char *text;
    size_t size;
    if (!scenario_load_text(f->path, &f->file.scenario, &text, &size, stderr)) return false;
    size = near_input_split(text, size, &f->edits);
    const bool is_open = near_start_open(&f->start, text, size, &o->campaign, f->has_named_start);
    free(text);
    f->file.run = (struct shrink_input){.impl = o->campaign.impl, .scenario = &f->file.scenario};
    return is_open;
}

static bool export_scenario(struct failing_input *f, const struct common_options *o,
                            const struct ignored *ignored) {
    static struct scenario_errors errors;
    char lines[IGNORED_MAX * (IGNORED_SIGNATURE_SIZE + sizeof "ignore ")], *text;
    struct text t = text_begin(lines, sizeof lines);
    ignored_print(ignored, "ignore ", "\n", &t);
    if (!near_export(&f->start, &f->edits, &o->campaign, ignored, &f->exported)) return false;
    const int size = asprintf(&text, "%s%s", lines, f->exported.text);
    free(f->exported.text);
    scenario_free(&f->file.scenario);
    const bool is_read = scenario_parse(exit_if_null(size >= 0 ? text : nullptr), (size_t)size,
                                        &f->file.scenario, &errors);
    free(text);
    errno = EINVAL;
    return is_read ||
           os_fail("line %u of its scenario: %s", errors.items[0].line, errors.items[0].text);
}

/* The scenario ends at the first violation, so it is written again after a harmless one. */
static bool replay_actions(struct failing_input *f, const struct common_options *o) {
    for (struct ignored ignored = o->campaign.ignored;; ignored = f->result.outcome.ignored) {
        if (!export_scenario(f, o, &ignored)) return false;
        struct job job = job_of_input(f, o);
        job.ignored = &ignored;
        if (!job_run(&job, &f->result)) return false;
        if (f->result.outcome.ignored.count == ignored.count) return true;
    }
}

enum fuzz_replay failing_input_replay(struct failing_input *f, const struct common_options *o) {
    struct common_options named = *o;
    named.has_node = false; /* The input names its node, with the upgrade and the state machine. */
    named.machine = named.model = nullptr;
    const bool is_plan = f->target == FUZZER_PLANS;
    if (!(is_plan ? run_file_open(&f->file, &named, f->path) : open_start(f, o)))
        return FUZZ_REPLAY_FAILED;
    if (!(is_plan ? replay_plan(f, o) : replay_actions(f, o))) {
        os_error_print("replay %s", f->path);
        return FUZZ_REPLAY_FAILED;
    }
    if (f->exported.is_ruled_out) return FUZZ_RULED_OUT;
    return f->result.has_finding ? FUZZ_REPRODUCED : FUZZ_NOT_REPRODUCED;
}

void failing_input_close(struct failing_input *f) {
    run_record_free(f->record);
    near_start_close(&f->start);
    run_file_close(&f->file);
}

/* ---- a replay that differs from the target's run ---- */

static struct run_end end_of_input(const struct failing_input *f) {
    return outcome_run_end(&f->result.outcome, f->result.has_finding);
}

static void replay_further(const struct failing_input *f, const struct common_options *o,
                           struct unreproduced_input *out) {
    constexpr int REPLAYS = 8;
    static struct failing_input again;
    out->failures = f->result.has_finding;
    for (int i = 1; i < REPLAYS; i++) {
        again = (struct failing_input){
            .target = f->target, .path = f->path, .has_named_start = f->has_named_start};
        const enum fuzz_replay replay = failing_input_replay(&again, o);
        const struct run_end end = end_of_input(&again);
        failing_input_close(&again);
        if (replay == FUZZ_REPLAY_FAILED) return;
        out->failures += replay == FUZZ_REPRODUCED;
        out->do_replays_differ |= !run_end_equals(&out->replay, &end);
    }
    out->replays = REPLAYS;
}

void failing_input_compare(const struct failing_input *f, const struct common_options *o,
                           const struct fuzzer *fuzzer) {
    struct unreproduced_input unreproduced = {.path = f->path,
                                              .fuzzer = fuzzer,
                                              .replay = end_of_input(f),
                                              .language = node_language_of(o->campaign.impl)};
    if (f->result.has_finding && (fuzzer->signature[0] == 0 ||
                                  strcmp(unreproduced.replay.signature, fuzzer->signature) == 0))
        return;
    replay_further(f, o, &unreproduced);
    o->printer->unreproduced(&unreproduced);
}

/* ---- the edits that matter ---- */

static bool fails_again(struct failing_input *f, const struct common_options *o,
                        const char *wanted) {
    if (!replay_actions(f, o) || !f->result.has_finding || f->exported.is_ruled_out) return false;
    return strcmp(end_of_input(f).signature, wanted) == 0 &&
           known_find(o->campaign.known, &f->result.outcome) == nullptr;
}

/* Each trial has a copy of the input, so an interrupt loses nothing. */
static void remove_needless_edits(struct failing_input *f, const struct common_options *o) {
    static struct failing_input trial;
    const struct run_end wanted = end_of_input(f);
    for (uint32_t i = f->edits.count; i-- > 0 && !interrupt_signal;) {
        trial = *f;
        trial.file.scenario = (struct scenario){0};
        near_edits_remove(&trial.edits, i);
        const bool is_needless = fails_again(&trial, o, wanted.signature);
        scenario_free(is_needless ? &f->file.scenario : &trial.file.scenario);
        if (is_needless) *f = trial;
    }
}

/* ---- reporting ---- */

/* A plan becomes a saved run. A scenario with edits becomes an ordinary one, which its shrunk form later replaces. */
static bool describe_file(const struct failing_input *input, struct finding *f) {
    if (input->record == nullptr)
        f->unsaved_scenario =
            exit_if_null(kept_test_text(&input->file.scenario, end_of_input(input).signature,
                                        &f->warnings.list, &f->run.origin));
    else if (!run_record_describe(input->record, nullptr, &f->run, &f->outcome, f->origin,
                                  &f->unsaved))
        return false;
    struct text stem = text_begin(f->stem, sizeof f->stem);
    repro_node_name(f->options->campaign.impl, &stem);
    text_add(&stem, "-fuzz-%s", outcome_name(&f->outcome));
    f->is_irreplaceable = true;
    return true;
}

void failing_input_report(struct failing_input *input, struct triage *t) {
    static struct finding f;
    const struct common_options *o = t->options;
    const struct outcome *outcome = &input->result.outcome;
    if (!o->no_shrink && (outcome->result.violation.is_found || outcome->kind == OUTCOME_ABORTED))
        remove_needless_edits(input, o);
    const struct job job = job_of_input(input, o);
    finding_begin(&f, o, job.impl, input->record != nullptr ? "a fuzzed plan" : "fuzzed actions");
    finding_set_run(&f, &job, &input->result);
    memcpy(f.run.title, input->file.run.title, sizeof f.run.title);
    f.run.enabled = job.enabled;
    f.is_random_run = input->record != nullptr;
    if (input->start.path != 0) {
        f.start = scenario_text(&input->start.scenario, input->start.path);
        f.changes = input->exported.changes;
    }
    t->has_lost_run = !describe_file(input, &f);
    triage_take(t, &f);
    finding_free(&f);
}
