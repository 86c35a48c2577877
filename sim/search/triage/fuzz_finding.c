/* fuzz_finding.c - turns a failing plan into a saved run, and a scenario with edits into an
 * ordinary one. From there on both are treated like the finding of a campaign. */
#include "fuzz_finding.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "base/os/shared_memory.h"
#include "outcome_text.h"
#include "repro_command.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/scenario_file.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/scenario_print.h"
#include "run/scenario/setup.h"
#include "run_record.h"
#include "search/campaign/harmless.h"
#include "search/campaign/known.h"
#include "stored_finding.h"

/* ---- replaying ---- */

struct plan_replay {
    struct fuzz_finding *found;
    bool is_done, has_finding;
};

static const struct outcome *replay_plan_once(void *context) {
    struct plan_replay *r = context;
    struct fuzz_finding *f = r->found;
    static struct job_result result;
    struct job run = shrink_input_job(&f->file.run);
    run_file_draw_input(&f->file, f->record, &run.config, &run.choices);
    run.config.ignored = f->file.run.config.ignored;
    run.trace = &f->tracing.trace;
    r->is_done = job_run(&run, &result);
    r->has_finding = result.has_finding;
    f->outcome = result.outcome;
    f->description = result.description;
    return r->is_done && r->has_finding ? &f->outcome : nullptr;
}

static bool replay_plan(struct fuzz_finding *f, bool *has_finding) {
    struct shrink_input *run = &f->file.run;
    struct plan_replay replay = {.found = f};
    f->record = run_record_new(run->config.nodes, run->config.steps);
    if (f->record == nullptr) return false;
    harmless_loop_run(&(struct harmless_loop){.known = run->known,
                                              .ignored = &run->config.ignored,
                                              .run = replay_plan_once,
                                              .context = &replay});
    *has_finding = replay.has_finding;
    return replay.is_done;
}

static bool open_start(struct fuzz_finding *f, const struct common_options *o) {
    char *text;
    size_t size;
    if (!scenario_load_text(f->input.path, &f->file.scenario, &text, &size, stderr)) return false;
    size = near_input_split(text, size, &f->edits);
    const bool is_open =
        near_start_open(&f->start, text, size, &o->campaign, f->input.has_named_start);
    free(text);
    f->file.run = (struct shrink_input){.impl = o->campaign.impl,
                                        .reference = shrink_reference_for(o->campaign.impl),
                                        .scenario = &f->file.scenario,
                                        .enabled = o->campaign.enabled,
                                        .workers = o->shrink_workers};
    return is_open;
}

static bool export_scenario(struct fuzz_finding *f, const struct common_options *o) {
    static struct scenario_errors errors;
    const struct ignored *ignored = &f->file.run.config.ignored;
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
    f->file.run.seed = setup_seed(&f->file.scenario);
    errno = EINVAL;
    return is_read ||
           os_fail("line %u of its scenario: %s", errors.items[0].line, errors.items[0].text);
}

static bool replay_scenario(struct fuzz_finding *f, const struct common_options *o,
                            bool *has_finding) {
    struct shrink_input *run = &f->file.run;
    struct stored_finding stored = {.scenario = &f->file.scenario,
                                    .impl = run->impl,
                                    .known = run->known,
                                    .ignored = &run->config.ignored,
                                    .tracing = &f->tracing};
    if (!stored_finding_replay(&stored, o)) return false;
    *has_finding = stored.has_failed;
    f->outcome = stored.outcome;
    f->outcome.nodes = setup_read(run->scenario, run->seed).settings.config.nodes;
    f->description = stored.result->description;
    return true;
}

/* The scenario ends at the first violation, so it is written again after a harmless one. */
static bool replay_actions(struct fuzz_finding *f, const struct common_options *o,
                           bool *has_finding) {
    struct ignored *ignored = &f->file.run.config.ignored;
    uint32_t count;
    do {
        count = ignored->count;
        if (!export_scenario(f, o) || !replay_scenario(f, o, has_finding)) return false;
    } while (ignored->count > count);
    return true;
}

