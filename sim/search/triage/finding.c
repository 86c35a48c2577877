/* finding.c - shrinks and saves a finding. */
#include "finding.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "run/scenario/file_list.h"
#include "shrink_progress.h"

void finding_begin(struct finding *f, const struct common_options *o, const struct node_impl *impl,
                   const char *origin) {
    *f = (struct finding){.options = o, .known = o->campaign.known, .impl = impl};
    snprintf(f->origin, sizeof f->origin, "%s", origin);
}

void finding_set_trace(struct finding *f, const struct trace_ring *ring) {
    if (ring == nullptr || ring->count == 0) return;
    const size_t size = trace_ring_size(ring->capacity);
    f->trace = memcpy(exit_if_null(malloc(size)), ring, size);
}

void finding_set(char **member, const char *text) {
    char *copy = text != nullptr ? exit_if_null(strdup(text)) : nullptr;
    free(*member);
    *member = copy;
}

void finding_free(struct finding *f) {
    char *texts[] = {f->saved_run, f->scenario,   f->report,
                     f->again,     f->with_paper, f->shrink_again};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) free(texts[i]);
    free(f->trace);
    saved_run_free(&f->unsaved);
    shrink_result_free(&f->shrunk);
}

const struct nondeterminism *finding_nondeterminism(const struct finding *f) {
    return f->outcome.divergence.is_found ? &f->nondeterminism : nullptr;
}

const struct violation *finding_violation(const struct finding *f) {
    return f->shrunk.failure != nullptr ? &f->shrunk.failure->violation
                                        : &f->outcome.result.violation;
}

const struct description *finding_description(const struct finding *f) {
    return f->shrunk.failure != nullptr ? f->shrunk.description : &f->description;
}

/* ---- its files ---- */

bool finding_can_shrink(const struct finding *f) {
    return f->outcome.result.violation.is_found || f->outcome.kind == OUTCOME_ABORTED;
}

static void name_scenario(struct finding *f, const char *file, const char *scenario,
                          bool is_saved) {
    char command[OUTPUT_COMMAND_MAX];
    struct text again = text_begin(command, sizeof command);
    shrink_add_command(&again, f->options->program, is_saved ? scenario : file, scenario);
    shrink_add_known(&again, f->known);
    if (f->shrunk.is_cut_short && !again.is_cut) finding_set(&f->shrink_again, command);
    if (is_saved) finding_set(&f->scenario, scenario);
}

bool finding_wants_scenario(const struct finding *f) {
    if (interrupt_signal || !finding_can_shrink(f)) return false;
    return !f->options->no_shrink || violation_is_unproved(outcome_violation(&f->outcome));
}

/* The search may take a minute, and the user can already read the code. */
static void announce_search(const struct finding *f) {
    char signature[OUTCOME_SIGNATURE_MAX];
    if (f->options->format != OUTPUT_TEXT || f->options->is_quiet) return;
    outcome_signature(&f->outcome, signature);
    fflush(stdout);
    output_remark("searching for the harm of the suspect %s: %s", signature,
                  f->outcome.result.violation.text);
}

/* The run was saved as a suspect. */
static void save_verdict(struct finding *f) {
    struct saved_run_error error;
    struct saved_run saved;
    snprintf(f->unsaved.outcome, sizeof f->unsaved.outcome, "%s %s", outcome_verdict(&f->outcome),
             outcome_name(&f->outcome));
    if (f->saved_run == nullptr || path_is_scenario(f->saved_run)) return;
    if (!saved_run_load(f->saved_run, &saved, &error)) {
        output_remark("%s", error.text);
        return;
    }
    memcpy(saved.outcome, f->unsaved.outcome, sizeof saved.outcome);
    if (!saved_run_save(f->saved_run, &saved, &error)) output_remark("%s", error.text);
    saved_run_free(&saved);
}

/* The steps of the finding's own run are not those of its scenario. */
static void take_harm(struct finding *f) {
    struct harm *harm = &f->outcome.result.violation.harm;
    if (f->shrunk.state == nullptr) return;
    *harm =
        f->shrunk.failure != nullptr ? f->shrunk.failure->violation.harm : f->shrunk.state->harm;
    harm->step = 0;
    if (harm->kind == HARM_VIOLATION && f->outcome.result.violation.needs_harm) save_verdict(f);
}

void finding_shrink(struct finding *f, const struct shrink_input *run, const char *file) {
    char scenario[PATH_MAX];
    struct shrink_input input = *run;
    if (input.budget == 0) input.budget = SHRINK_BUDGET;
    input.is_unshrunk = input.harm == HARM_IS_SOUGHT && f->options->no_shrink;
    if (input.harm == HARM_IS_SOUGHT && violation_is_unproved(outcome_violation(&f->outcome)))
        announce_search(f);
    if (file != nullptr) path_beside(file, ".scn", scenario, sizeof scenario);
    const bool is_done = shrink_and_save(&input, file != nullptr ? scenario : nullptr, &f->shrunk);
    if (file != nullptr) name_scenario(f, file, scenario, is_done && f->shrunk.text != nullptr);
    take_harm(f);
}

static void save_scenario(struct finding *f) {
    char path[PATH_MAX];
    struct store_error error;
    path_beside(f->saved_run, ".scn", path, sizeof path);
    const bool is_saved =
        f->shrunk.text != nullptr &&
        (store_file(path, STORE_SCENARIO, f->shrunk.text, f->shrunk.size, &error) ||
         output_fail("%s", error.text));
    name_scenario(f, f->saved_run, path, is_saved);
}

bool finding_save(struct finding *f) {
    char path[PATH_MAX];
    struct saved_run_error error;
    if (f->stem[0] == 0 || f->saved_run != nullptr) return true;
    if (!saved_run_path(f->options->out_dir, f->stem, &f->unsaved, path, sizeof path, &error) ||
        !saved_run_save(path, &f->unsaved, &error))
        return output_fail("%s", error.text);
    finding_set(&f->saved_run, path);
    if (f->shrunk.state != nullptr) save_scenario(f);
    return true;
}
