/* job.c - executes a job, and turns its end into a finding. */
#include "job.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/confinement/confine.h"
#include "base/os/interrupt.h"
#include "base/os/leak_check.h"
#include "base/os/shared_memory.h"
#include "check/describe/log_history.h"
#include "crash_trap.h"
#include "harmless.h"
#include "run/scenario/check_list.h"
#include "run/scenario/kept/kept_test.h"
#include "run/scenario/node_table.h"
#include "run/scenario/requirement.h"
#include "slice.h"

struct job job_of_seed(const struct campaign *c, uint64_t seed, struct choice_list *record) {
    struct job job = {.impl = c->impl,
                      .enabled = c->enabled,
                      .named = c->named,
                      .first = seed,
                      .last = seed,
                      .hang_seconds = c->hang_seconds,
                      .is_quiet = true,
                      .campaign = c};
    campaign_draw(c, seed, record, &job.config, &job.choices);
    return job;
}

struct job job_of_scenario(const struct scenario *s, const struct node_impl *impl) {
    return (struct job){.impl = impl,
                        .first = setup_seed(s),
                        .last = setup_seed(s),
                        .hang_seconds = CAMPAIGN_HANG_SECONDS,
                        .is_quiet = true,
                        .scenario = s};
}

/* ---- harmless findings ---- */

/* The attempts at one seed. */
struct attempts {
    const struct job *job;
    struct simulator *simulator;
    struct job_result *result;
    const struct known_entry *counted; /* The entry of the last harmless finding. */
};

static struct ignored first_ignored(const struct job *job) {
    struct ignored ignored = job->config.ignored;
    if (job->ignored != nullptr) ignored_join(&ignored, job->ignored);
    return ignored;
}

/* Returns the failure of the attempt, unless there is none, or it must end the run. */
static const struct outcome *failure_to_pass(const struct attempts *a) {
    const struct outcome *outcome = &a->result->outcome;
    char signature[OUTCOME_SIGNATURE_MAX];
    if (!a->result->has_failed) return nullptr;
    outcome_signature(outcome, signature);
    const struct known_entry *until = a->job->until;
    return until != nullptr && known_accepts(until, signature, &outcome->result.circumstances)
               ? nullptr
               : outcome;
}

static bool count_harmless_attempt(void *context, const struct known_entry *entry) {
    struct attempts *a = context;
    a->result->accepted[entry - a->job->known->entries] += entry != a->counted;
    a->counted = entry;
    simulator_stop(a->simulator);
    return true;
}

static void run_attempts(struct attempts a, const struct outcome *(*attempt)(void *context)) {
    a.result->outcome.ignored = first_ignored(a.job);
    harmless_loop_run(&(struct harmless_loop){.known = a.job->known,
                                              .ignored = &a.result->outcome.ignored,
                                              .run = attempt,
                                              .on_ignored = count_harmless_attempt,
                                              .context = &a});
}

bool job_pass_known(const struct job *job, struct job_result *r) {
    const struct known_entry *entry =
        r->has_finding ? known_find(job->known, &r->outcome) : nullptr;
    if (entry == nullptr) return false;
    r->accepted[entry - job->known->entries]++;
    r->known = entry;
    r->has_failed = r->has_died = r->has_finding = false;
    r->outcome = (struct outcome){0};
    memset(&r->description, 0, sizeof r->description);
    return true;
}

void job_count_known(const struct job_result *r, const struct known_list *known) {
    for (size_t i = 0; known != nullptr && i < known->count; i++)
        known->entries[i].count += r->accepted[i];
}

/* ---- choices ---- */

static const struct outcome *attempt_choices(void *context) {
    const struct attempts *a = context;
    struct outcome *outcome = &a->result->outcome;
    struct choices choices = a->job->choices;
    struct cluster_config config = a->job->config;
    config.ignored = outcome->ignored;
    if (choices.record != nullptr) choices.record->count = 0;
    run_execute(a->simulator, &config, &choices, &outcome->result);
    outcome_name_checks(outcome, a->job->named);
    a->result->has_failed = a->result->has_finding = outcome_classify(outcome);
    return failure_to_pass(a);
}

static void run_choices(const struct job *job, struct simulator *s, struct observer *observer,
                        struct job_result *out) {
    s->description = &out->description;
    if (job->campaign != nullptr) slice_run_after(job->campaign, s, &(uint64_t){0});
    s->cluster->observer = observer;
    run_attempts((struct attempts){job, s, out, nullptr}, attempt_choices);
}

/* ---- a scenario ---- */

