/* stored_finding.c - repeats a scenario until it passes, or ends at a finding that is not harmless. */
#include "stored_finding.h"

#include "node/catalog/programs.h"
#include "repro_command.h"
#include "run/scenario/check_list.h"
#include "search/campaign/harmless.h"

static bool is_of_entry(const struct stored_finding *f) {
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(&f->outcome, signature);
    return f->entry != NULL && known_accepts(f->entry, signature, &f->outcome.result.circumstances);
}

static bool play(struct stored_finding *f, const struct job *job) {
    static struct job_result result;
    if (!job_run(job, &result)) return false;
    f->result = &result;
    f->is_ruled_out = result.play.broken != 0;
    f->has_failed = result.has_finding;
    f->outcome = result.outcome;
    return true;
}

/* Any other failure that screening shows is a new finding only at the full limit. */
static bool play_to_verdict(struct stored_finding *f, struct job job) {
    job.screens_stalls = f->trusts_entry && scenario_find(f->scenario, FORM_LIVENESS) != NULL;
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
    return r->is_done && f->has_failed && !is_of_entry(f) ? &f->outcome : NULL;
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
    /* Not every command has --hang-after. */
    if (o->campaign.hang_seconds != 0) job.hang_seconds = o->campaign.hang_seconds;
    if (f->tracing != NULL) job.trace = &f->tracing->trace;
    struct replay replay = {.stored = f, .job = &job};
    harmless_loop_run(
        &(struct harmless_loop){.known = f->known,
                                .ignored = f->ignored != NULL ? f->ignored : &(struct ignored){0},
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
    if (impl != NULL) repro_add_node(impl, out);
    else program_add_option(out);
    text_add(out, " --expect pass");
    repro_add_checks(&o->campaign, out);
}
