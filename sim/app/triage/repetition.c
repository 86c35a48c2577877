/* repetition.c - repeats, compares, saves and diagnoses failed runs. */
#include "repetition.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "app/output/finding_output.h"
#include "base/common/store.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "delay_comparison.h"
#include "node/catalog/nodes.h"
#include "node/machine/shared_object.h"
#include "repro_command.h"
#include "search/campaign/job.h"

void repetition_origin(const struct campaign *c, uint64_t seed, char *text, size_t size) {
    snprintf(text, size, "seed %" PRIu64 ", profile %s", seed,
             profile_table[c->request.profile].name);
}

struct shrink_input repetition_input(const struct campaign *c, uint64_t seed) {
    struct shrink_input run = {.impl = c->impl, .enabled = c->enabled, .known = c->known};
    char origin[80];
    repetition_origin(c, seed, origin, sizeof origin);
    snprintf(run.title, sizeof run.title, "A run of %s", origin);
    campaign_draw(c, seed, NULL, &run.config, &run.choices);
    return run;
}

/* ---- saving ---- */

static struct choice_list *new_record(const struct campaign *c) {
    struct cluster_config largest = {.nodes = c->request.nodes_max, .steps = c->request.steps};
    for (uint32_t i = 0; i < c->override_count; i++)
        config_set(&largest, c->overrides[i].field, c->overrides[i].value);
    return run_record_new(largest.nodes, largest.steps);
}

static bool make_directory(const char *path) {
    char made[PATH_MAX];
    snprintf(made, sizeof made, "%s/", path);
    return store_make_directories(made) ||
           output_fail("cannot create %s: %s", made, strerror(errno));
}

bool repetition_save(const struct unsaved_run *u, const char *directory, char path[PATH_MAX]) {
    struct saved_run_error error;
    if (saved_run_path(directory, u->stem, &u->run, path, PATH_MAX, &error) &&
        saved_run_save(path, &u->run, &error))
        return true;
    path[0] = 0;
    return output_fail("%s", error.text);
}

/* The run has borrowed its choices and inputs from the records of this repetition. */
static void own_records(struct saved_run *a) {
    struct choice *items = exit_if_null(calloc(a->choices.count + 1, sizeof *items));
    a->choices.items = memcpy(items, a->choices.items, a->choices.count * sizeof *items);
    a->choices.capacity = a->choices.count;
    if (a->inputs != NULL) a->inputs = exit_if_null(strdup(a->inputs));
}

static bool save_run(struct repetition *r) {
    const struct common_options *o = r->options;
    const struct finding *finding = &r->finding;
    struct shrink_input run = repetition_input(&o->campaign, finding->seed);
    /* The endless step of an executable is undecided, and its recording lasts until this limit. */
    if (finding->result.outcome == RUN_UNDECIDED) run.hang_seconds = o->campaign.hang_seconds;
    struct unsaved_run u;
    char origin[sizeof u.run.origin];
    repetition_origin(&o->campaign, finding->seed, origin, sizeof origin);
    const char *actions = scenario_record_text(&r->actions, &o->campaign, finding);
    if (!make_directory(o->out_dir) ||
        !run_record_describe(r->choices, actions, &run, finding, origin, &u.run))
        return false;
    struct text t = text_begin(u.stem, sizeof u.stem);
    repro_file_stem(&o->campaign, finding, &t);
    if (r->unsaved != NULL) {
        own_records(&u.run);
        *r->unsaved = u;
        return true;
    }
    const bool is_saved = repetition_save(&u, o->out_dir, r->path);
    free(u.run.actions);
    return is_saved;
}

/* The record of a long run takes up to 768 MiB of address space, so it is released before the run
 * is shrunk and reported. */
static void drop_records(struct repetition *r) {
    run_record_free(r->choices);
    scenario_record_free(&r->actions);
    r->choices = NULL;
}

/* ---- executing ---- */

