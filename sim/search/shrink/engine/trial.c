/* trial.c - runs candidates as the tasks of a pool, and decides on their results in order.
 *
 * A worker does not trap crashes: its death or hang is the outcome of its trial. */
#include "trial.h"

#include <signal.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/limit.h"
#include "base/common/shortage.h"
#include "base/os/clock.h"
#include "node/catalog/node_facts.h"
#include "search/campaign/crash_trap.h"

constexpr int HANG_SECONDS = 5;

struct trial_search {
    struct trials *trials;
    const struct trial_series *series;
    size_t next, end, accepted; /* Indexes of candidates. */
};

/* ---- work ---- */

constexpr int SLOW_START_STEPS = 600;

void trials_count(struct trials *t, struct budget *budget, uint64_t steps) {
    /* Starting and stopping a cluster takes about as long as so many steps. */
    constexpr int START_STEPS = 40;
    const struct node_impl *impl = t->simulator->cluster->impl;
    t->steps += steps;
    steps += node_facts(impl)->starts_slowly && node_facts(impl)->start_steps == 0
                 ? SLOW_START_STEPS
                 : START_STEPS;
    t->replays++;
    budget->spent += steps * node_facts(impl)->event_cost_us;
    if (t->progress != nullptr) t->progress(t->context, *budget);
}

/* A worker that has died must be replaced. */
static void count_trial(struct trials *t, struct budget *budget, const struct trial *trial) {
    constexpr int DEATH_US = 3000;
    constexpr int HANG_US = 3000000;
    int signal_number = trial->failure.signal_number;
    if (signal_number == SIGVTALRM) budget->spent += HANG_US;
    else if (signal_number != 0 && t->worker_count > 0) budget->spent += DEATH_US;
    trials_count(t, budget, trial->steps);
}

bool trials_are_over(const struct trials *t, struct budget budget) {
    if (t->is_ending) return false;
    if (t->has_given_up) return true;
    return (budget.limit > 0 && budget.spent >= budget.limit) ||
           (t->stops != nullptr && *t->stops) || (t->until > 0 && clock_seconds() > t->until);
}

/* ---- rejected candidates ---- */

static uint64_t *place_of(struct trials *t, uint64_t hash) {
    size_t i = hash % TRIAL_REJECTED_MAX;
    while (t->rejected[i] != 0 && t->rejected[i] != hash) i = (i + 1) % TRIAL_REJECTED_MAX;
    return &t->rejected[i];
}

/* Nothing is evicted, because a candidate is looked up both ahead of time and in its turn. */
static void reject(struct trials *t, uint64_t hash) {
    if (t->rejected_count == (size_t)TRIAL_REJECTED_MAX / 4 * 3) return;
    *place_of(t, hash) = hash;
    t->rejected_count++;
}

void trials_forget(struct trials *t) {
    if (t->rejected_count > 0) memset(t->rejected, 0, sizeof t->rejected);
    t->rejected_count = 0;
}

/* ---- one trial ---- */

struct execution {
    struct trial *trial;
    struct simulator *simulator;
};

static void execute(void *context) {
    const struct execution *e = context;
    struct simulator *s = e->simulator;
    struct trial *t = e->trial;
    s->screens_stalls = t->screens_stalls;
    s->events_max = &t->events_max;
    t->place = (struct cluster_place){0};
    s->place = s->cluster->place = &t->place;
    s->skips_liveness = t->skips_liveness;
    s->warnings = t->passes_warnings ? &t->warnings : nullptr;
    t->has_begun = true;
    t->failure = signature_of(s, t->run(s, t->data), 0, nullptr);
    t->events = s->cluster->events;
    t->steps = s->cluster->steps;
    FOR_EACH_NODE (id, cluster_ids(s->cluster))
        t->steps +=
            s->cluster->processes[id].start_count * node_facts(s->cluster->impl)->start_steps;
    t->has_ended = true;
}

static void record_death(struct trial *t, int signal_number, const struct crash *crash) {
    t->failure = signature_of_death(signal_number, crash, &t->place,
                                    t->passes_warnings ? &t->warnings : nullptr);
    t->events = t->steps = t->place.step;
}

static void run_here(struct simulator *s, struct trial *t, const struct signature *wanted) {
    struct crash crash;
    struct execution e = {t, s};
    struct cluster_place *place = s->place;
    struct passed_warnings *warnings = s->warnings;
    int signal_number = signature_trap(wanted, s, execute, &e, HANG_SECONDS, &crash);
    s->events_max = nullptr;
    s->skips_liveness = false;
    s->warnings = warnings;
    s->place = s->cluster->place = place;
    if (signal_number != 0) record_death(t, signal_number, &crash);
}

/* The nodes stop after their own trial, so that a crash there cannot be blamed on the next one. */
static void run_in_worker(void *context, void *state) {
    static struct simulator s;
    const struct simulator *model = ((const struct trial_search *)context)->trials->simulator;
    struct trial *t = state;
    if (s.cluster == nullptr) {
        t->has_new_worker = true;
        subprocess_set_quiet(true);
        supervisor_simulator_new(&s, model->cluster->impl, model->enabled, nullptr);
    }
    execute(&(struct execution){t, &s});
    simulator_stop(&s);
}

/* An unexpected crash may come from what earlier trials have left in the worker, which depends on the
 * number of workers. A new worker then repeats the trial. */
