/* run_findings.c - turns the failed runs of a campaign into findings. */
#include "run_findings.h"

#include <inttypes.h>
#include <string.h>

#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "known_policy.h"
#include "node/catalog/nodes.h"
#include "repro_command.h"
#include "search/campaign/job.h"
#include "search/campaign/known_rate.h"
#include "search/campaign/pattern.h"
#include "shrink_progress.h"

/* A node's panic messages could make every signature distinct. */
constexpr int SHRUNK_SIGNATURES_MAX = 100;
/* Passing campaigns pay for the test of an entry's conditions too, so it gets only a few seconds. A run that is not fully
 * shrunk keeps more of its conditions. */
constexpr int CONDITIONS_BUDGET = SHRINK_BUDGET / 10;

static void count_time(struct run_findings *s, enum time_purpose purpose, double start) {
    s->time_use.seconds[purpose] += clock_seconds() - start;
}

void run_findings_begin(struct run_findings *s, const struct common_options *o,
                        const struct finding_printer *printer, struct verdict *verdict) {
    *s = (struct run_findings){.options = o, .printer = printer, .verdict = verdict, .of_seed = *o};
    s->repetition = (struct repetition){
        .options = &s->of_seed, .tracing = &s->tracing, .start_time = clock_seconds()};
    tracing_begin(&s->tracing, o);
    progress_line_begin(&s->line);
}

void run_findings_free(struct run_findings *s) {
    finding_table_free(&s->groups);
    finding_table_free(&s->saved);
    repetition_free(&s->repetition);
}

/* ---- one finding ---- */

static struct finding_row *add_to_table(struct finding_table *table,
                                        const struct outcome *outcome) {
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(outcome, signature);
    return finding_table_add(table, signature, outcome->seed);
}

static struct shrink_input input_of(struct run_findings *s, const struct finding *f) {
    struct campaign *c = &s->of_seed.campaign;
    c->ignored = f->outcome.ignored;
    struct shrink_input run = repetition_input(c, f->outcome.seed);
    run.reference = shrink_reference_for(c->impl);
    run.workers = s->options->shrink_workers;
    run.seed = f->outcome.seed;
    shrink_input_expect(&run, &f->outcome);
    return run;
}

static void shrink(struct run_findings *s, const struct shrink_input *run, struct finding *f) {
    const double start = clock_seconds();
    finding_shrink(f, run, f->saved_run);
    if (f->shrunk.failure != nullptr && !f->shrunk.is_of_other_run)
        f->shrunk_circumstances = f->shrunk.failure->circumstances;
    count_time(s, TIME_SHRINKING, start);
}

/* A suggested entry and a merge need the result of the test of conditions. The scenario is that result unless it comes from
 * another run, or the smaller budget would have ended its search, which begins no new attempt after a third. */
static void shrink_as_if_known(struct run_findings *s, struct finding *f) {
    const struct common_options *o = s->options;
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(&f->outcome, signature);
    if (o->format != OUTPUT_JSON && !o->is_verbose && o->known == nullptr) return;
    if (f->shrunk.failure == nullptr || interrupt_signal || !pattern_is_about_safety(signature))
        return;
    if (!f->shrunk.is_of_other_run && f->shrunk.state->work < CONDITIONS_BUDGET / 3) return;
    const double start = clock_seconds();
    struct shrink_input run = input_of(s, f);
    struct shrink_result own;
    run.budget = CONDITIONS_BUDGET;
    if (shrink_and_save(&run, nullptr, &own) && own.failure != nullptr)
        f->shrunk_circumstances = own.failure->circumstances;
    shrink_result_free(&own);
    count_time(s, TIME_SHRINKING, start);
}

void run_findings_write_report(struct run_findings *s, struct finding *f) {
    if (f->saved_run == nullptr || f->shrunk.state == nullptr) return;
    if (s->options->no_shrink && f->shrunk.failure == nullptr) return;
    const struct shrink_input run = input_of(s, f);
    const double start = clock_seconds();
    s->printer->write_report(f, &run, f->saved_run);
    count_time(s, TIME_SHRINKING, start);
}

void run_findings_show(struct run_findings *s, const struct finding *f) {
    s->count++;
    verdict_add_outcome(s->verdict, &f->outcome);
    recheck_add(&s->recheck, f->outcome.seed, f->scenario);
    s->printer->show(f, add_to_table(&s->groups, &f->outcome));
}