static bool is_of_machine(const struct finding *f) {
    return f->kind == FINDING_VIOLATED && (CHECK_OF_MACHINES >> f->result.violation.check & 1) != 0;
}

/* A finding shows only its last actions, and the text of all others would take most of the time of a
 * message storm. A crash or a failure of a state machine may recur at any step. */
static uint64_t first_traced_step(const struct repetition *r, const struct finding *earlier) {
    if (r->options->has_trace) return 0;
    if (!earlier->result.violation.is_found || is_of_machine(earlier)) return 0;
    return earlier->result.steps > TRACE_LAST_MAX ? earlier->result.steps - TRACE_LAST_MAX : 0;
}

/* A saved run is replayed in a fresh process, so nothing is recorded after the seeds of --after. */
static bool execute(struct repetition *r, const struct finding *earlier, bool may_record,
                    struct job_result *out) {
    const uint64_t seed = earlier->seed;
    const struct campaign *c = &r->options->campaign;
    if (interrupt_signal) return false;
    if (may_record && c->after.range_count == 0) {
        r->choices = new_record(c);
        if (r->choices == NULL) return false;
    }
    struct job run = job_of_seed(c, seed, r->choices);
    r->tracing->trace.from = first_traced_step(r, earlier);
    run.trace = &r->tracing->trace;
    /* The recorder of the actions would die with a crash. */
    if (r->choices != NULL && earlier->result.violation.is_found)
        scenario_record_attach(&r->actions, repetition_input(c, seed).title, &run);
    if (!job_run(&run, out)) return false;
    out->finding.seed = seed;
    out->finding.ignored = c->ignored;
    if (out->finding.kills > 0)
        output_remark("seed %" PRIu64 ": the run was killed externally, and restarted", seed);
    return true;
}

/* ---- repeating ---- */

static bool is_same_failure(const struct finding *a, const struct finding *b) {
    if (a->kind != b->kind) return false;
    if (a->kind == FINDING_ABORTED || a->kind == FINDING_HUNG) return true;
    /* A state machine whose answers do not follow from its commands fails elsewhere each time. */
    if (is_of_machine(a) && is_of_machine(b)) return true;
    const struct run_end a_end = finding_run_end(a, true), b_end = finding_run_end(b, true);
    return run_end_equals(&a_end, &b_end);
}

/* A crash after memory was overwritten may have another site each time. The repetition is reported,
 * because it has a trace and can be saved. */
static void mention_other_signature(const struct finding *first, const struct finding *again) {
    const struct run_end end = finding_run_end(first, true);
    if (strcmp(end.signature, finding_run_end(again, true).signature) == 0) return;
    output_remark("seed %" PRIu64 " first failed with %s: %s", first->seed, end.signature,
                  finding_describe(first).message);
}

static void show_worker_run(struct repetition *r, const struct finding_origin *origin) {
    r->description = origin->description;
    if (r->tracing->ring != NULL) r->tracing->ring->count = 0;
}

static bool explain_unrepeated(const struct repetition *r) {
    if (!interrupt_signal) os_error_print("run the seed again");
    else if (interrupt_signal != SIGPIPE)
        output_remark("seed %" PRIu64 " was not repeated and saved, because of the %s",
                      r->finding.seed, interrupt_is_external() ? "interrupt" : "time limit");
    return interrupt_signal != 0;
}

static void add_command(const void *context, const char *program, const struct seed_list *after,
                        struct text *out) {
    const struct repetition *r = context;
    struct campaign campaign = r->options->campaign;
    campaign.after = *after;
    repro_command(&campaign, program, r->finding.seed, out);
}

/* A worker and the repetition inherit the heap, the addresses and the random hash keys of one parent, so
 * they may agree where a user's next command does not. The printed command is therefore tried too. A
 * program starts afresh for each process anyway, and a hang would only last until its limit again. */
