/* run_findings.c - repeats, saves, shrinks and shows the findings of `raftsim run`. */
#include "run_findings.h"

#include <inttypes.h>
#include <signal.h>
#include <string.h>

#include "app/output/finding_advice.h"
#include "app/output/github.h"
#include "app/output/summary_output.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "known_policy.h"
#include "node/catalog/nodes.h"
#include "repro_command.h"
#include "search/campaign/job.h"
#include "search/campaign/known_rate.h"

/* A node's panic messages could make every signature distinct. */
enum { SHRUNK_SIGNATURES_MAX = 100 };

static void count_time(struct run_session *s, enum time_purpose purpose, double start) {
    s->time_use.seconds[purpose] += clock_seconds() - start;
}

/* ---- shrinking and printing ---- */

static bool add_to_table(struct finding_table *table, const struct finding *finding) {
    char signature[FINDING_SIGNATURE_MAX];
    finding_signature(finding, signature);
    return finding_table_add(table, signature, finding->seed);
}

static bool can_shrink(const struct finding *finding) {
    return finding->result.violation.is_found || finding->kind == FINDING_ABORTED;
}

/* Returns the run of the last repetition. */
static struct shrink_input input_of(const struct run_session *s) {
    const struct campaign *c = &s->of_seed.campaign;
    const struct finding *finding = &s->repetition.finding;
    struct shrink_input run = repetition_input(c, finding->seed);
    run.reference = shrink_reference_for(c->impl);
    run.workers = s->options->shrink_workers;
    run.seed = finding->seed;
    shrink_input_expect(&run, finding);
    return run;
}

static void shrink_finding(struct run_session *s, const struct shrink_input *run,
                           struct shown_finding *shown) {
    const double start = clock_seconds();
    failure_files_shrink(&shown->files, run, s->options->program, shown->about.saved_run,
                         &shown->about);
    count_time(s, TIME_SHRINKING, start);
}

void run_findings_write_report(struct run_session *s, struct shown_finding *shown) {
    if (shown->files.scenario[0] == 0) return;
    const struct shrink_input run = input_of(s);
    const double start = clock_seconds();
    failure_files_report(&shown->files, &run, s->options->program, shown->path, &shown->about);
    count_time(s, TIME_SHRINKING, start);
}

/* Returns the command only if nothing suggests that it might pass. */
static const char *command_of(const struct run_session *s, struct text *out) {
    const struct repetition *r = &s->repetition;
    if (r->finding.divergence.is_found) return nondeterminism_again(&r->nondeterminism);
    repro_command(&s->of_seed.campaign, s->options->program, r->finding.seed, out);
    return out->is_cut || r->finding.is_unrepeated ? NULL : out->out;
}

static void describe_finding(struct run_session *s, struct shown_finding *out) {
    const struct campaign *c = &s->of_seed.campaign;
    struct repetition *r = &s->repetition;
    struct text again = text_begin(out->command, sizeof out->command);
    repetition_origin(c, r->finding.seed, out->origin, sizeof out->origin);
    memcpy(out->path, r->path, sizeof out->path);
    out->node_options = repetition_input(c, r->finding.seed).config.options;
    out->about =
        (struct finding_context){.node = c->impl->name,
                                 .is_verbose = s->options->is_verbose,
                                 .build = node_build_id(c->impl),
                                 .origin = out->origin,
                                 .profile = profile_table[campaign_kind(c, r->finding.seed)].name,
                                 .node_options = &out->node_options,
                                 .program = s->options->program,
                                 .saved_run = out->path[0] != 0 ? out->path : NULL,
                                 .again = command_of(s, &again),
                                 .description = &r->description,
                                 .trace = tracing_of_finding(&s->tracing, s->options),
                                 .known = c->known};
    struct text with_paper = text_begin(out->with_paper, sizeof out->with_paper);
    repro_with_paper(&s->options->campaign, s->options->program, &with_paper);
    if (!with_paper.is_cut) out->about.with_paper = out->with_paper;
    if (r->finding.divergence.is_found) out->about.nondeterminism = &r->nondeterminism;
    out->files = (struct failure_files){0};
}

/* Returns true for the first finding of its signature. */
static bool add_to_groups(struct run_session *s, const struct finding *finding,
                          const struct finding_context *about) {
    const struct signature *shrunk = about->scenario_failure;
    const struct finding_text text = finding_describe(finding);
    char signature[FINDING_SIGNATURE_MAX];
    finding_signature(finding, signature);
    const struct finding_example example = {
        .signature = signature,
        .message = shrunk != NULL ? shrunk->sentence : text.message,
        .cause = advice_cause(shrunk != NULL ? &shrunk->violation : &finding->result.violation),
        .again = about->again,
        .report = about->report,
        .scenario = about->scenario_text};
    s->findings++;
    return finding_groups_add(&s->groups, finding->seed, &example);
}