/* The run passes only if the expected check fires. */
static void expect_violation(const struct job *job, struct play_result *play) {
    const struct violation *v = &play->violation;
    if (play->outcome == PLAY_VIOLATED && v->check == job->check) {
        play->outcome = PLAY_PASSED;
    } else if (play->outcome == PLAY_PASSED) {
        play->outcome = PLAY_UNMET;
        snprintf(play->text, sizeof play->text, "every check held");
    }
}

static struct player player;

const char *job_name_of(const void *scenario, uint64_t operation) {
    text_id name = client_history_name(&player.history, operation);
    return name == 0 ? nullptr : scenario_text(scenario, name);
}

struct play_call {
    const struct job *job;
    struct simulator *simulator;
    struct play_options options;
    struct play_result *result;
};

static void call_player(void *context) {
    struct play_call *a = context;
    scenario_play(&player, a->simulator, a->job->scenario, &a->options, a->result);
}

/* A crash that the scenario expects ends the run, but not the process. */
static void play_expecting_crash(struct play_call *a) {
    struct crash crash;
    const struct cluster *c = a->simulator->cluster;
    int signal_number = (a->job->is_unforked ? crash_trap_play_unforked : crash_trap_play)(
        a->simulator, call_player, a, a->job->hang_seconds, &crash);
    if (signal_number == 0) return;
    a->result->steps = c->steps;
    a->result->clock_us = c->clock_us;
    a->result->digest = c->digest;
    if (signal_number != SIGVTALRM) return;
    a->result->outcome = PLAY_UNMET;
    snprintf(a->result->text, sizeof a->result->text, "a node hangs");
}

void judged_add(struct judged *sum, const struct judged *more) {
    case_counts_add(&sum->cases, &more->cases);
    sum->has_lost_track |= more->has_lost_track;
    sum->has_stopped_clients |= more->has_stopped_clients;
    sum->enabled = more->enabled;
    sum->ignored = more->ignored;
    sum->level = more->level;
}

/* A statement may have failed only because raftsim has stopped the clients. A skip has its own reason. */
static void excuse_stopped_clients(const struct job *job, const struct cluster *c,
                                   struct play_result *play) {
    if (!c->has_stopped_clients ||
        (play->outcome != PLAY_UNMET && play->outcome != PLAY_IMPOSSIBLE) ||
        requirement_unmet(job->scenario, &(struct subject){.impl = job->impl}, play) != nullptr)
        return;
    struct text t = text_begin(play->text, sizeof play->text);
    play->outcome = PLAY_UNDECIDED;
    cluster_explain_stopped_clients(c, &t);
}

static void play_seed(const struct job *job, struct simulator *s, struct job_result *out) {
    struct play_call a = {.job = job, .simulator = s, .result = &out->play};
    a.options.seed = out->seed;
    a.options.observe = job->observe;
    a.options.ignored = &out->outcome.ignored;
    if (job->observer == nullptr) a.options.allocated_bytes = leak_check_allocated_bytes;
    a.options.is_lenient = job->verdict != JOB_AS_WRITTEN;
    if (job->verdict == JOB_VIOLATED) a.options.awaited = 1 + job->check;
    if (!a.options.is_lenient && scenario_find(job->scenario, FORM_DEATH) != nullptr)
        play_expecting_crash(&a);
    else call_player(&a);
    if (scenario_find(job->scenario, FORM_DEATH) == nullptr)
        excuse_stopped_clients(job, s->cluster, &out->play);
    if (job->verdict == JOB_VIOLATED) expect_violation(job, &out->play);
}

static void count_play(const struct simulator *s, struct job_result *out) {
    out->runs++;
    out->ignored_harm += checks_have_ignored_harm(s->checks);
    judged_add(&out->judged,
               &(struct judged){*checks_cases(s->checks), checks_lost_track(s->checks) != nullptr,
                                checks_enabled(s->checks), s->cluster->config.ignored,
                                s->cluster->level, s->cluster->has_stopped_clients});
    result_warnings_add(&out->warnings, s->cluster->results.items, s->cluster->results.count);
    out->steps += out->play.steps;
    out->clock_us += out->play.clock_us;
}

/* Runs of the same seed allocate the same memory. A leak grows with every run, but at first so does
 * the cache of freed blocks, which glibc counts as allocated. The leak is therefore the smallest
 * growth over many runs, and one run without growth settles it. */
