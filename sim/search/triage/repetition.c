/* repetition.c - repeats, compares, saves and diagnoses failed runs. */
#include "repetition.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/store.h"
#include "base/os/clock.h"
#include "base/os/interrupt.h"
#include "delay_comparison.h"
#include "node/catalog/nodes.h"
#include "node/machine/shared_object.h"
#include "outcome_text.h"
#include "repro_command.h"
#include "search/campaign/job.h"
#include "test.h"

void repetition_write_origin(const struct campaign *c, uint64_t seed, char *text, size_t size) {
    const bool is_trial = campaign_is_trial(c, seed);
    snprintf(text, size, "seed %" PRIu64 ", %s %s", seed, is_trial ? "the" : "profile",
             is_trial ? "trial" : profile_table[c->request.profile].name);
}

struct shrink_input repetition_input(const struct campaign *c, uint64_t seed) {
    struct shrink_input run = {.impl = c->impl, .enabled = c->enabled, .known = c->known};
    char origin[80];
    repetition_write_origin(c, seed, origin, sizeof origin);
    snprintf(run.title, sizeof run.title, "A run of %s", origin);
    campaign_draw(c, seed, nullptr, &run.config, &run.choices);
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

static bool describe_saved_run(struct repetition *r) {
    struct finding *f = r->finding;
    struct shrink_input run = repetition_input(&f->campaign, f->outcome.seed);
    /* The endless step of an executable is undecided, and its recording lasts until this limit. */
    if (f->outcome.result.outcome == RUN_UNDECIDED) run.hang_seconds = f->campaign.hang_seconds;
    const char *actions = scenario_record_text(&r->actions, &f->campaign, &f->outcome);
    if (!make_directory(f->options->out_dir) ||
        !run_record_describe(r->choices, actions, &run, &f->outcome, f->origin, &f->unsaved))
        return false;
    struct text t = text_begin(f->stem, sizeof f->stem);
    repro_file_stem(&f->campaign, &f->outcome, &t);
    return true;
}

/* The record of a long run takes up to 768 MiB of address space, so it is released before the run
 * is shrunk and reported. */
static void drop_records(struct repetition *r) {
    run_record_free(r->choices);
    scenario_record_free(&r->actions);
    r->choices = nullptr;
}

/* ---- executing ---- */

static bool is_of_machine(const struct outcome *f) {
    return outcome_breaks_rule(f->kind) &&
           (CHECK_OF_MACHINES >> f->result.violation.check & 1) != 0;
}

/* A finding shows only its last actions, and the text of all others would take most of the time of a
 * message storm. A crash or a failure of a state machine may recur at any step. */
static uint64_t first_traced_step(const struct repetition *r, const struct outcome *earlier) {
    if (r->finding->options->has_trace) return 0;
    if (!earlier->result.violation.is_found || is_of_machine(earlier)) return 0;
    return earlier->result.steps > TRACE_LAST_MAX ? earlier->result.steps - TRACE_LAST_MAX : 0;
}

/* A saved run is replayed in a fresh process, so nothing is recorded after the seeds of --after. */
static bool execute(struct repetition *r, const struct outcome *earlier, bool may_record,
                    struct job_result *out) {
    const uint64_t seed = earlier->seed;
    const struct campaign *c = &r->finding->campaign;
    if (interrupt_signal) return false;
    if (may_record && c->after.range_count == 0) {
        r->choices = new_record(c);
        if (r->choices == nullptr) return false;
    }
    struct job run = job_of_seed(c, seed, r->choices);
    r->tracing->trace.from = first_traced_step(r, earlier);
    run.trace = &r->tracing->trace;
    /* The recorder of the actions would die with a crash. */
    if (r->choices != nullptr && earlier->result.violation.is_found)
        scenario_record_attach(&r->actions, repetition_input(c, seed).title, &run);
    if (!job_run(&run, out)) return false;
    out->outcome.seed = seed;

