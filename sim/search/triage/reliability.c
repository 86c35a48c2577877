/* reliability.c - runs one seed after the other, until the rate of failures is known well enough. */
#include "reliability.h"

#include <inttypes.h>

#include "base/os/interrupt.h"
#include "base/os/terminal/progress_line.h"
#include "base/os/warning.h"
#include "node/catalog/node_facts.h"
#include "search/campaign/confirmation.h"
#include "search/campaign/worker_pool.h"

enum {
    TRIALS_MIN = 8,
    TRIALS_USUAL = 32,
    TRIALS_MAX = 500,
    FAILURES_WANTED = 10,
    WORK_MAX = 20 * 1000 * 1000, /* In estimated microseconds (node_cost.h). */
    START_STEPS = 3000           /* Starting a process and its nodes takes about as long. */
};

static bool needs_trial(const struct reliability *r, uint64_t work) {
    if (r->trials < TRIALS_MIN) return true;
    if (work >= WORK_MAX || r->trials == TRIALS_MAX) return false;
    return r->trials < TRIALS_USUAL || r->failures < FAILURES_WANTED;
}

/* A failure of another check may be that of another bug. */
static bool fails_alike(const struct job_result *a, const struct job_result *b) {
    if (a->play.broken != b->play.broken) return false;
    if (a->has_died || b->has_died) return a->has_died == b->has_died;
    return a->play.outcome == b->play.outcome && a->play.violation.check == b->play.violation.check;
}

/* The rate counts two further trials as passed, because it is only an estimate. A replay gets about as
 * much work as the trials had, at most. */
static void choose_seeds(struct reliability *r) {
    const double miss_wanted = 0.001, miss_max = 0.01;
    const double pass_rate = 1 - (double)r->failures / (r->trials + 2);
    const uint32_t seeds_max = r->trials > TRIALS_USUAL ? r->trials : TRIALS_USUAL;
    double miss = pass_rate;
    r->seeds = 1;
    r->is_reliable = r->failures == r->trials && r->trials >= TRIALS_USUAL;
    if (r->is_reliable || r->failures == 0) return;
    for (; miss > miss_wanted && r->seeds < seeds_max; r->seeds++) miss *= pass_rate;
    r->is_reliable = miss <= miss_max;
}

/* ---- the trials, as tasks of one worker ---- */

struct measurement {
    struct job job;
    const struct job_result *failure;
    struct reliability *out;
    uint64_t work;
    uint64_t failed_seed; /* That of the last trial that has failed alike. */
    struct progress_line line;
};

static bool next_trial(void *context, void *state) {
    struct measurement *m = context;
    ((struct job_result *)state)->seed = m->job.first + 1 + m->out->trials;
    if (progress_line_is_due(&m->line))
        progress_line_show(&m->line, "trying other seeds: %" PRIu32 " of %" PRIu32 " fail",
                           m->out->failures, m->out->trials);
    return needs_trial(m->out, m->work);
}

static void run_reliability_trial(void *context, void *state) {
    struct job job = ((const struct measurement *)context)->job;
    job.first = job.last = ((const struct job_result *)state)->seed;
    subprocess_set_quiet(true);
    job_run_in_child(&job, state);
}

static bool record_crash(void *context, void *state, const struct subprocess *worker) {
    (void)context;
    job_record_crash(worker, state);
    return false;
}

static bool count_trial(void *context, const void *state) {
    struct measurement *m = context;
    const struct job_result *result = state;
    m->out->trials++;
    if (fails_alike(result, m->failure)) {
        m->out->failures++;
        m->failed_seed = result->seed;
    }
    m->work += (START_STEPS + result->steps) * node_facts(m->job.impl)->event_cost_us;
    if (result->has_died && result->outcome.kind == OUTCOME_HUNG) m->work = WORK_MAX;
    return true;
}

static bool run_trials(struct measurement *m, bool isolates_trials) {
    *m->out = (struct reliability){0};
    m->work = 0;
    progress_line_begin(&m->line);
    const bool has_run =
        worker_pool_run(&(struct worker_pool){.workers = 1,
                                              .tasks_max = 1,
                                              .hang_seconds = m->job.hang_seconds,
                                              .isolates_tasks = isolates_trials,
                                              .state_size = sizeof(struct job_result),
                                              .context = m,
                                              .next = next_trial,
                                              .run = run_reliability_trial,
                                              .crashed = record_crash,
                                              .merge = count_trial});
    progress_line_clear(&m->line);
    return has_run && !interrupt_signal;
}

/* Most trials are meant to fail, so only the last such failure is confirmed. It has had the most runs
 * before it. If it needs them, the count is worthless. */
static bool confirm_trials(struct measurement *m) {
    static struct job_result again;
    struct job job = m->job;
    job.first = job.last = m->failed_seed;
    if (!job_run(&job, &again)) return false;
    if (fails_alike(&again, m->failure)) return true;
    warning_print("kept-test",
                  "nondeterminism: seed %" PRIu64
                  " of the test fails in a process that has run other seeds, but not in a new one; "
                  "state probably leaks from one run into the next",
                  m->failed_seed);
    return run_trials(m, true);
}

/* An executable leaves nothing in its worker but the decoder and the originals of its clients, which are slow to start. */
bool reliability_measure(struct job job, const struct job_result *failure,
                         struct reliability *out) {
    job.known = nullptr;
    job.ignored = &failure->outcome.ignored;
    struct measurement m = {job, failure, out, .work = 0};
    const bool shares_program = jobs_share_process(&job, 1);
    const bool has_run =
        run_trials(&m, !shares_program && !node_facts(job.impl)->has_description) &&
        (!shares_program || out->failures == 0 || confirm_trials(&m));
    choose_seeds(out);
    if (out->seeds < failure->runs) out->seeds = (uint32_t)failure->runs;
    return has_run;
}
