/* stored_finding.c - repeats a scenario until it passes, or ends at a finding that is not harmless. */
#include "stored_finding.h"

#include <stdlib.h>

#include "base/common/store.h"
#include "base/os/interrupt.h"
#include "node/catalog/programs.h"
#include "repro_command.h"
#include "run/scenario/check_list.h"
#include "run/scenario/scenario_print.h"
#include "scenario_harm.h"
#include "search/campaign/harmless.h"

static bool is_of_entry(const struct stored_finding *f) {
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(&f->outcome, signature);
    return f->entry != nullptr &&
           known_accepts(f->entry, signature, &f->outcome.result.circumstances);
}

static bool play(struct stored_finding *f, const struct job *job) {
    static struct job_result result;
    if (!job_run(job, &result)) return false;
    f->result = &result;
    f->is_ruled_out = result.play.broken != 0;
    f->has_failed = result.has_finding;
    f->outcome = result.outcome;
    if (f->entry == nullptr && scenario_harm_add(job, &result)) f->outcome = result.outcome;
    return true;
}

/* Any other failure that screening shows is a new finding only at the full limit. */
static bool play_to_verdict(struct stored_finding *f, struct job job) {
    job.screens_stalls = f->trusts_entry && scenario_find(f->scenario, FORM_LIVENESS) != nullptr;
    if (!play(f, &job)) return false;
    if (!job.screens_stalls || !f->has_failed || f->result->has_died || is_of_entry(f)) return true;
    job.screens_stalls = false;
    return play(f, &job);
}

struct replay {
    struct stored_finding *stored;
    const struct job *job;
    bool is_done;
};

static const struct outcome *replay_once(void *context) {
    struct replay *r = context;
    struct stored_finding *f = r->stored;
    r->is_done = play_to_verdict(f, *r->job);
    return r->is_done && f->has_failed && !is_of_entry(f) ? &f->outcome : nullptr;
}

static bool ignore_in_scenario(void *context, const struct known_entry *entry) {
    struct stored_finding *f = ((struct replay *)context)->stored;
    (void)entry;
    return check_list_ignore(f->scenario, &f->outcome.result.violation);
}

bool stored_finding_replay(struct stored_finding *f, const struct common_options *o) {
    struct job job = job_of_scenario(f->scenario, f->impl);
    job.verdict = JOB_PASSED;
    job.enabled = o->campaign.enabled;
    job.named = o->campaign.named;
    job.hang_seconds = o->campaign.hang_seconds;
    if (f->tracing != nullptr) job.trace = &f->tracing->trace;
    struct replay replay = {.stored = f, .job = &job};
    harmless_loop_run(&(struct harmless_loop){
        .known = f->known,
        .ignored = f->ignored != nullptr ? f->ignored : &(struct ignored){0},
        .run = replay_once,
        .on_ignored = ignore_in_scenario,
        .context = &replay});
    return replay.is_done;
}

/* Only --expect makes `replay` skip impossible actions and exit with the status of the failure. */
void stored_finding_add_command(const struct common_options *o, const char *path,
                                const struct node_impl *impl, struct text *out) {
    text_add_quoted(out, o->program);
    text_add(out, " replay ");
    text_add_quoted(out, path);
    if (impl != nullptr) repro_add_node(impl, out);
    else program_add_option(out);
    text_add(out, " --expect pass");
    repro_add_checks(&o->campaign, out);
}

void stored_finding_report(const struct stored_finding *stored, const struct common_options *o,
                           const char *stem, const char *origin,
                           const struct finding_printer *printer, struct verdict *v) {
    struct finding f;
    struct store_error error;
    char path[PATH_MAX], command[OUTPUT_COMMAND_MAX];
    const struct shrink_input run = {.impl = stored->impl,
                                     .reference = shrink_reference_for(stored->impl),
                                     .scenario = stored->scenario,
                                     .seed = setup_seed(stored->scenario),
                                     .enabled = o->campaign.enabled,
                                     .named = o->campaign.named,
                                     .harm = HARM_IS_SOUGHT,
                                     .further = &o->campaign,
                                     .known = stored->known,
                                     .workers = o->shrink_workers};
    finding_begin(&f, o, stored->impl, origin);
    f.outcome = stored->outcome;
    f.outcome.seed = run.seed;
    f.outcome.nodes = setup_read(run.scenario, run.seed).settings.config.nodes;
    f.description = stored->result->description;
    char *text = exit_if_null(scenario_to_text(run.scenario));
    snprintf(path, sizeof path, "%s/%s", o->out_dir, stem);
    if (store_scenario(path, text, &error)) {
        struct text again = text_begin(command, sizeof command);
        stored_finding_add_command(o, path, stored->impl, &again);
        finding_set(&f.again, again.is_cut ? nullptr : command);
        finding_set(&f.scenario, path);
    } else {
        verdict_add(v, EXIT_INTERNAL, "output", "--out: %s", error.text);
    }
    if (f.scenario != nullptr && finding_wants_scenario(&f)) {
        finding_shrink(&f, &run, path);
        if (!o->no_shrink) printer->write_report(&f, &run, path);
    }
    verdict_add_outcome(v, &f.outcome);
    printer->show(&f, nullptr);
    finding_free(&f);
    free(text);
}