/* A finding that has files of its own is shown even if its signature is not new. */
void run_findings_show(struct run_session *s, const struct finding_context *about) {
    const struct finding *shown = &s->repetition.finding;
    const bool is_example = add_to_groups(s, shown, about) || about->saved_run != NULL;
    verdict_add_finding(&s->verdict, shown);
    recheck_add(&s->recheck, shown->seed, about->scenario);
    if (is_example || s->options->format == OUTPUT_JSON)
        finding_print(s->options->format, shown, about);
    if (s->options->junit != NULL) junit_add_finding(&s->junit, shown, about);
    if (is_example && github_is_wanted(s->options->is_github))
        github_show_finding(s->options->format, s->groups.table.count, shown, about,
                            s->options->campaign.impl);
    if (ferror(stdout)) interrupt_signal = SIGPIPE; /* The reader of the output is gone. */
}

static void repeat_finding(struct run_session *s, const struct finding *finding,
                           const struct finding_origin *origin, bool may_save) {
    const double start = clock_seconds();
    if (!repetition_run(&s->repetition, finding, origin, may_save))
        s->verdict.code = exit_code_worse(s->verdict.code, EXIT_INTERNAL);
    count_time(s, TIME_REPETITIONS, start);
}

/* ---- the findings of the campaign ---- */

/* The later findings of a signature are most likely the same bug. The repetition of a crash may have
 * another site, and then stands for both signatures. */
void run_findings_take(void *context, const struct campaign *c, const struct finding *finding,
                       const struct finding_origin *of_worker) {
    struct run_session *s = context;
    struct repetition *r = &s->repetition;
    struct shown_finding shown;
    char signature[FINDING_SIGNATURE_MAX];
    progress_line_clear(&s->line);
    s->of_seed.campaign = *c;
    s->of_seed.campaign.ignored = finding->ignored;
    finding_signature(finding, signature);
    repeat_finding(s, finding, of_worker, !finding_table_has(&s->saved, signature));
    bool is_new = r->path[0] != 0 && add_to_table(&s->saved, &r->finding);
    if (r->path[0] != 0) add_to_table(&s->saved, finding);
    describe_finding(s, &shown);
    if (is_new && !s->options->no_shrink && !interrupt_signal && can_shrink(&r->finding) &&
        s->saved.count <= SHRUNK_SIGNATURES_MAX) {
        struct shrink_input run = input_of(s);
        run.campaign = &s->of_seed.campaign;
        shrink_finding(s, &run, &shown);
        run_findings_write_report(s, &shown);
    }
    run_findings_show(s, &shown.about);
    failure_files_free(&shown.files);
}

void run_findings_watch(struct run_session *s, struct campaign_watcher *watcher) {
    watcher->finding = run_findings_take;
    watcher->time_use = s->options->is_verbose ? &s->time_use : NULL;
    watcher->context = s;
}

/* ---- single seeds ---- */

bool run_findings_examine(struct run_session *s, uint64_t seed, const struct ignored *ignored,
                          struct shrink_effort effort, struct shown_finding *out) {
    static const struct finding_origin unknown;
    struct repetition *r = &s->repetition;
    static struct job_result result;
    s->of_seed.campaign.ignored = *ignored;
    const double start = clock_seconds();
    const struct job run = job_of_seed(&s->of_seed.campaign, seed, NULL);
    const bool has_run = job_run(&run, &result);
    count_time(s, TIME_REPETITIONS, start);
    if (!has_run || !result.has_failed) return false;
    result.finding.seed = seed;
    result.finding.ignored = *ignored;
    out->unsaved = (struct unsaved_run){0};
    r->unsaved = &out->unsaved;
    repeat_finding(s, &result.finding, &unknown, true);
    r->unsaved = NULL;
    describe_finding(s, out);
    if (out->unsaved.stem[0] == 0 || interrupt_signal || !can_shrink(&r->finding)) return true;
    struct shrink_input input = input_of(s);
    input.budget = effort.budget;
    input.keeps_options = effort.keeps_options;
    shrink_finding(s, &input, out);
    return true;
}

void run_findings_save(struct run_session *s, struct shown_finding *shown) {
    const struct common_options *o = s->options;
    if (shown->unsaved.stem[0] == 0 || shown->path[0] != 0) return;
    if (!repetition_save(&shown->unsaved, o->out_dir, shown->path)) {
        s->verdict.code = exit_code_worse(s->verdict.code, EXIT_INTERNAL);
        return;
    }
    shown->about.saved_run = shown->path;
    if (shown->files.result.state != NULL)
        failure_files_save(&shown->files, o->campaign.known, o->program, shown->path,
                           &shown->about);
}

void shown_finding_free(struct shown_finding *shown) {
    saved_run_free(&shown->unsaved.run);
    failure_files_free(&shown->files);
}

/* ---- the runs of a known finding ---- */

/* A long run meets most conditions by accident, and loses them as it is shrunk. If no entry accepts the
 * result, it has another cause. A scenario leaves out the settings of random faults even if it needs those
 * faults, so the settings of the original run count too. */