static void repeat(struct run_findings *s, const struct outcome *outcome,
                   const struct outcome_origin *origin, enum saving saving, struct finding *out) {
    char command[OUTPUT_COMMAND_MAX];
    struct text with_paper = text_begin(command, sizeof command);
    const double start = clock_seconds();
    if (!repetition_run(&s->repetition, outcome, origin, saving, out))
        s->verdict->code = exit_code_worse(s->verdict->code, EXIT_INTERNAL);
    count_time(s, TIME_REPETITIONS, start);
    repro_with_paper(&s->options->campaign, s->options->program, &with_paper);
    if (!with_paper.is_cut) finding_set(&out->with_paper, command);
}

/* ---- the findings of the campaign ---- */

/* The later findings of a signature are most likely the same bug. The repetition of a crash may have
 * another site, and then stands for both signatures. */
void run_findings_take(void *context, const struct campaign *c, const struct outcome *outcome,
                       const struct outcome_origin *of_worker) {
    struct run_findings *s = context;
    struct finding f;
    char signature[OUTCOME_SIGNATURE_MAX];
    progress_line_clear(&s->line);
    s->of_seed.campaign = *c;
    s->of_seed.campaign.ignored = outcome->ignored;
    outcome_signature(outcome, signature);
    repeat(s, outcome, of_worker, finding_table_has(&s->saved, signature) ? SAVE_NOTHING : SAVE_NOW,
           &f);
    const bool is_new = f.saved_run != nullptr && add_to_table(&s->saved, &f.outcome) != nullptr;
    if (f.saved_run != nullptr) add_to_table(&s->saved, outcome);
    struct finding_row *first = finding_table_find(&s->saved, signature);
    if (is_new && finding_wants_scenario(&f) && s->saved.count <= SHRUNK_SIGNATURES_MAX) {
        struct shrink_input run = input_of(s, &f);
        run.campaign = run.further = &s->of_seed.campaign;
        run.harm = HARM_IS_SOUGHT;
        shrink(s, &run, &f);
        run_findings_write_report(s, &f);
        shrink_as_if_known(s, &f);
        first->harm = f.outcome.result.violation.harm;
    } else if (first != nullptr) {
        f.outcome.result.violation.harm = first->harm;
    }
    run_findings_show(s, &f);
    finding_free(&f);
}

/* ---- single seeds ---- */

bool run_findings_examine(struct run_findings *s, uint64_t seed, const struct ignored *ignored,
                          struct shrink_effort effort, struct finding *out) {
    static const struct outcome_origin unknown;
    static struct job_result result;
    s->of_seed.campaign.ignored = *ignored;
    const double start = clock_seconds();
    const struct job run = job_of_seed(&s->of_seed.campaign, seed, nullptr);
    const bool has_run = job_run(&run, &result);
    count_time(s, TIME_REPETITIONS, start);
    if (!has_run || !result.has_failed) return false;
    result.outcome.seed = seed;
    result.outcome.ignored = *ignored;
    repeat(s, &result.outcome, &unknown, SAVE_LATER, out);
    if (out->stem[0] == 0 || interrupt_signal || !finding_can_shrink(out)) return true;
    struct shrink_input input = input_of(s, out);
    input.budget = effort.budget;
    input.keeps_options = effort.keeps_options;
    shrink(s, &input, out);
    return true;
}

void run_findings_seek_harm(struct run_findings *s, struct finding *f, bool keeps_options) {
    if (!violation_is_unproved(outcome_violation(&f->outcome)) || interrupt_signal) return;
    struct shrink_input run = input_of(s, f);
    const struct circumstances own = f->shrunk_circumstances;
    struct shrink_result earlier = f->shrunk;
    run.campaign = run.further = &s->of_seed.campaign;
    run.harm = HARM_IS_SOUGHT;
    run.keeps_options = keeps_options;
    shrink(s, &run, f);
    f->shrunk_circumstances = own;
    if (f->shrunk.text != nullptr) {
        shrink_result_free(&earlier);
        return;
    }
    shrink_result_free(&f->shrunk);
    f->shrunk = earlier;
}

