/* scenario_repetition.c - compares two runs of a scenario, and writes the command for its failure. */
#include "scenario_repetition.h"

#include <inttypes.h>

#include "repro_command.h"

struct failed_scenario {
    const struct common_options *options;
    const struct scenario_report *report;
};

static void add_option(struct text *out, const char *name, const char *value) {
    if (value == NULL) return;
    text_add(out, " --%s ", name);
    text_add_quoted(out, value);
}

/* Adds the file, and the options that `replay` and `report` have in common. */
static void add_scenario(const struct failed_scenario *failed, struct text *out) {
    const struct common_options *o = failed->options;
    const struct scenario_job *job = failed->report->job;
    text_add_quoted(out, failed->report->path);
    if (o->has_node) {
        add_option(out, "node", job->impl->name);
    } else {
        add_option(out, "machine", o->machine);
        add_option(out, "model", o->model);
    }
    if (o->has_seeds || job->first != job->last)
        text_add(out, " --seed %" PRIu64, failed->report->result->failure->seed);
}

static void add_command(const void *context, const char *program, const struct seed_list *after,
                        struct text *out) {
    const struct failed_scenario *failed = context;
    const struct common_options *o = failed->options;
    const struct scenario_job *job = failed->report->job;
    text_add_quoted(out, program);
    text_add(out, " replay ");
    add_scenario(failed, out);
    if (after->range_count > 0) text_add(out, " --after ");
    seed_list_print(after, out);
    repro_add_checks(&o->campaign, out);
    repro_add_level(o, out);
    if (job->verdict == JOB_PASSED) text_add(out, " --expect pass");
    if (job->verdict == JOB_VIOLATED) text_add(out, " --expect %s", check_table[job->check].name);
}

/* Returns NULL if the run depends on an option that `report` does not have. */
static const char *report_command(const struct failed_scenario *failed) {
    static char command[OUTPUT_COMMAND_MAX];
    const struct common_options *o = failed->options;
    struct text t = text_begin(command, sizeof command);
    repro_add_level(o, &t);
    if (t.length > 0 || o->campaign.after.range_count > 0) return NULL;
    text_add_quoted(&t, o->program);
    text_add(&t, " report ");
    add_scenario(failed, &t);
    repro_add_checks(&o->campaign, &t);
    return t.is_cut ? NULL : command;
}

/* A failure without a violation or a crash has no signature, so its statement stands for it. */
static struct run_end end_of(const struct scenario_job *job, const struct scenario_job_result *r) {
    struct run_end end = {.steps = r->play.steps, .digest = r->has_died ? 0 : r->play.digest};
    struct finding finding;
    if (!scenario_job_has_failed(r)) return end;
    if ((r->has_died || r->play.outcome == PLAY_VIOLATED) && scenario_finding(r, &finding))
        finding_signature(&finding, end.signature);
    else
        snprintf(end.signature, sizeof end.signature, "%s/line-%u", scenario_outcome(r),
                 job->scenario->statements[r->play.statement].line);
    return end;
}

static bool is_same(const struct scenario_job *job, const struct scenario_job_result *a,
                    const struct scenario_job_result *b) {
    if (a->has_died || b->has_died) return a->has_died == b->has_died;
    const struct run_end a_end = end_of(job, a), b_end = end_of(job, b);
    return run_end_equals(&a_end, &b_end);
}

/* The seeds of a failed job have had a process of their own. */
static struct seed_list earlier_seeds(const struct common_options *o,
                                      const struct scenario_job_result *failure) {
    struct seed_list earlier = o->campaign.after;
    for (uint64_t before = failure->runs; before > 1; before--)
        seed_list_add(&earlier, failure->seed - (before - 1));
    return earlier;
}

static const struct nondeterminism *diagnose(const struct failed_scenario *failed,
                                             const struct scenario_job_result *again) {
    static struct nondeterminism nondeterminism;
    static uint32_t diagnoses;
    const struct scenario_report *report = failed->report;
    const struct scenario_job_result *failure = report->result->failure;
    const struct seed_list earlier = earlier_seeds(failed->options, failure);
    const struct divergence divergence = {
        .is_found = true,
        .first = end_of(report->job, failure),
        .second = end_of(report->job, again),
        .failure_kind = scenario_job_has_stalled(failure) ? FINDING_STALLED : FINDING_VIOLATED};
    const struct trial_subject subject = {.impl = report->job->impl,
                                          .program = failed->options->program,
                                          .divergence = &divergence,
                                          .earlier = &earlier,
                                          .seconds_so_far = report->result->seconds,
                                          .has_trials = diagnoses++ < TRIAL_DIAGNOSES_MAX,
                                          .add_command = add_command,
                                          .context = failed};
    trial_process_diagnose(&subject, &nondeterminism);
    return &nondeterminism;
}

void scenario_repetition_run(const struct common_options *o, struct tracing *tracing,
                             struct scenario_report *report) {
    static char command[OUTPUT_COMMAND_MAX];
    static struct scenario_job_result again;
    const struct failed_scenario failed = {o, report};
    const struct scenario_job_result *failure = report->result->failure;
    struct text t = text_begin(command, sizeof command);
    add_command(&failed, o->program, &o->campaign.after, &t);
    report->again = command;
    report->report_command = report_command(&failed);
    report->logs = failure->description.logs;
    if (o->has_trace || tracing->ring == NULL) return;

    struct scenario_job one = *report->job;
    one.first = one.last = failure->seed;
    one.trace = &tracing->trace;
    one.is_quiet = true;
    tracing->ring->count = 0;
    if (!(o->no_fork ? scenario_job_run_unforked : scenario_job_run)(&one, &again)) return;
    if (is_same(&one, failure, &again)) {
        report->logs = again.description.logs;
        report->traced = &again.play.violation;
        report->trace = tracing->ring;
        return;
    }
    report->nondeterminism = diagnose(&failed, &again);
    report->report_command = NULL;
    report->again = nondeterminism_again(report->nondeterminism);
}

void scenario_repetition_serve_trial(const struct scenario_job *job, struct trial_memory *memory) {
    static struct scenario_job_result result;
    if (!scenario_job_run(job, &result)) return;
    const struct run_end end = end_of(job, &result);
    memory->result =
        (struct trial_result){.has_run = result.seed == job->first, .first = end, .second = end};
    memory->is_done = true;
}
