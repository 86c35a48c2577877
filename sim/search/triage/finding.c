/* finding.c - the life of a finding, and the run that it describes. */
#include "finding.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "outcome_text.h"
#include "run/scenario/file_list.h"
#include "run/scenario/setup.h"
#include "shrink_progress.h"

void finding_begin(struct finding *f, const struct common_options *o, const struct node_impl *impl,
                   const char *origin) {
    *f = (struct finding){.options = o,
                          .campaign = o->campaign,
                          .run = {.impl = impl,
                                  .reference = shrink_reference_for(impl),
                                  .enabled = o->campaign.enabled,
                                  .known = o->campaign.known,
                                  .workers = o->shrink_workers}};
    snprintf(f->origin, sizeof f->origin, "%s", origin);
}

void finding_set_run(struct finding *f, const struct job *job, const struct job_result *result) {
    f->job = *job;
    f->job.first = f->job.last = f->run.seed = result->seed;
    f->job.ignored = &f->campaign.ignored;
    f->job.known = nullptr;
    f->job.trace = nullptr;
    f->job.is_quiet = true;
    f->job.choices.record = nullptr;
    f->campaign.ignored = result->outcome.ignored;

    f->run.scenario = job->scenario;
    f->run.passes_warnings = job->passes_warnings;
    f->run.choices = f->job.choices;
    f->run.config = job->config;
    f->run.config.ignored = result->outcome.ignored;

    f->outcome = result->outcome;
    f->outcome.seed = result->seed;
    if (job->scenario != nullptr)
        f->outcome.nodes = setup_read(job->scenario, result->seed).settings.config.nodes;
    f->warnings.list = result->passed;
    known_drop_harmless(f->run.known, &f->warnings.list);
    f->description = result->description;
    f->play = result->play;
    f->met = result->place.circumstances;
    memcpy(f->table, result->table, sizeof f->table);
}

void finding_set_trace(struct finding *f, const struct trace_ring *ring) {
    if (ring == nullptr || ring->count == 0) return;
    const size_t size = trace_ring_size(ring->capacity);
    free(f->trace);
    f->trace = memcpy(exit_if_null(malloc(size)), ring, size);
}

void finding_set(char **member, const char *text) {
    char *copy = text != nullptr ? exit_if_null(strdup(text)) : nullptr;
    free(*member);
    *member = copy;
}

void finding_free(struct finding *f) {
    char *texts[] = {f->saved_run,   f->scenario,         f->report,
                     f->again,       f->with_paper,       f->shrink_again,
                     f->shrunk_path, f->unsaved_scenario, f->later_scenario};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) free(texts[i]);
    free(f->trace);
    saved_run_free(&f->unsaved);
    shrink_result_free(&f->shrunk);
}

const struct nondeterminism *finding_nondeterminism(const struct finding *f) {
    return f->outcome.divergence.is_found ? &f->nondeterminism : nullptr;
}

struct account finding_original_account(const struct finding *f) {
    struct account a = {.step = f->outcome.result.steps,
                        .violation = &f->outcome.result.violation,
                        .description = &f->description,
                        .warnings = &f->warnings};
    memcpy(a.text, outcome_describe(&f->outcome).message, sizeof a.text);
    return a;
}

struct account finding_account(const struct finding *f) {
    const struct signature *shrunk = f->shrunk.failure;
    if (shrunk == nullptr) return finding_original_account(f);
    struct account a = {.step = shrunk->step,
                        .violation = &shrunk->violation,
                        .description = f->shrunk.description,
                        .warnings = f->shrunk.warnings};
    memcpy(a.text, shrunk->sentence, sizeof shrunk->sentence);
    return a;
}

struct search_line search_line_of(const struct outcome *outcome, const struct harm_search *search) {
    struct search_line line;
    struct text t = text_begin(line.text, sizeof line.text);
    if (!outcome_may_lead_to_harm(outcome)) return line;
    if (search->found[0] != 0)
        text_add(&t, "the search after this warning has another finding: %s", search->found);
    else if (search->runs == 0)
        text_add(&t, "no harm was seen in this run, and no others were searched");
    else
        text_add(&t, "no harm was seen in a search of %" PRIu64 " run%s and %" PRIu64 " steps",
                 search->runs, plural(search->runs), search->steps);
    return line;
}

bool finding_can_shrink(const struct finding *f) {
    return outcome_violation(&f->outcome)->is_found || f->outcome.kind == OUTCOME_ABORTED;
}