void run_findings_save(struct run_findings *s, struct finding *f) {
    if (!finding_save(f)) s->verdict->code = exit_code_worse(s->verdict->code, EXIT_INTERNAL);
}

/* ---- the runs of a known finding ---- */

/* The finding gets the circumstances of its scenario. The campaign has counted its run as known, so an
 * error must explain the failure, as that of an exceeded rate does. */
static void show_other_cause(struct run_findings *s, const struct known_entry *entry,
                             struct finding *f) {
    f->outcome.result.circumstances = f->shrunk_circumstances;
    run_findings_show(s, f);
    if (!entry->is_excessive)
        verdict_add_other_cause(s->verdict, f->known, entry, &f->outcome, f->scenario);
}

/* Stops at the first run that has another cause, and returns its seed; otherwise nullptr. Without `scenarios`, the other runs leave no files. Otherwise it
 * gets the path of that run, or else of all. */
static const uint64_t *shrink_known_runs(struct run_findings *s, const struct known_entry *entry,
                                         uint64_t work_max, struct text *scenarios) {
    uint64_t work = 0;
    for (uint32_t i = 0; i < entry->seed_count && work < work_max; i++) {
        struct finding f;
        char signature[OUTCOME_SIGNATURE_MAX];
        if (s->options->no_shrink || interrupt_signal) break;
        const struct ignored ignored =
            known_policy_ignored(&s->options->campaign, entry->seeds[i], entry);
        const struct shrink_effort effort = {.budget = work_max < SHRINK_BUDGET ? work_max - work
                                                                                : SHRINK_BUDGET};
        if (!run_findings_examine(s, entry->seeds[i], &ignored, effort, &f)) continue;
        if (f.shrunk.state != nullptr) work += f.shrunk.state->work;
        outcome_signature(&f.outcome, signature);
        const bool is_other = known_has_other_cause(
            f.known, entry, signature, &f.outcome.result.circumstances, &f.shrunk_circumstances);
        if (is_other) run_findings_seek_harm(s, &f, false);
        if (is_other || scenarios != nullptr) {
            run_findings_save(s, &f);
            run_findings_write_report(s, &f);
        }
        if (is_other) show_other_cause(s, entry, &f);
        if (scenarios != nullptr && f.scenario != nullptr) {
            if (is_other) *scenarios = text_begin(scenarios->out, scenarios->size);
            text_add(scenarios, " %s", f.scenario);
        }
        finding_free(&f);
        if (is_other) return &entry->seeds[i];
    }
    return nullptr;
}

void run_findings_investigate(void *context, const struct known_entry *entry, struct text *advice) {
    struct run_findings *s = context;
    char paths[OUTPUT_COMMAND_MAX];
    struct text scenarios = text_begin(paths, sizeof paths);
    const uint64_t *other = shrink_known_runs(s, entry, 4 * (uint64_t)SHRINK_BUDGET, &scenarios);
    if (other != nullptr)
        text_add(advice, "Seed %" PRIu64 " has another cause: see%s", *other, paths);
    else if (scenarios.length > 0)
        text_add(advice, "Compare these shrunk runs with the known bug:%s", paths);
    else known_policy_advise(s->options->program, &s->options->campaign, entry, advice);
}

void run_findings_test_conditions(struct run_findings *s) {
    const struct common_options *o = s->options;
    const struct known_list *list = o->campaign.known;
    char seeds[OUTPUT_COMMAND_MAX];
    struct text untested = text_begin(seeds, sizeof seeds);
    for (size_t i = 0; i < list->count && (s->count == 0 || o->campaign.keep_going); i++) {
        const struct known_entry *entry = &list->entries[i];
        if (entry->count == 0 || !known_needs_shrinking(entry) || entry->is_excessive ||
            known_rate_is_surprising(entry))
            continue;
        if (!o->no_shrink) shrink_known_runs(s, entry, CONDITIONS_BUDGET, nullptr);
        else
            text_add(&untested, "%s line %u (seed %" PRIu64 ")", untested.length > 0 ? "," : "",
                     entry->line, entry->seeds[0]);
    }
    if (untested.length > 0)
        verdict_note(s->verdict,
                     "%s: with --no-shrink, a new bug may have met the conditions of%s by accident",
                     list->path, seeds);
}