enum fuzz_replay fuzz_finding_replay(struct fuzz_finding *f, const struct common_options *o,
                                     const struct known_list *known, struct failing_input input) {
    struct common_options named = *o;
    named.has_node = false; /* The input names its node, with the upgrade and the state machine. */
    named.machine = named.model = nullptr;
    *f = (struct fuzz_finding){.input = input};
    tracing_begin(&f->tracing, o);
    bool is_plan = input.target == FUZZER_PLANS, has_finding = false;
    bool is_open = is_plan ? run_file_open(&f->file, &named, input.path) : open_start(f, o);
    if (!is_open) return FUZZ_REPLAY_FAILED;
    f->file.run.known = known;
    f->file.run.named = o->campaign.named;
    f->file.run.config.ignored = o->campaign.ignored;
    if (is_plan ? replay_plan(f, &has_finding) : replay_actions(f, o, &has_finding))
        return f->exported.is_ruled_out ? FUZZ_RULED_OUT
               : has_finding            ? FUZZ_REPRODUCED
                                        : FUZZ_NOT_REPRODUCED;
    os_error_print("replay %s", input.path);
    return FUZZ_REPLAY_FAILED;
}

static void free_trace(struct fuzz_finding *f) {
    struct trace_ring *ring = f->tracing.ring;
    if (ring != nullptr) shared_memory_free(ring, trace_ring_size(ring->capacity));
}

void fuzz_finding_close(struct fuzz_finding *f) {
    free_trace(f);
    run_record_free(f->record);
    near_start_close(&f->start);
    run_file_close(&f->file);
}

/* ---- a replay that differs from the target's run ---- */

static void print_further_replays(const struct run_end *first, const struct common_options *o,
                                  const struct known_list *known, struct failing_input input) {
    constexpr int REPLAYS = 8;
    static struct fuzz_finding again;
    uint32_t replays = 1, failures = first->signature[0] != 0;
    bool do_differ = false;
    for (; replays < REPLAYS; replays++) {
        enum fuzz_replay replay = fuzz_finding_replay(&again, o, known, input);
        const struct run_end end = outcome_run_end(&again.outcome, replay == FUZZ_REPRODUCED);
        fuzz_finding_close(&again);
        if (replay == FUZZ_REPLAY_FAILED) return;
        failures += replay == FUZZ_REPRODUCED;
        do_differ |= !run_end_equals(first, &end);
    }
    if (do_differ)
        printf("  diagnosis: the run differs between processes; it failed in %u of %u\n", failures,
               replays);
    else
        printf("  diagnosis: in %u new processes the replay was identical. State may leak from the "
               "target's earlier inputs, or it may have run out of memory or time\n",
               replays);
    char causes[2 * OUTPUT_TEXT_MAX];
    struct text t = text_begin(causes, sizeof causes);
    nondeterminism_add_causes(&t, do_differ ? CAUSE_PROCESS : CAUSE_UNKNOWN,
                              node_language_of(o->campaign.impl));
    output_line(stdout, "  ", causes);
}

void fuzz_finding_compare(const struct fuzz_finding *f, enum fuzz_replay replay,
                          const struct common_options *o, const struct fuzzer *fuzzer) {
    bool has_failed = replay == FUZZ_REPRODUCED, is_known = fuzzer->signature[0] != 0;
    const struct run_end end = outcome_run_end(&f->outcome, has_failed);
    if (has_failed && (!is_known || strcmp(end.signature, fuzzer->signature) == 0)) return;
    if (o->format == OUTPUT_JSON) return;
    output_printable(stdout, f->input.path);
    fputs(": not reproduced: the fuzz target failed at this input", stdout);
    if (is_known) fputs(" with ", stdout);
    output_printable(stdout, fuzzer->signature);
    if (has_failed) output_line(stdout, ", but its replay failed with ", end.signature);
    else puts(", but its replay passed");
    output_lines(stdout, "the target's failure", fuzzer->failure);
    print_further_replays(&end, o, f->file.run.known, f->input);
}

/* ---- the edits that matter ---- */

static bool fails_again(struct fuzz_finding *f, const struct common_options *o,
                        const char *wanted) {
    char signature[OUTCOME_SIGNATURE_MAX];
    bool has_finding = false;
    if (!replay_actions(f, o, &has_finding) || !has_finding || f->exported.is_ruled_out)
        return false;
    outcome_signature(&f->outcome, signature);
    return strcmp(signature, wanted) == 0 && known_find(f->file.run.known, &f->outcome) == nullptr;
}

/* Each trial has a copy of the finding, so an interrupt loses nothing. */
static void remove_needless_edits(struct fuzz_finding *f, const struct common_options *o) {
    static struct fuzz_finding trial;
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(&f->outcome, signature);
    for (uint32_t i = f->edits.count; i-- > 0 && !interrupt_signal;) {
        trial = *f;
        trial.file.scenario = (struct scenario){0};
        trial.file.run.scenario = &trial.file.scenario;
        tracing_begin(&trial.tracing, o);
        near_edits_remove(&trial.edits, i);
        const bool is_needless = fails_again(&trial, o, signature);
        struct fuzz_finding *discarded = is_needless ? f : &trial;
        scenario_free(&discarded->file.scenario);
        free_trace(discarded);
        if (is_needless) *f = trial;
        f->file.run.scenario = &f->file.scenario;
    }
}

