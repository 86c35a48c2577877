/* scenario_job.c - runs the seeds of a job, and compares each result with the expected one. */
#include "scenario_job.h"

#include <assert.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/interrupt.h"
#include "base/os/leak_check.h"
#include "base/os/shared_memory.h"
#include "crash_trap.h"
#include "run/scenario/node_table.h"

/* ---- the verdict ---- */

/* The run passes only if the expected check fires. */
static void expect_violation(const struct scenario_job *job, struct play_result *play) {
    const struct violation *v = &play->violation;
    if (play->outcome == PLAY_VIOLATED && v->check == job->check) {
        play->outcome = PLAY_PASSED;
    } else if (play->outcome == PLAY_PASSED) {
        play->outcome = PLAY_UNMET;
        snprintf(play->text, sizeof play->text, "every check held");
    }
}

static check_set checks_of(const struct scenario_job *job) {
    return job->enabled != 0 ? job->enabled : CHECK_ALL;
}

/* ---- runs ---- */

static struct player player;

const char *scenario_job_name_of(const void *scenario, uint64_t operation) {
    text_id name = client_history_name(&player.history, operation);
    return name == 0 ? NULL : scenario_text(scenario, name);
}

struct play_call {
    const struct scenario_job *job;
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

static void play_seed(const struct scenario_job *job, struct simulator *s,
                      struct scenario_job_result *out) {
    struct play_call a = {.job = job, .simulator = s, .result = &out->play};
    a.options.seed = out->seed;
    a.options.observe = job->observe;
    a.options.is_lenient = job->verdict != JOB_AS_WRITTEN;
    if (job->verdict == JOB_VIOLATED) a.options.awaited = 1 + job->check;
    if (!a.options.is_lenient && scenario_find(job->scenario, FORM_DEATH) != NULL)
        play_expecting_crash(&a);
    else call_player(&a);
    if (job->verdict == JOB_VIOLATED) expect_violation(job, &out->play);
    out->runs++;
    out->steps += out->play.steps;
    out->clock_us += out->play.clock_us;
}

/* Runs of the same seed allocate the same memory. A leak grows with every run, but at first so does
 * the cache of freed blocks, which glibc counts as allocated. The leak is therefore the smallest
 * growth over many runs, and one run without growth settles it. */
static void find_leaks(const struct scenario_job *job, struct simulator *s,
                       struct scenario_job_result *out) {
    enum { PLAYS = 50 };
    uint64_t before = 0;
    out->leaked_bytes = UINT64_MAX;
    while (out->runs < PLAYS && out->leaked_bytes > 0 && !scenario_job_has_failed(out)) {
        play_seed(job, s, out);
        cluster_stop(s->cluster);
        uint64_t bytes = leak_check_allocated_bytes(), growth = bytes > before ? bytes - before : 0;
        if (out->runs > 1 && growth < out->leaked_bytes) out->leaked_bytes = growth;
        before = bytes;
    }
}

/* The allocator would give the second run the same addresses as the first, which would hide a node
 * that depends on them. Other blocks therefore occupy those addresses first. */
static void play_twice(const struct scenario_job *job, struct simulator *s,
                       struct scenario_job_result *out) {
    enum { BLOCKS = 512, SIZE_STEP = 16 };
    void *volatile blocks[BLOCKS];
    play_seed(job, s, out);
    out->first_digest = out->play.digest;
    cluster_stop(s->cluster);
    for (size_t i = 0; i < BLOCKS; i++) blocks[i] = malloc((i + 1) * SIZE_STEP);
    play_seed(job, s, out);
    for (size_t i = 0; i < BLOCKS; i++) free(blocks[i]);
}

/* `out` shows the seed and the statement in progress, in case the process dies. */
static void play_earlier_seeds(const struct scenario_job *job, struct simulator *s,
                               struct scenario_job_result *out) {
    uint64_t count = job->after != NULL ? seed_list_count(job->after) : 0;
    for (uint64_t i = 0; i < count; i++) {
        out->seed = seed_list_at(job->after, i);
        play_seed(job, s, out);
        out->runs = out->steps = out->clock_us = 0;
    }
}

static void play_seeds(const struct scenario_job *job, struct simulator *s,
                       struct scenario_job_result *out) {
    struct trace trace;
    s->cluster->place = s->place;
    s->screens_stalls = job->screens_stalls;
    play_earlier_seeds(job, s, out);
    s->cluster->observer = job->observer;
    if (job->trace != NULL) {
        trace = *job->trace;
        trace.names = (struct operation_names){scenario_job_name_of, job->scenario};
        s->cluster->observer = &trace.observer;
    }
    out->seed = job->first;
    if (job->finds_leaks) find_leaks(job, s, out);
    else if (job->is_repeated) play_twice(job, s, out);
    else play_seed(job, s, out);
    while (!scenario_job_has_failed(out) && out->seed < job->last) {
        out->seed++;
        play_seed(job, s, out);
    }
    if (job->machines != NULL) checks_describe_machines(s->checks, job->machines);
    if (!scenario_job_has_failed(out) && !out->play.violation.is_found) return;
    struct text table = text_begin(out->table, sizeof out->table);
    /* The report of a shrunk scenario describes a stall that the scenario expects. */
    const struct violation *v = &out->play.violation;
    if (v->is_found && v->check == CHECK_PROGRESS) describe_stall(s->cluster, &out->description);
    else describe_cluster(s->cluster, &out->description);
    node_table(s->cluster, &table);
    if (job->trace != NULL)
        trace_explain(&trace, s->cluster, &out->play.violation, &out->description);
}

bool scenario_job_run_unforked(const struct scenario_job *job, struct scenario_job_result *out) {
    struct simulator s;
    memset(out, 0, sizeof *out);
    if (!simulator_new(&s, job->impl, checks_of(job))) return os_fail_allocation();
    struct scenario_job unforked = *job;
    unforked.is_unforked = true;
    play_seeds(&unforked, &s, out);
    simulator_free(&s);
    return true;
}

/* ---- processes ---- */

void scenario_job_run_in_child(const struct scenario_job *job, struct scenario_job_result *out) {
    struct simulator s;
    supervisor_simulator_new(&s, job->impl, checks_of(job), &out->place);
    play_seeds(job, &s, out);
    simulator_free(&s);
}

/* The child has not counted the seed during which it died. */
void scenario_job_record_crash(const struct subprocess *child, struct scenario_job_result *r) {
    r->has_died = true;
    r->finding = (struct finding){.seed = r->seed};
    supervisor_report(child, &r->place, &r->finding);
    r->runs++;
    r->play.steps = r->place.step;
    r->steps += r->play.steps;
}

struct shared_job {
    const struct scenario_job *job;
    struct scenario_job_result *result;
};

static void clear_result(void *context) {
    const struct shared_job *s = context;
    memset(s->result, 0, sizeof *s->result);
}

static void run_shared_job(void *context) {
    const struct shared_job *s = context;
    scenario_job_run_in_child(s->job, s->result);
}

bool scenario_job_run_shared(const struct scenario_job *job, struct scenario_job_result *shared) {
    struct subprocess child = {.work = run_shared_job,
                               .context = &(struct shared_job){job, shared},
                               .progress = &shared->progress,
                               .hang_seconds = job->hang_seconds,
                               .is_quiet = job->is_quiet};
    supervisor_run(&child, clear_result);
    if (child.state == SUBPROCESS_DIED || child.state == SUBPROCESS_HUNG)
        scenario_job_record_crash(&child, shared);
    return child.state != SUBPROCESS_FAILED && !interrupt_signal;
}

bool scenario_job_run(const struct scenario_job *job, struct scenario_job_result *out) {
    struct scenario_job_result *shared = shared_memory_new(sizeof *shared);
    if (shared == NULL) return false;
    bool is_good = scenario_job_run_shared(job, shared);
    *out = *shared;
    shared_memory_free(shared, sizeof *shared);
    return is_good;
}