static void find_leaks(const struct job *job, struct simulator *s, struct job_result *out) {
    constexpr int PLAYS = 50;
    uint64_t before = 0;
    out->leaked_bytes = UINT64_MAX;
    for (int i = 0; i < PLAYS && out->leaked_bytes > 0; i++) {
        play_seed(job, s, out);
        if (out->play.outcome != PLAY_PASSED) return;
        cluster_stop(s->cluster);
        uint64_t bytes = leak_check_allocated_bytes(), growth = bytes > before ? bytes - before : 0;
        if (i > 0 && growth < out->leaked_bytes) out->leaked_bytes = growth;
        before = bytes;
    }
}

/* The allocator would give the second run the same addresses as the first, which would hide a node
 * that depends on them. Other blocks therefore occupy those addresses first. */
static void play_twice(const struct job *job, struct simulator *s, struct job_result *out) {
    constexpr int BLOCKS = 512;
    constexpr int SIZE_STEP = 16;
    void *volatile blocks[BLOCKS];
    play_seed(job, s, out);
    out->first_digest = out->play.digest;
    cluster_stop(s->cluster);
    for (size_t i = 0; i < BLOCKS; i++) blocks[i] = malloc((i + 1) * SIZE_STEP);
    play_seed(job, s, out);
    for (size_t i = 0; i < BLOCKS; i++) free(blocks[i]);
}

/* `out` shows the seed and the statement in progress, in case the process dies. */
static void play_earlier_seeds(const struct job *job, struct simulator *s, struct job_result *out) {
    uint64_t count = job->after != nullptr ? seed_list_count(job->after) : 0;
    out->outcome.ignored = first_ignored(job);
    for (uint64_t i = 0; i < count; i++) {
        out->seed = seed_list_at(job->after, i);
        play_seed(job, s, out);
        simulator_stop(s);
    }
}

static enum outcome_kind kind_of_play(const struct play_result *play) {
    if (play->outcome == PLAY_UNMET) return OUTCOME_UNMET;
    if (play->outcome == PLAY_IMPOSSIBLE) return OUTCOME_IMPOSSIBLE;
    return play->violation.is_found ? outcome_kind_of(play->violation.message) : OUTCOME_UNDECIDED;
}

static const struct outcome *attempt_play(void *context) {
    const struct attempts *a = context;
    struct job_result *out = a->result;
    const struct violation *v = &out->play.violation;
    if (a->job->finds_leaks) find_leaks(a->job, a->simulator, out);
    else if (a->job->is_repeated) play_twice(a->job, a->simulator, out);
    else play_seed(a->job, a->simulator, out);
    out->has_failed = out->play.outcome != PLAY_PASSED;
    out->has_finding = v->is_found;
    out->outcome.kind = kind_of_play(&out->play);
    out->outcome.result =
        (struct run_result){.violation = *v,
                            .steps = out->play.steps,
                            .digest = out->play.digest,
                            .circumstances = circumstances_of(&out->place.circumstances, v)};
    outcome_name_checks(&out->outcome, a->job->named);
    return failure_to_pass(a);
}

static void describe_play(const struct simulator *s, struct job_result *out) {
    const struct violation *v = &out->play.violation;
    struct run_result *r = &out->outcome.result;
    if (!out->has_failed && !v->is_found) return;
    struct text reason = text_begin(r->reason, sizeof r->reason);
    text_add(&reason, "%s", out->play.text);
    /* The report of a shrunk scenario describes a stall that the scenario expects. */
    if (v->is_found && v->check == CHECK_PROGRESS) describe_stall(s->cluster, &out->description);
    else describe_cluster(s->cluster, &out->description);
    struct text table = text_begin(out->table, sizeof out->table);
    node_table(s->cluster, &table);
}

static void play_seeds(const struct job *job, struct simulator *s, struct observer *observer,
                       struct job_result *out) {
    s->cluster->place = s->place;
    s->screens_stalls = job->screens_stalls;
    play_earlier_seeds(job, s, out);
    s->cluster->observer = observer;
    for (out->seed = job->first;; out->seed++) {
        run_attempts((struct attempts){job, s, out, nullptr}, attempt_play);
        count_play(s, out);
        if (out->seed == job->last || (out->has_failed && !job_pass_known(job, out))) break;
        simulator_stop(s);
    }
    describe_play(s, out);
}

/* ---- processes ---- */