/* ---- saving ---- */

static bool exists(const char *stem, const char *suffix) {
    char path[PATH_MAX + 8];
    struct stat status;
    snprintf(path, sizeof path, "%s%s", stem, suffix);
    return lstat(path, &status) == 0;
}

/* Chooses a name such as "C01-fuzz-commit-quorum.run". A number is added if that name is taken,
 * because no seed could recreate the earlier finding. */
static bool choose_path(const struct fuzz_finding *f, const struct common_options *o,
                        char path[PATH_MAX]) {
    for (uint32_t number = 1;; number++) {
        struct text t = text_begin(path, PATH_MAX);
        text_add(&t, "%s/", o->out_dir);
        repro_node_name(o->campaign.impl, &t);
        text_add(&t, "-fuzz-%s", outcome_name(&f->outcome));
        if (number > 1) text_add(&t, "-%u", number);
        if (!t.is_cut && (exists(path, ".run") || exists(path, ".scn") || exists(path, ".html")))
            continue;
        text_add(&t, "%s", f->record != nullptr ? ".run" : ".scn");
        if (t.is_cut) return output_fail("--out: the path is too long");
        return store_make_directories(path) ||
               output_fail("cannot create %s: %s", path, strerror(errno));
    }
}

static bool save_fuzzed_run(const struct fuzz_finding *f, const char *origin, const char *path) {
    struct saved_run a;
    struct saved_run_error error;
    if (!run_record_describe(f->record, nullptr, &f->file.run, &f->outcome, origin, &a))
        return false;
    bool is_saved = saved_run_save(path, &a, &error);
    free(a.actions);
    return is_saved || output_fail("%s", error.text);
}

/* The shrunk scenario later replaces this copy. */
static bool save_actions(const struct fuzz_finding *f, const char *path) {
    char signature[OUTCOME_SIGNATURE_MAX];
    struct store_error error;
    outcome_signature(&f->outcome, signature);
    char *text = exit_if_null(kept_test_text(&f->file.scenario, signature));
    const bool is_saved = store_file(path, STORE_SCENARIO, text, strlen(text), &error);
    free(text);
    return is_saved || output_fail("%s", error.text);
}

/* ---- reporting ---- */

bool fuzz_finding_report(struct fuzz_finding *f, const struct common_options *o,
                         const struct finding_printer *printer) {
    static struct finding found;
    const bool is_plan = f->record != nullptr;
    found.outcome = f->outcome;
    const bool shrinks = finding_can_shrink(&found) && !o->no_shrink;
    if (shrinks) remove_needless_edits(f, o);
    finding_begin(&found, o, f->file.run.impl, is_plan ? "a fuzzed plan" : "fuzzed actions");
    found.known = f->file.run.known;
    found.outcome = f->outcome;
    found.description = f->description;
    found.is_random_run = is_plan;
    found.node_options = f->file.run.config.options;
    finding_set_trace(&found, tracing_of_finding(&f->tracing, o));
    if (f->start.path != 0) {
        found.start = scenario_text(&f->start.scenario, f->start.path);
        found.changes = f->exported.changes;
    }
    char path[PATH_MAX], command[OUTPUT_COMMAND_MAX];
    const bool is_saved =
        choose_path(f, o, path) &&
        (is_plan ? save_fuzzed_run(f, found.origin, path) : save_actions(f, path));
    struct text again = text_begin(command, sizeof command);
    if (is_plan) {
        finding_set(&found.saved_run, is_saved ? path : f->input.path);
    } else if (is_saved) {
        stored_finding_add_command(o, path, nullptr, &again);
        finding_set(&found.scenario, path);
        finding_set(&found.again, again.is_cut ? nullptr : command);
    }
    if (is_saved && finding_wants_scenario(&found)) {
        struct shrink_input run = f->file.run;
        run.harm = HARM_IS_SOUGHT;
        run.further = &o->campaign;
        finding_shrink(&found, &run, path);
        if (shrinks) printer->write_report(&found, &f->file.run, path);
        f->outcome = found.outcome;
    }
    printer->show(&found, nullptr);
    finding_free(&found);
    return is_saved;
}
