/* run_findings.c - repeats, saves, shrinks and shows the findings of `raftsim run`. */
#include "run_findings.h"

#include <inttypes.h>
#include <signal.h>

#include "github.h"
#include "interrupt.h"
#include "known_option.h"
#include "nodes.h"
#include "repro_command.h"
#include "summary.h"

/* A campaign that keeps going saves no more runs than this, except the first of each group. */
enum { SAVED_RUNS_MAX = 100 };

/* ---- shrinking and printing ---- */

static bool add_to_table(struct finding_table *table, const struct finding *finding) {
    char signature[FINDING_SIGNATURE_MAX];
    finding_signature(finding, signature);
    return finding_table_add(table, signature, finding->seed);
}

static bool can_shrink(const struct finding *finding) {
    return finding->result.violation.is_found || finding->kind == FINDING_ABORTED;
}

/* True for the first finding with its signature: the others are most likely the same bug. A node's
 * panic messages could make every signature distinct, hence the limit. */
static bool is_new_group(struct run_session *s, const struct finding *finding) {
    if (!can_shrink(finding)) return false;
    return s->shrunk.count < SAVED_RUNS_MAX && add_to_table(&s->shrunk, finding);
}

/* Shrinks the run and writes its HTML report. */
static void shrink_finding(struct run_session *s, const struct finding *finding, const char *path,
                           struct failure_files *files, struct finding_context *about) {
    const struct campaign *c = &s->of_seed.campaign;
    struct shrink_input run = repetition_input(c, finding->seed);
    run.reference = shrink_reference_for(c->impl);
    run.workers = s->options->shrink_workers;
    shrink_input_expect(&run, finding);
    failure_files_save(files, &run, s->options->program, path, about);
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
    out->node_options = repetition_input(c, r->finding.seed).config.options;
    out->about = (struct finding_context){.node = c->impl->name,
                                          .is_verbose = s->options->is_verbose,
                                          .build = node_build_id(c->impl),
                                          .origin = out->origin,
                                          .node_options = &out->node_options,
                                          .program = s->options->program,
                                          .saved_run = r->path[0] != 0 ? r->path : NULL,
                                          .again = command_of(s, &again),
                                          .description = &r->description,
                                          .trace = tracing_of_finding(&s->tracing, s->options),
                                          .known = c->known};
    if (r->finding.divergence.is_found) out->about.nondeterminism = &r->nondeterminism;
    out->files = (struct failure_files){0};
}

void run_findings_show(struct run_session *s, const struct finding_context *about) {
    const struct finding *shown = &s->repetition.finding;
    verdict_add_finding(&s->verdict, shown);
    recheck_add(&s->recheck, shown->seed, about->scenario);
    finding_print(s->options->format, shown, about);
    if (s->options->junit != NULL) junit_add_finding(&s->junit, shown, about);
    if (github_is_wanted(s->options->is_github))
        github_show_finding(s->options->format, s->findings, shown, about,
                            s->options->campaign.impl);
    if (ferror(stdout)) interrupt_signal = SIGPIPE; /* The reader of the output is gone. */
}

void run_findings_take(void *context, const struct campaign *c, const struct finding *finding,
                       const struct finding_origin *of_worker) {
    struct run_session *s = context;
    struct repetition *r = &s->repetition;
    struct shown_finding shown;
    progress_line_clear(&s->line);
    s->of_seed.campaign = *c;
    s->of_seed.campaign.ignored = finding->ignored;
    bool is_first = add_to_table(&s->groups, finding);
    if (!repetition_run(r, finding, of_worker, s->findings++ < SAVED_RUNS_MAX || is_first,
                        is_first))
        s->verdict.code = exit_code_worse(s->verdict.code, EXIT_INTERNAL);
    describe_finding(s, &shown);
    if (!s->options->no_shrink && r->path[0] != 0 && !interrupt_signal &&
        is_new_group(s, &r->finding))
        shrink_finding(s, &r->finding, r->path, &shown.files, &shown.about);
    run_findings_show(s, &shown.about);
    failure_files_free(&shown.files);
}