    if (out->outcome.kills > 0)
        output_remark("seed %" PRIu64 ": the run was killed externally, and restarted", seed);
    return true;
}

/* ---- repeating ---- */

static bool is_same_failure(const struct outcome *a, const struct outcome *b) {
    if (a->kind != b->kind) return false;
    if (a->kind == OUTCOME_ABORTED || a->kind == OUTCOME_HUNG) return true;
    /* A state machine whose answers do not follow from its commands fails elsewhere each time. */
    if (is_of_machine(a) && is_of_machine(b)) return true;
    const struct run_end a_end = outcome_run_end(a, true), b_end = outcome_run_end(b, true);
    return run_end_equals(&a_end, &b_end);
}

/* A crash after memory was overwritten may have another site each time. The repetition is reported,
 * because it has a trace and can be saved. */
static void mention_other_signature(const struct outcome *first, const struct outcome *again) {
    const struct run_end end = outcome_run_end(first, true);
    if (strcmp(end.signature, outcome_run_end(again, true).signature) == 0) return;
    output_remark("seed %" PRIu64 " first failed with %s: %s", first->seed, end.signature,
                  outcome_describe(first).message);
}

static void show_worker_run(struct repetition *r, const struct outcome_origin *origin) {
    r->finding->description = origin->description;
    if (r->tracing->ring != nullptr) r->tracing->ring->count = 0;
}

static bool explain_unrepeated(const struct repetition *r) {
    if (!interrupt_signal) os_error_print("run the seed again");
    else if (interrupt_signal != SIGPIPE)
        output_remark("seed %" PRIu64 " was not repeated and saved, because of the %s",
                      r->finding->outcome.seed,
                      interrupt_is_external() ? "interrupt" : "time limit");
    return interrupt_signal != 0;
}

static void add_command(const void *context, const char *program, const struct seed_list *after,
                        struct text *out) {
    const struct repetition *r = context;
    struct campaign campaign = r->finding->campaign;
    campaign.after = *after;
    repro_command(&campaign, program, r->finding->outcome.seed, out);
}

/* A worker and the repetition inherit the heap, the addresses and the random hash keys of one parent, so
 * they may agree where a user's next command does not. The printed command is therefore tried too. A
 * program starts afresh for each process anyway, and a hang would only last until its limit again. */
static bool passes_as_command(const struct repetition *r, struct run_end *out) {
    const struct campaign *c = &r->finding->campaign;
    if (r->finding->outcome.kind == OUTCOME_HUNG || r->finding->outcome.kind == OUTCOME_UNDECIDED)
        return false;
    if (!shared_is_meant(c->impl->name) || node_facts(c->impl)->is_program) return false;
    const struct trial_subject subject = {
        .impl = c->impl, .earlier = &c->after, .add_command = add_command, .context = r};
    return trial_process_passes(&subject, out);
}

static bool repeat_run(struct repetition *r, const struct outcome_origin *origin,
                       bool needs_files) {
    static struct job_result again;
    struct outcome *outcome = &r->finding->outcome;
    if (!execute(r, outcome, needs_files, &again)) {
        show_worker_run(r, origin);
        return explain_unrepeated(r);
    }
    if (again.has_failed && is_same_failure(outcome, &again.outcome)) {
        mention_other_signature(outcome, &again.outcome);
        *outcome = again.outcome;
        r->finding->description = again.description;
        struct run_end fresh;
        if (!passes_as_command(r, &fresh)) return r->choices == nullptr || describe_saved_run(r);
        outcome_diverge(outcome, true, &again.outcome, false);
        outcome->divergence.second = fresh;
        return true;
    }
    show_worker_run(r, origin);
    outcome->is_unrepeated =
        outcome->kind == OUTCOME_ABORTED && outcome_signal_is_external(outcome->signal);
    if (!outcome->is_unrepeated) outcome_diverge(outcome, true, &again.outcome, again.has_failed);
    return true;
}

/* ---- diagnosing ---- */

static void diagnose_repetition(struct repetition *r, const struct outcome_origin *origin) {
    const struct divergence *d = &r->finding->outcome.divergence;
    const char *signature = d->first.signature[0] != 0 ? d->first.signature : d->second.signature;
    r->divergences++;
    const struct trial_subject subject = {
        .impl = r->finding->campaign.impl,
        .program = r->finding->options->program,
        .divergence = d,
        .earlier = &origin->earlier,
        .seconds_so_far = clock_seconds() - r->start_time,
        .has_trials = r->diagnosed.count < TRIAL_DIAGNOSES_MAX &&
                      finding_table_add(&r->diagnosed, signature, r->finding->outcome.seed),
        .add_command = add_command,
        .context = r};
    trial_process_diagnose(&subject, &r->finding->nondeterminism);
    delay_comparison_run(&r->finding->campaign, r->finding->outcome.seed,
                         &r->finding->nondeterminism);
}

/* The finding gets a command only if nothing suggests that it might pass. */
static void describe_repetition(const struct repetition *r, struct finding *f) {
    const struct campaign *c = &r->finding->campaign;
    char command[OUTPUT_COMMAND_MAX];
    struct text again = text_begin(command, sizeof command);
    finding_set_trace(f, tracing_of_finding(r->tracing, r->finding->options));
    repro_command(c, r->finding->options->program, f->outcome.seed, &again);
    if (f->outcome.divergence.is_found)
        finding_set(&f->again, nondeterminism_again(&f->nondeterminism));
    else if (!again.is_cut && !f->outcome.is_unrepeated) finding_set(&f->again, command);
}

static bool repeat_worker_run(struct repetition *r, struct finding *f, bool needs_files) {
    bool is_done = true;
    if (f->outcome.divergence.is_found || (!needs_files && r->divergences == 0))
        show_worker_run(r, f->worker);
    else is_done = repeat_run(r, f->worker, needs_files);
    drop_records(r);
    if (f->outcome.divergence.is_found) diagnose_repetition(r, f->worker);
    describe_repetition(r, f);
    shrink_input_expect(&f->run, &f->outcome);
    r->tracing->trace.from = 0;
    f->worker = nullptr;
    return is_done;
}

/* ---- other runs ---- */

/* A scenario may fail without a signature. Its statement then stands for one. */
static struct run_end end_of(const struct job *job, const struct outcome *outcome,
                             const struct play_result *play, bool has_failed) {
    struct run_end end = outcome_run_end(outcome, has_failed);
    const bool has_signature = outcome->result.violation.is_found ||
                               outcome->kind == OUTCOME_ABORTED || outcome->kind == OUTCOME_HUNG;
    if (job->scenario != nullptr && has_failed && !has_signature)
        snprintf(end.signature, sizeof end.signature, "%s/line-%u",
                 outcome_kind_name(outcome->kind), job->scenario->statements[play->statement].line);
    return end;
}

/* Only the user's scenarios have a command that runs other seeds first. */
static bool is_of_users_scenario(const struct finding *f) {
    return f->test != nullptr && f->test->kind == TEST_SCENARIO;
}

static void add_scenario_command(const void *finding, const char *program,
                                 const struct seed_list *after, struct text *out) {
    if (is_of_users_scenario(finding)) repro_scenario(finding, program, after, out);
}

static void diagnose_job(struct repetition *r, struct finding *f) {
    /* The seeds of a failed job have had a process of their own. */
    struct seed_list earlier = f->campaign.after;
    for (uint64_t before = f->test != nullptr ? f->test->result->runs : 0; before > 1; before--)
        seed_list_add(&earlier, f->outcome.seed - (before - 1));
    const struct trial_subject subject = {
        .impl = f->run.impl,
        .program = f->options->program,
        .divergence = &f->outcome.divergence,
        .earlier = &earlier,
        .seconds_so_far = f->test != nullptr ? f->test->result->seconds : 0,
        .has_trials = is_of_users_scenario(f) && r->divergences++ < TRIAL_DIAGNOSES_MAX,
        .add_command = add_scenario_command,
        .context = f};
    trial_process_diagnose(&subject, &f->nondeterminism);
    finding_set(&f->again, nondeterminism_again(&f->nondeterminism));
}

static void repeat_job(struct repetition *r, struct finding *f) {
    static struct job_result again;
    char command[OUTPUT_COMMAND_MAX];
    struct text t = text_begin(command, sizeof command);
    add_scenario_command(f, f->options->program, &f->campaign.after, &t);
    if (t.length > 0) finding_set(&f->again, command);
    if (f->options->has_trace || r->tracing->ring == nullptr) return;
    struct job job = f->job;
    job.trace = &r->tracing->trace;
    if (!job_run(&job, &again)) return;
    const struct divergence d = {.is_found = true,
                                 .first = end_of(&job, &f->outcome, &f->play, true),
                                 .second =
                                     end_of(&job, &again.outcome, &again.play, again.has_failed),
                                 .failure_kind = f->outcome.kind};
    const bool has_died = f->outcome.kind == OUTCOME_ABORTED || f->outcome.kind == OUTCOME_HUNG;
    if (!(has_died && again.has_died) && !run_end_equals(&d.first, &d.second)) {
        f->outcome.kind = OUTCOME_NONDETERMINISTIC;
        f->outcome.divergence = d;
        diagnose_job(r, f);
        return;
    }
    f->outcome.result.violation =
        again.outcome.result.violation; /* It has the packets of its evidence. */
    memcpy(f->description.logs, again.description.logs, sizeof f->description.logs);
    memcpy(f->description.log_lines, again.description.log_lines, sizeof f->description.log_lines);
    finding_set_trace(f, r->tracing->ring);
}

bool repetition_run(struct repetition *r, struct finding *f, bool needs_files) {
    bool is_done = true;
    r->finding = f;
    if (f->is_of_seed) is_done = repeat_worker_run(r, f, needs_files);
    else repeat_job(r, f);
    r->finding = nullptr;
    return is_done;
}

void repetition_free(struct repetition *r) { finding_table_free(&r->diagnosed); }

/* ---- a trial ---- */

void repetition_serve_job(const struct job *job, struct trial_memory *memory) {
    static struct job_result result;
    if (!job_run(job, &result)) return;
    const struct run_end end = end_of(job, &result.outcome, &result.play, result.has_failed);
    memory->result =
        (struct trial_result){.has_run = result.seed == job->first, .first = end, .second = end};
    memory->is_done = true;
}

static void take_finding(void *context, const struct campaign *c, const struct outcome *outcome,
                         const struct outcome_origin *origin) {
    struct trial_result *result = context;
    const struct divergence *d = &outcome->divergence;
    (void)origin;
    result->has_run = outcome->seed == c->first;
    result->first = d->is_found ? d->first : outcome_run_end(outcome, true);
    result->second = d->is_found ? d->second : result->first;
}

static bool run_campaign(const struct common_options *o, struct trial_memory *memory) {
    struct campaign campaign = o->campaign;
    struct campaign_result ended;
    campaign.watch = &memory->watch;
    campaign_run(&campaign,
                 &(struct campaign_watcher){.failed = take_finding, .context = &memory->result},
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
    struct job job = job_of_seed(&o->campaign, o->campaign.first, nullptr);
    job.trace = &tracing.trace;
    repetition_serve_job(&job, memory);
}