static bool has_other_cause(const struct run_session *s, const struct known_entry *entry,
                            const struct signature *shrunk) {
    if (!entry->is_excessive && !known_needs_shrinking(entry)) return false;
    if (shrunk == NULL || signature_is_known(shrunk, s->options->campaign.known)) return false;
    struct circumstances run = shrunk->circumstances;
    run.config = s->repetition.finding.result.circumstances.config;
    run.config.options = shrunk->circumstances.config.options;
    return entry->is_excessive || conditions_unmet(&entry->conditions, &run) != NULL;
}

/* The finding gets the circumstances of its scenario. The campaign has counted its run as known, so an
 * error must explain the failure, as that of an exceeded rate does. */
static void show_other_cause(struct run_session *s, const struct known_entry *entry,
                             const struct shown_finding *shown) {
    struct finding *finding = &s->repetition.finding;
    finding->result.circumstances = shown->about.scenario_failure->circumstances;
    run_findings_show(s, &shown->about);
    if (entry->is_excessive) return;
    verdict_add(&s->verdict, exit_code_of(finding->kind), "known-conditions",
                "%s:%u: new finding: seed %" PRIu64
                " meets the conditions of %s, but its shrunk run does not: see %s",
                s->options->campaign.known->path, entry->line, finding->seed, entry->name,
                shown->files.scenario);
}

/* Returns true at the first run that has another cause. Without `scenarios`, the other runs leave no files. Otherwise it
 * gets the path of that run, or else of all. */
static bool shrink_known_runs(struct run_session *s, const struct known_entry *entry,
                              uint64_t work_max, struct text *scenarios) {
    uint64_t work = 0;
    bool is_other = false;
    for (uint32_t i = 0; i < entry->seed_count && work < work_max && !is_other; i++) {
        struct shown_finding shown;
        if (s->options->no_shrink || interrupt_signal) break;
        const struct ignored ignored =
            known_policy_ignored(&s->options->campaign, entry->seeds[i], entry);
        const struct shrink_effort effort = {.budget = work_max < SHRINK_BUDGET ? work_max - work
                                                                                : SHRINK_BUDGET};
        if (!run_findings_examine(s, entry->seeds[i], &ignored, effort, &shown)) continue;
        if (shown.files.result.state != NULL) work += shown.files.result.state->work;
        is_other = has_other_cause(s, entry, shown.about.scenario_failure);
        if (is_other || scenarios != NULL) {
            run_findings_save(s, &shown);
            run_findings_write_report(s, &shown);
        }
        if (is_other) show_other_cause(s, entry, &shown);
        if (scenarios != NULL && shown.about.scenario != NULL) {
            if (is_other) *scenarios = text_begin(scenarios->out, scenarios->size);
            text_add(scenarios, " %s", shown.about.scenario);
        }
        shown_finding_free(&shown);
    }
    return is_other;
}

void run_findings_investigate(void *context, const struct known_entry *entry, struct text *advice) {
    struct run_session *s = context;
    char paths[OUTPUT_COMMAND_MAX];
    struct text scenarios = text_begin(paths, sizeof paths);
    if (shrink_known_runs(s, entry, 4 * (uint64_t)SHRINK_BUDGET, &scenarios))
        text_add(advice, "Seed %" PRIu64 " has another cause: see%s", s->repetition.finding.seed,
                 paths);
    else if (scenarios.length > 0)
        text_add(advice, "Compare these shrunk runs with the known bug:%s", paths);
    else known_policy_advise(s->options->program, &s->options->campaign, entry, advice);
}

/* Passing campaigns pay for this test too, so an entry gets only a few seconds. A run that is not fully
 * shrunk keeps more of its conditions. */
void run_findings_test_conditions(struct run_session *s) {
    const struct common_options *o = s->options;
    const struct known_list *list = o->campaign.known;
    char seeds[OUTPUT_COMMAND_MAX];
    struct text untested = text_begin(seeds, sizeof seeds);
    for (size_t i = 0; i < list->count && (s->findings == 0 || o->campaign.keep_going); i++) {
        const struct known_entry *entry = &list->entries[i];
        if (!known_needs_shrinking(entry) || entry->is_excessive || known_rate_is_surprising(entry))
            continue;
        if (!o->no_shrink) shrink_known_runs(s, entry, SHRINK_BUDGET / 10, NULL);
        else
            text_add(&untested, "%s line %u (seed %" PRIu64 ")", untested.length > 0 ? "," : "",
                     entry->line, entry->seeds[0]);
    }
    if (untested.length > 0)
        verdict_note(&s->verdict,
                     "%s: with --no-shrink, a new bug may have met the conditions of%s by accident",
                     list->path, seeds);
}

/* ---- the end ---- */

/* Many findings often are a few bugs. */
void run_findings_print_groups(struct run_session *s) {
    if (s->findings < 2 || s->options->format != OUTPUT_TEXT) return;
    summary_print_groups(&s->groups.table);
    if (s->findings > s->groups.table.count)
        puts("only the first finding of each signature is shown");
}

void run_findings_free(struct run_session *s) {
    finding_groups_free(&s->groups);
    finding_table_free(&s->saved);
    repetition_free(&s->repetition);
}