bool run_findings_examine(struct run_session *s, uint64_t seed, const struct ignored *ignored,
                          struct shown_finding *out) {
    static const struct finding_origin unknown;
    struct repetition *r = &s->repetition;
    s->of_seed.campaign.ignored = *ignored;
    const struct shrink_input input = repetition_input(&s->of_seed.campaign, seed);
    struct single_run run = shrink_input_run(&input);
    run.hang_seconds = s->options->campaign.hang_seconds;
    struct finding finding;
    bool has_failed;
    if (!single_run_execute(&run, &finding, &has_failed) || !has_failed) return false;
    finding.seed = seed;
    if (!repetition_run(r, &finding, &unknown, true, true))
        s->verdict.code = exit_code_worse(s->verdict.code, EXIT_INTERNAL);
    describe_finding(s, out);
    if (r->path[0] != 0 && !interrupt_signal && can_shrink(&r->finding))
        shrink_finding(s, &r->finding, r->path, &out->files, &out->about);
    return true;
}

/* ---- runs beyond the rate of a known finding ---- */

/* Workers keep nothing of a known finding, so its seed is run again. Returns false if it was not
 * saved, as when a stall that was decided early ends within the full limit. */
static bool save_known_run(struct run_session *s, const struct known_entry *entry, uint64_t seed) {
    static const struct finding_origin unknown;
    s->of_seed.campaign.ignored = known_option_ignored(&s->options->campaign, seed, entry);
    const struct shrink_input input = repetition_input(&s->of_seed.campaign, seed);
    const struct single_run run = shrink_input_run(&input);
    struct finding finding;
    bool has_failed;
    if (!single_run_execute(&run, &finding, &has_failed) || !has_failed) return false;
    if (!can_shrink(&finding)) return false;
    finding.seed = seed;
    return repetition_run(&s->repetition, &finding, &unknown, true, true) &&
           s->repetition.path[0] != 0;
}

/* A long run meets most conditions by accident, and loses them as it is shrunk. If no entry accepts the
 * result, it has another cause, and is shown as a finding with the circumstances of its scenario. */
static bool show_if_other_cause(struct run_session *s, const struct shown_finding *shown) {
    const struct signature *shrunk = shown->about.scenario_failure;
    if (shrunk == NULL || signature_is_known(shrunk, s->options->campaign.known)) return false;
    s->repetition.finding.result.circumstances = shrunk->circumstances;
    s->findings++;
    add_to_table(&s->groups, &s->repetition.finding);
    run_findings_show(s, &shown->about);
    return true;
}

void run_findings_investigate(void *context, const struct known_entry *entry, struct text *advice) {
    const uint64_t work_max = 4 * (uint64_t)SHRINK_BUDGET;
    struct run_session *s = context;
    const struct campaign *c = &s->options->campaign;
    struct repetition *r = &s->repetition;
    char paths[OUTPUT_COMMAND_MAX];
    struct text scenarios = text_begin(paths, sizeof paths);
    uint64_t work = 0;
    for (uint32_t i = 0; i < entry->seed_count && work < work_max; i++) {
        struct shown_finding shown;
        if (s->options->no_shrink || interrupt_signal) break;
        if (!save_known_run(s, entry, entry->seeds[i])) continue;
        describe_finding(s, &shown);
        shrink_finding(s, &r->finding, r->path, &shown.files, &shown.about);
        if (shown.files.result.state != NULL) work += shown.files.result.state->work;
        bool is_other = show_if_other_cause(s, &shown);
        if (shown.about.scenario != NULL) text_add(&scenarios, " %s", shown.about.scenario);
        failure_files_free(&shown.files);
        if (!is_other) continue;
        text_add(advice, "Seed %" PRIu64 " has another cause: see %s", entry->seeds[i],
                 shown.files.scenario);
        return;
    }
    if (scenarios.length == 0) known_option_advise(s->options->program, c, entry, advice);
    else text_add(advice, "Compare these shrunk runs with the known bug:%s", paths);
}

/* ---- the end ---- */

/* Many findings often are a few bugs. */
void run_findings_print_groups(struct run_session *s) {
    if (s->findings < 2 || s->options->is_quiet || s->options->format != OUTPUT_TEXT) return;
    summary_print_groups(&s->groups);
    if (s->findings > SAVED_RUNS_MAX)
        printf("only the first %u findings, and the first of each signature, were saved in %s\n",
               (unsigned)SAVED_RUNS_MAX, s->options->out_dir);
}

void run_findings_free(struct run_session *s) {
    finding_table_free(&s->groups);
    finding_table_free(&s->shrunk);
    repetition_free(&s->repetition);
}