static bool record_crash(void *context, void *state, const struct subprocess *worker) {
    const struct signature *wanted = ((const struct trial_search *)context)->series->wanted;
    struct trial *t = state;
    if (t->has_ended) return false;
    if (worker->state == SUBPROCESS_HUNG) {
        record_death(t, SIGVTALRM, &(struct crash){0});
        return false;
    }
    struct crash crash = worker->progress->crash;
    crash.exit_status = worker->exit_status;
    /* The node may have overwritten the terminators. */
    crash.site[sizeof crash.site - 1] = crash.assertion[sizeof crash.assertion - 1] = 0;
    record_death(t, worker->signal != 0 ? worker->signal : CRASH_TRAP_EXITED, &crash);
    if (t->has_new_worker || (t->has_begun && signature_matches(&t->failure, wanted))) return false;
    t->has_new_worker = true;
    return true;
}

static void cancel(void *state) { ((struct trial *)state)->events_max = 0; }

/* ---- the search ---- */

static bool is_over(void *context) {
    const struct trial_search *s = context;
    return trials_are_over(s->trials, *s->series->budget);
}

/* A candidate that runs much longer than the best one has usually fallen into a storm of messages.
 * The slack lets a short scenario trade its statements for an election or a `settle`. */
static uint64_t events_max_of(const struct trial_series *s) {
    constexpr int FACTOR = 2;
    constexpr int SLACK = 1000;
    return s->events == 0 ? UINT64_MAX : FACTOR * s->events + SLACK;
}

static bool prepare_next(void *context, void *state) {
    struct trial_search *s = context;
    struct trial *t = state;
    t->run = s->series->run;
    t->screens_stalls = s->trials->simulator->screens_stalls;
    t->passes_warnings = s->trials->simulator->warnings != nullptr;
    while (s->next < s->end && !is_over(s)) {
        t->index = s->next++;
        t->events_max = events_max_of(s->series);
        t->skips_liveness = false;
        t->hash = s->series->prepare(s->series->context, t->index, t);
        if (t->hash != 0 && *place_of(s->trials, t->hash) == 0) return true;
    }
    return false;
}

/* A node fails over a limit of its files as over any other error. All other limits of raftsim leave
 * a run undecided, or have a signature of their own. */
static bool is_at_file_limit(const struct signature *f) {
    return strstr(f->sentence, LIMIT_WORDS) != nullptr;
}

static void note_near_miss(struct near_miss *best, const struct trial *t) {
    const struct signature *f = &t->failure;
    if (!f->is_found || f->signal_number != 0 || f->check == CHECK_PROGRESS) return;
    if (!best->failure.is_found || t->steps < best->steps)
        *best = (struct near_miss){*f, t->index, t->steps};
}

/* Returns true if the search continues. */
static bool decide(void *context, const void *state) {
    struct trial_search *s = context;
    const struct trial_series *series = s->series;
    const struct trial *t = state;
    if (*place_of(s->trials, t->hash) != 0) return true; /* An equal candidate ran beside it. */
    bool is_wanted = signature_matches(&t->failure, series->wanted) &&
                     (!is_at_file_limit(&t->failure) || is_at_file_limit(series->wanted));
    bool is_best = is_wanted && (series->accept == nullptr || series->accept(series->context, t));
    if (is_best) s->accepted = t->index;
    else reject(s->trials, t->hash);
    if (!is_wanted) note_near_miss(&s->trials->near_miss, t);
    count_trial(s->trials, series->budget, t);
    return !is_best && !is_over(s);
}

static void search_here(struct trial_search *s, size_t trial_size) {
    struct trial *t = malloc(trial_size);
    if (t == nullptr) shortage_exit("try a candidate");
    while (prepare_next(s, t)) {
        run_here(s->trials->simulator, t, s->series->wanted);
        if (!decide(s, t)) break;
    }
    free(t);
}

static void search_in_workers(struct trial_search *s, size_t trial_size) {
    /* A search rarely rejects more candidates in a row. */
    constexpr int WORKERS_MAX = 16;
    constexpr int TRIALS_PER_WORKER = 3;
    /* The heartbeat of a run comes every 1,024 events, and a loaded machine is many times slower. */
    constexpr int US_PER_SECOND = 1000000;
    constexpr int SILENT_EVENTS = 100 * 1024;
    struct trials *t = s->trials;
    const uint32_t workers = t->worker_count < WORKERS_MAX ? t->worker_count : WORKERS_MAX;
    const uint32_t silent_us =
        SILENT_EVENTS * node_facts(t->simulator->cluster->impl)->event_cost_us;
    const struct worker_pool pool = {.workers = workers,
                                     .tasks_max = workers * TRIALS_PER_WORKER,
                                     .hang_seconds = HANG_SECONDS + silent_us / US_PER_SECOND,
                                     .state_size = trial_size,
                                     .context = s,
                                     .kept = &t->workers,
                                     .next = prepare_next,
                                     .run = run_in_worker,
                                     .crashed = record_crash,
                                     .merge = decide,
                                     .is_over = is_over,
                                     .cancel = cancel};
    if (!worker_pool_run(&pool)) subprocess_fail();
}

size_t trials_search(struct trials *t, const struct trial_series *series, size_t first,
                     size_t end) {
    struct trial_search s = {
        .trials = t, .series = series, .next = first, .end = end, .accepted = end};
    const size_t trial_size = sizeof(struct trial) + series->data_size;
    t->near_miss.failure.is_found = false;
    if (t->worker_count == 0) search_here(&s, trial_size);
    else search_in_workers(&s, trial_size);
    return s.accepted;
}

void trials_close(struct trials *t) { worker_set_close(&t->workers); }