void job_run_in_child(const struct job *job, struct job_result *out) {
    const bool is_scenario = job->scenario != nullptr;
    struct simulator s;
    struct trace trace;
    struct observer *observer = job->observer;
    supervisor_simulator_new(
        &s, job->impl, is_scenario && job->enabled == 0 ? CHECK_ALL : job->enabled, &out->place);
    if (job->passes_warnings) s.warnings = &out->passed;
    assert(job->trace == nullptr || job->known == nullptr);
    if (job->trace != nullptr) {
        trace = *job->trace;
        if (is_scenario) trace.names = (struct operation_names){job_name_of, job->scenario};
        trace.observer.next = observer;
        observer = &trace.observer;
    }
    if (job->log_history != nullptr) observer = log_history_begin(job->log_history, observer);
    if (is_scenario) play_seeds(job, &s, observer, out);
    else run_choices(job, &s, observer, out);
    struct run_result *result = &out->outcome.result;
    if (job->trace != nullptr)
        trace_explain(&trace, s.cluster, &result->violation, &out->description);
    if (is_scenario) out->play.violation = result->violation; /* The trace has added evidence. */
    if (job->conclude != nullptr) job->conclude(job->observer, s.cluster, result);
    if (job->machines != nullptr) checks_describe_machines(s.checks, job->machines);
    simulator_free(&s);
}

/* The child has not counted the seed during which it died. */
void job_record_crash(const struct subprocess *child, struct job_result *r) {
    r->has_failed = r->has_died = r->has_finding = true;
    /* A death after the end of a run replaces its finding. */
    r->outcome = (struct outcome){.nodes = r->outcome.nodes, .ignored = r->outcome.ignored};
    r->outcome.seed = r->seed;
    supervisor_report(child, &r->place, &r->outcome);
    snprintf(r->description.backtrace, sizeof r->description.backtrace, "%.*s",
             CRASH_FRAMES_SIZE - 1, child->progress->crash.frames);
    r->runs++;
    r->play.steps = r->place.step;
    r->steps += r->play.steps;
}

struct shared_job {
    const struct job *job;
    struct job_result *result;
};

static void run_shared_job(void *context) {
    const struct shared_job *s = context;
    job_run_in_child(s->job, s->result);
}

static void clear_results(const struct job *job, struct job_result *r) {
    memset(r, 0, sizeof *r);
    r->seed = job->first;
    r->outcome.nodes = job->config.nodes;
    if (job->choices.record != nullptr) job->choices.record->count = 0;
    if (job->trace != nullptr && job->trace->ring != nullptr) job->trace->ring->count = 0;
}

static bool supervise_job(const struct job *job, struct job_result *shared) {
    struct subprocess child = {.work = run_shared_job,
                               .context = &(struct shared_job){job, shared},
                               .progress = &shared->progress,
                               .hang_seconds = job->hang_seconds,
                               .is_quiet = job->is_quiet};
    uint32_t kills = 0;
    for (;; kills++) {
        clear_results(job, shared);
        if (kills > 0 && job->log_history != nullptr)
            memset(job->log_history, 0, sizeof *job->log_history);
        if (supervisor_start(&child)) subprocess_supervise(&child);
        if (!supervisor_was_killed_externally(&child) || kills == CAMPAIGN_KILLS_MAX) break;
    }
    if (child.state == SUBPROCESS_DIED || child.state == SUBPROCESS_HUNG)
        job_record_crash(&child, shared);
    shared->outcome.kills = kills;
    return child.state != SUBPROCESS_FAILED && !interrupt_signal;
}

/* Nodes log only in an observed run. The history is in shared memory, so that it survives a crash. */
bool job_run_shared(const struct job *job, struct job_result *shared) {
    if ((job->trace == nullptr && job->observer == nullptr) || job->first != job->last)
        return supervise_job(job, shared);
    struct job logged = *job;
    logged.log_history = shared_memory_new(sizeof *logged.log_history);
    const bool is_done = logged.log_history != nullptr && supervise_job(&logged, shared);
    if (is_done && shared->has_finding)
        log_history_describe(logged.log_history, &shared->outcome.result.violation,
                             shared->outcome.place.node, &shared->description);
    shared_memory_free(logged.log_history, sizeof *logged.log_history);
    return is_done;
}

bool job_run(const struct job *job, struct job_result *out) {
    if (job->is_unforked) {
        clear_results(job, out);
        confine_call(run_shared_job, &(struct shared_job){job, out});
        return true;
    }
    struct job_result *shared = shared_memory_new(sizeof *shared);
    if (shared == nullptr) return false;
    bool is_good = job_run_shared(job, shared);
    *out = *shared;
    shared_memory_free(shared, sizeof *shared);
    return is_good;
}

struct ignored job_find_ignored(struct job job, const struct known_list *known) {
    static struct job_result result;
    job.known = known;
    job.last = job.first;
    job.trace = nullptr;
    job.is_quiet = true;
    job.is_unforked = false;
    return known_has_harmless(known) && job_run(&job, &result) ? result.outcome.ignored
                                                               : first_ignored(&job);
}
