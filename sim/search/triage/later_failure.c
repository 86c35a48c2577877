/* later_failure.c - continues a scenario past its warning, and turns the result of a search into a finding. */
#include "later_failure.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/interrupt.h"
#include "base/os/path.h"
#include "run/scenario/check_list.h"
#include "run/scenario/scenario_parse.h"
#include "run/scenario/setup.h"
#include "run_record.h"
#include "shrink_progress.h"
#include "stored_scenario.h"

/* ---- the rest of a scenario ---- */

struct job later_failure_job(const struct job *job, const struct job_result *first) {
    return (struct job){.impl = job->impl,
                        .enabled = job->enabled,
                        .named = job->named,
                        .passes_warnings = true,
                        .ignored = &first->outcome.ignored,
                        .first = first->seed,
                        .last = first->seed,
                        .hang_seconds = job->hang_seconds,
                        .is_quiet = true,
                        .scenario = job->scenario,
                        .after = job->after,
                        .verdict = JOB_PASSED,
                        .observe = job->observe};
}

static bool is_new_harm(const struct job_result *first, const struct job_result *end,
                        const struct known_list *known) {
    const struct passed_warnings *passed = &end->passed;
    if (!end->has_finding || outcome_harm(&end->outcome) == HARM_NONE) return false;
    if (end->play.broken != first->play.broken || passed->count > PASSED_WARNINGS_MAX) return false;
    if (!passed_warnings_have(passed, first->outcome.result.violation.message)) return false;
    for (uint32_t i = 1; i < passed->count; i++)
        if (known_ends_run(known, &passed->items[i])) return false;
    return known_find(known, &end->outcome) == nullptr;
}

bool later_failure_follow(const struct job *job, const struct job_result *first,
                          const struct known_list *known, const struct trace *trace,
                          struct job_result *out) {
    if (job->scenario == nullptr || !first->has_failed ||
        !outcome_may_lead_to_harm(&first->outcome))
        return false;
    struct job past = later_failure_job(job, first);
    const struct ignored ignored = job_find_ignored(past, known);
    past.ignored = &ignored;
    past.trace = trace;
    return job_run(&past, out) && is_new_harm(first, out, known);
}

/* ---- the search ---- */

/* Runs the recording as any scenario is run: to its first warning, and then past it. */
static bool replay_later(struct later_failure *later, const struct known_list *known,
                         struct tracing *tracing) {
    static struct job_result first, end;
    struct finding *f = &later->finding;
    struct job job = stored_scenario_job(f->options, &later->scenario, f->run.impl);
    job.enabled = f->run.enabled;
    job.named = 0;
    job.known = nullptr;
    const struct ignored ignored = job_find_ignored(job, known);
    check_list_ignore_all(&later->scenario, &ignored);
    job.trace = tracing->ring != nullptr ? &tracing->trace : nullptr;
    if (!job_run(&job, &first) || !later_failure_follow(&job, &first, known, job.trace, &end))
        return false;
    check_list_ignore_all(&later->scenario, &end.outcome.ignored);
    job = later_failure_job(&job, &end);
    finding_set_run(f, &job, &end);
    finding_set_trace(f, tracing_of_finding(tracing, f->options));
    f->warnings.first = first.outcome.result.violation;
    return known_find(f->run.known, &f->outcome) == nullptr;
}

/* Its files have the name of the warning's files, but with its own check. */
static void name_later(struct finding *f, const struct finding *warning) {
    const char *name = outcome_name(&warning->outcome);
    size_t length = strlen(warning->stem);
    if (path_has_suffix(warning->stem, name)) length -= strlen(name) + 1;
    struct text stem = text_begin(f->stem, sizeof f->stem);
    text_add(&stem, "%.*s-%s", (int)length, warning->stem, outcome_name(&f->outcome));
    f->is_irreplaceable = warning->is_irreplaceable;
}

static void inherit(struct finding *f, const struct finding *warning) {
    f->found_after = warning;
    f->is_final = true;
    f->is_of_seed = warning->is_of_seed;
    f->outcome.seed = warning->outcome.seed;
    f->profile = warning->profile;
    f->start = warning->start;
    f->changes = warning->changes;
    f->is_random_run = warning->is_random_run;
    f->run.origin = warning->run.origin;
    f->run.keeps_options = warning->run.keeps_options;
    f->run.config.options = setup_read(f->run.scenario, f->run.seed).settings.config.options;
    shrink_input_expect(&f->run, &f->outcome);
    if (warning->is_of_seed) finding_set(&f->again, warning->again);
    name_later(f, warning);
}

static void set_original(struct later_failure *later, const struct harm_run *found,
                         const struct finding *warning) {
    struct shrink_input *run = &later->original;
    *run = later->finding.run;
    if (found->number == 0) return;
    run->scenario = nullptr;
    run->campaign = &warning->campaign;
    run->config = found->config;
    run->choices = found->choices;
    ignored_join(&run->config.ignored, &later->finding.outcome.ignored);
    snprintf(run->title, sizeof run->title, "A run of the search for a harm");
}

static struct later_failure *take_result(const struct finding *warning,
                                         const struct shrink_result *result,
                                         const struct known_list *known, struct tracing *tracing) {
    static struct scenario_errors errors;
    const struct harm_run *found = &result->state->harm;
    struct later_failure *later = exit_if_null(calloc(1, sizeof *later));
    struct finding *f = &later->finding;
    finding_begin(f, warning->options, warning->run.impl, "");
    f->run.enabled = warning->run.enabled;
    if (known != nullptr) f->run.known = known;
    struct text origin = text_begin(f->origin, sizeof f->origin);
    if (found->number > 0)
        text_add(&origin, "run %" PRIu64 " of the search after %s", found->number, warning->origin);
    else text_add(&origin, "the continuation of %s", warning->origin);
    if (!scenario_parse(result->text, result->size, &later->scenario, &errors))
        scenario_begin(&later->scenario);
    else if (replay_later(later, known, tracing)) {
        inherit(f, warning);
        set_original(later, found, warning);
        run_record_describe_actions(&f->run, &f->outcome, f->origin, &f->unsaved);
        return later;
    }
    later_failure_free(later);
    return nullptr;
}

struct later_failure *later_failure_search(struct finding *warning, const struct known_list *known,
                                           struct tracing *tracing) {
    struct shrink_result result;
    struct shrink_input run = warning->run;
    struct later_failure *later = nullptr;
    if (warning->has_other_cause)
        known = nullptr; /* Its entry would end most runs at the warning. */
    run.further = &warning->campaign;
    run.known = known;
    run.budget = SHRINK_BUDGET;
    if (shrink_and_save(&run, nullptr, &result)) {
        warning->search = (struct harm_search){.runs = result.state->harm.runs,
                                               .steps = result.state->harm.steps};
        if (result.text != nullptr && !interrupt_signal)
            later = take_result(warning, &result, known, tracing);
    }
    shrink_result_free(&result);
    return later;
}

void later_failure_free(struct later_failure *later) {
    if (later == nullptr) return;
    finding_free(&later->finding);
    scenario_free(&later->scenario);
    free(later);
}