static bool passes_as_command(const struct repetition *r, struct run_end *out) {
    const struct campaign *c = &r->options->campaign;
    if (r->finding.kind == FINDING_HUNG || r->finding.kind == FINDING_UNDECIDED) return false;
    if (!shared_is_meant(c->impl->name) || node_runtime(c->impl)->is_program) return false;
    const struct trial_subject subject = {
        .impl = c->impl, .earlier = &c->after, .add_command = add_command, .context = r};
    return trial_process_passes(&subject, out);
}

static bool repeat(struct repetition *r, const struct finding_origin *origin, bool may_save) {
    static struct job_result again;
    struct finding *finding = &r->finding;
    if (!execute(r, finding, may_save, &again)) {
        show_worker_run(r, origin);
        return explain_unrepeated(r);
    }
    if (again.has_failed && is_same_failure(finding, &again.finding)) {
        mention_other_signature(finding, &again.finding);
        *finding = again.finding;
        r->description = again.description;
        struct run_end fresh;
        if (!passes_as_command(r, &fresh)) return r->choices == NULL || save_run(r);
        finding_diverge(finding, true, &again.finding, false);
        finding->divergence.second = fresh;
        return true;
    }
    show_worker_run(r, origin);
    finding->is_unrepeated =
        finding->kind == FINDING_ABORTED && finding_signal_is_external(finding->signal);
    if (!finding->is_unrepeated) finding_diverge(finding, true, &again.finding, again.has_failed);
    return true;
}

/* ---- diagnosing ---- */

static void diagnose(struct repetition *r, const struct finding_origin *origin) {
    const struct divergence *d = &r->finding.divergence;
    const char *signature = d->first.signature[0] != 0 ? d->first.signature : d->second.signature;
    r->divergences++;
    const struct trial_subject subject = {
        .impl = r->options->campaign.impl,
        .program = r->options->program,
        .divergence = d,
        .earlier = &origin->earlier,
        .seconds_so_far = clock_seconds() - r->start_time,
        .has_trials = r->diagnosed.count < TRIAL_DIAGNOSES_MAX &&
                      finding_table_add(&r->diagnosed, signature, r->finding.seed),
        .add_command = add_command,
        .context = r};
    trial_process_diagnose(&subject, &r->nondeterminism);
    delay_comparison_run(&r->options->campaign, r->finding.seed, &r->nondeterminism);
}

bool repetition_run(struct repetition *r, const struct finding *finding,
                    const struct finding_origin *origin, bool may_save) {
    bool is_done = true;
    r->finding = *finding;
    r->path[0] = 0;
    if (finding->divergence.is_found || (!may_save && r->divergences == 0))
        show_worker_run(r, origin);
    else is_done = repeat(r, origin, may_save);
    drop_records(r);
    if (r->finding.divergence.is_found) diagnose(r, origin);
    return is_done;
}

void repetition_free(struct repetition *r) { finding_table_free(&r->diagnosed); }

/* ---- scenarios ---- */

/* A scenario may fail without a signature. Its statement then stands for one. */
static struct run_end end_of(const struct job *job, const struct job_result *r) {
    struct run_end end = finding_run_end(&r->finding, r->has_failed);
    if (job->scenario != NULL && r->has_failed && !r->has_died && r->play.outcome != PLAY_VIOLATED)
        snprintf(end.signature, sizeof end.signature, "%s/line-%u", scenario_outcome(r),
                 job->scenario->statements[r->play.statement].line);
    return end;
}

struct failed_scenario {
    const struct common_options *options;
    const struct scenario_report *report;
};

static void add_scenario_command(const void *context, const char *program,
                                 const struct seed_list *after, struct text *out) {
    const struct failed_scenario *failed = context;
    repro_scenario(failed->options, failed->report, program, after, out);
}

static void diagnose_scenario(const struct common_options *o, const struct divergence *divergence,
                              struct scenario_report *report) {
    static struct nondeterminism nondeterminism;
    static uint32_t diagnoses;
    const struct job_result *failure = report->result->failure;
    /* The seeds of a failed job have had a process of their own. */
    struct seed_list earlier = o->campaign.after;
    for (uint64_t before = failure->runs; before > 1; before--)
        seed_list_add(&earlier, failure->seed - (before - 1));
    const struct trial_subject subject = {.impl = report->job->impl,
                                          .program = o->program,
                                          .divergence = divergence,
                                          .earlier = &earlier,
                                          .seconds_so_far = report->result->seconds,
                                          .has_trials = diagnoses++ < TRIAL_DIAGNOSES_MAX,
                                          .add_command = add_scenario_command,
                                          .context = &(struct failed_scenario){o, report}};
    trial_process_diagnose(&subject, &nondeterminism);
    report->nondeterminism = &nondeterminism;
    report->report_command = NULL;
    report->again = nondeterminism_again(&nondeterminism);
}

void repetition_of_scenario(const struct common_options *o, struct tracing *tracing,
                            struct scenario_report *report) {
    static char command[OUTPUT_COMMAND_MAX];
    static struct job_result again;
    const struct job_result *failure = report->result->failure;
    struct text t = text_begin(command, sizeof command);
    repro_scenario(o, report, o->program, &o->campaign.after, &t);
    report->again = command;
    report->report_command = repro_scenario_report(o, report);
    report->logs = failure->description.logs;
    if (o->has_trace || tracing->ring == NULL) return;

    struct job one = *report->job;
    one.first = one.last = failure->seed;
    one.trace = &tracing->trace;
    one.is_quiet = true;
    if (!job_run(&one, &again)) return;
    const struct divergence d = {.is_found = true,
                                 .first = end_of(&one, failure),
                                 .second = end_of(&one, &again),
                                 .failure_kind =
                                     job_has_stalled(failure) ? FINDING_STALLED : FINDING_VIOLATED};
    if (!(failure->has_died && again.has_died) && !run_end_equals(&d.first, &d.second)) {
        diagnose_scenario(o, &d, report);
        return;
    }
    report->logs = again.description.logs;
    report->log_lines = again.description.log_lines;
    report->traced = &again.play.violation;
    report->trace = tracing->ring;
}

/* ---- a trial ---- */

void repetition_serve_job(const struct job *job, struct trial_memory *memory) {
    static struct job_result result;
    if (!job_run(job, &result)) return;
    const struct run_end end = end_of(job, &result);
    memory->result =
        (struct trial_result){.has_run = result.seed == job->first, .first = end, .second = end};
    memory->is_done = true;
}

static void take_finding(void *context, const struct campaign *c, const struct finding *finding,
                         const struct finding_origin *origin) {
    struct trial_result *result = context;
    const struct divergence *d = &finding->divergence;
    (void)origin;
    result->has_run = finding->seed == c->first;
    result->first = d->is_found ? d->first : finding_run_end(finding, true);
    result->second = d->is_found ? d->second : result->first;
}

static bool run_campaign(const struct common_options *o, struct trial_memory *memory) {
    struct campaign campaign = o->campaign;
    struct campaign_result ended;
    campaign.watch = &memory->watch;
    campaign_run(&campaign,
                 &(struct campaign_watcher){.finding = take_finding, .context = &memory->result},
                 &ended);
    if (ended.findings == 0) {
        const struct run_end end = {.steps = ended.tally.steps, .digest = ended.tally.digest};
        memory->result = (struct trial_result){.has_run = true, .first = end, .second = end};
    }
    return ended.tally.runs > 0;
}

void repetition_serve_trial(const struct common_options *o, struct trial_memory *memory) {
    static struct tracing tracing;
    snprintf(memory->build, sizeof memory->build, "%s", node_build_id(o->campaign.impl));
    if (!o->has_trace) {
        memory->is_done = run_campaign(o, memory);
        return;
    }
    tracing_begin(&tracing, o);
    struct job job = job_of_seed(&o->campaign, o->campaign.first, NULL);
    job.trace = &tracing.trace;
    repetition_serve_job(&job, memory);
}
