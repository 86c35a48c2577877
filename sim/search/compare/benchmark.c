/* benchmark.c - plays the seeds of the benchmarks in a pool of workers, and counts what each run uses. */
#include "benchmark.h"

#include <stdio.h>
#include <string.h>

#include "base/common/setting.h"
#include "base/os/interrupt.h"
#include "key_value/scenario/kv_commands.h"
#include "node/catalog/needs.h"
#include "run/scenario/requirement.h"
#include "search/campaign/worker_pool.h"

struct benchmark_timing benchmark_timing(const struct node_impl *impl) {
    struct cluster_config config = setting_defaults().config;
    needs_scale(impl, &config);
    return (struct benchmark_timing){config.election_us_min, config.election_us_max,
                                     config.heartbeat_us};
}

struct series {
    const struct campaign *campaign;
    struct benchmark *benchmarks;
};

/* ---- a worker ---- */

struct task {
    struct observer observer; /* It is the first member, so that count_sync() finds the task. */
    size_t index;
    struct benchmark_run run;
    /* Of the run with all checks, and of that without them. Each has an empty signature if there is none. */
    struct benchmark_failure failures[2];
    bool is_checked;
    struct play_result played;
    char needs[BENCHMARK_NEEDS_SIZE]; /* If it is not empty, the run does not count. */
    bool is_impossible, has_hung;
};

static void rule_out(struct task *t, const char *needs) {
    snprintf(t->needs, sizeof t->needs, "%s", needs);
    t->is_impossible = true;
}

/* Returns the bytes on the node's disk, and updates their maximum. */
static uint64_t measure_disk(const struct cluster *c, node_id id, uint64_t figures[FIGURE_COUNT]) {
    const struct files *files = c->disk_driver->files(c, id);
    const uint64_t bytes = files != nullptr
                               ? (uint64_t)FILES_SECTOR * files_sector_count(files, nullptr)
                               : c->disks[id].entry_count * sizeof(struct node_entry);
    if (bytes > figures[FIGURE_DISK_MAX]) figures[FIGURE_DISK_MAX] = bytes;
    return bytes;
}

static void count_sync(struct observer *self, const struct cluster *c, const struct performed *p) {
    uint64_t *figures = ((struct task *)self)->run.figures;
    if (p->action->type != ACTION_SYNC) return;
    figures[FIGURE_SYNCS]++;
    measure_disk(c, p->action->node, figures);
}

static bool is_unanswered(const struct player *p, const struct statement *request) {
    const text_id name = request->form == FORM_READ ? request->value : request->name;
    if (kv_commands_translates(p->simulator->cluster, request))
        return kv_commands_is_pending(p, name);
    return client_history_is_pending(&p->history, p->scenario, name);
}

static uint64_t count_unanswered(const struct player *p, size_t first) {
    uint64_t count = 0;
    for (const struct statement *s = p->scenario->statements + first;
         s < p->scenario->statements + p->next; s++)
        count += (s->form == FORM_PROPOSE || s->form == FORM_READ) && is_unanswered(p, s);
    return count;
}

static bool is_refused_command(const struct player *p, const struct statement *wait) {
    if (wait->form != FORM_ACKNOWLEDGED) return false;
    const struct client_history_command *command =
        client_history_command(&p->history, p->scenario, wait->name);
    return command != nullptr && (command->is_refused || command->has_error);
}

static bool awaits_request(const struct statement *s) {
    return s->clause == CLAUSE_UNTIL &&
           (s->form == FORM_ACKNOWLEDGED || s->form == FORM_READ_VALUE || s->form == FORM_LEADER);
}

/* Plays the statements before `end`, and returns the time that they have taken. A client or an operator who has waited in vain
 * sends the next request, and that wait is left out. The elections and requests of a set-up do not count. */
static uint64_t play_to(struct player *p, size_t end, struct benchmark_run *run) {
    const struct cluster *c = p->simulator->cluster;
    uint64_t time_us = 0;
    for (bool is_setup = false; p->next < end && p->result->outcome == PLAY_PASSED;) {
        const struct statement *s = &p->scenario->statements[p->next];
        const uint64_t from_us = c->clock_us, elections = c->counts[COVERAGE_ELECTION];
        if (statement_has(s, TRAIT_SETUP_MARK)) is_setup = s->form == FORM_SETUP;
        scenario_play_to(p, p->next + 1);
        if (is_setup) continue;
        run->figures[FIGURE_ELECTIONS] += 100 * (c->counts[COVERAGE_ELECTION] - elections);
        run->requests += awaits_request(s);
        if (awaits_request(s) && p->result->outcome == PLAY_UNMET) {
            run->figures[FIGURE_UNSERVED] += 100;
            run->refused += is_refused_command(p, s);
            p->result->outcome = PLAY_PASSED;
        } else {
            time_us += c->clock_us - from_us;
        }
    }
    return time_us;
}

static void measure(struct task *t, struct simulator *s, const struct scenario *scenario) {
    constexpr int EVENTS_MAX = 100 * 1000; /* In a message storm, the time limit may never come. */
    static struct player player;
    struct cluster *c = s->cluster;
    struct play_result *played = &t->played;
    uint64_t *figures = t->run.figures;
    const struct play_options options = {.seed = t->run.seed, .events_max = EVENTS_MAX};
    const size_t first = benchmark_first_measured(scenario);
    scenario_play_begin(&player, s, scenario, &options, played);
    play_to(&player, first, &t->run);
    const char *needs = requirement_of_setup(scenario, played);
    if (needs != nullptr) {
        snprintf(t->needs, sizeof t->needs, "%s", needs);
        return;
    }

    const uint64_t from_us = c->clock_us, packets = c->network.sent_count,
                   bytes = c->network.sent_size;
    t->observer.observe = count_sync;
    c->observer = &t->observer;
    const uint64_t time_us = play_to(&player, scenario->statement_count, &t->run);
    c->observer = nullptr;

    figures[FIGURE_PACKETS] = c->network.sent_count - packets;
    figures[FIGURE_BYTES] = c->network.sent_size - bytes;
    figures[FIGURE_UNANSWERED] = 100 * count_unanswered(&player, first);
    FOR_EACH_NODE (id, cluster_ids(c)) figures[FIGURE_DISK] += measure_disk(c, id, figures);
    t->run.elapsed_us = c->clock_us - from_us;
    t->run.is_at_limit = checks_undecided(s->checks) != nullptr;
    t->run.has_failed = played->violation.is_found || played->broken != 0;
    t->run.has_recovered = played->outcome == PLAY_PASSED;
    if (t->run.has_recovered) figures[FIGURE_TIME] = time_us;
}

/* A run that breaks a promise to the node shows nothing about it. Returns nullptr then. */
static struct benchmark_failure *add_failure(struct task *t) {
    struct benchmark_failure *f = &t->failures[!t->is_checked];
    *f = (struct benchmark_failure){.seed = t->run.seed, .is_checked = t->is_checked};
    return t->played.broken == 0 ? f : nullptr;
}

/* The campaign's checks are left out here, because a benchmark needs none of them. */
static bool is_possible(struct task *t, const struct campaign *c) {
    struct scenario scenario;
    const char *missing = "other settings";
    if (benchmark_scenario(c, t->index, t->run.seed, false, &scenario)) {
        missing = requirement_missing(&scenario,
                                      &(struct subject){.impl = c->impl, .must_be_tested = true});
        scenario_free(&scenario);
    }
    if (missing != nullptr) rule_out(t, missing);
    return missing == nullptr;
}

static void play(struct task *t, const struct campaign *c, bool is_checked) {
    static struct simulator s;
    struct scenario scenario;
    if (s.cluster == nullptr) supervisor_simulator_new(&s, c->impl, CHECK_ALL, nullptr);
    t->is_checked = is_checked;
    if (!benchmark_scenario(c, t->index, t->run.seed, is_checked, &scenario)) {
        rule_out(t, "other settings");
        return;
    }
    measure(t, &s, &scenario);
    struct benchmark_failure *f = t->played.violation.is_found ? add_failure(t) : nullptr;
    if (f != nullptr) {
        struct text signature = text_begin(f->signature, sizeof f->signature);
        violation_add_signature(&signature, &t->played.violation);
    }
    simulator_stop(&s); /* The parent kills this process after its last run. */
    scenario_free(&scenario);
}

/* A violation may be known or old, and must not hide the figures or a later crash. */
static void run_task(void *context, void *state) {
    const struct campaign *c = ((const struct series *)context)->campaign;
    struct task *t = state;
    const struct benchmark_run fresh = t->run;
    subprocess_set_quiet(true);
    subprocess_beat();
    if (!is_possible(t, c)) return;
    play(t, c, true);
    if (!t->played.violation.is_found || t->played.violation.check == CHECK_PANIC) return;
    t->run = fresh;
    play(t, c, false);
}

/* ---- the parent ---- */

static bool next_task(void *context, void *state) {
    const struct series *s = context;
    struct task *t = state;
    for (; t->index < BENCHMARK_COUNT; t->index++) {
        struct benchmark *b = &s->benchmarks[t->index];
        if (b->is_impossible || b->seeds >= b->seeds_wanted) continue;
        t->run.seed = ++b->seeds;
        t->run.figures[FIGURE_TIME] =
            BENCHMARK_LIMIT_TIMEOUTS * benchmark_timing(s->campaign->impl).election_us_min;
        return true;
    }
    return false;
}

/* A run that crashes has not recovered. Hangs take too long to be repeated with each seed and condition. */
static bool record_benchmark_crash(void *context, void *state, const struct subprocess *worker) {
    struct task *t = state;
    struct outcome crash = {0};
    (void)context;
    supervisor_report(worker, &(struct cluster_place){0}, &crash);
    t->run.has_failed = true;
    struct benchmark_failure *f = add_failure(t);
    if (f != nullptr) outcome_signature(&crash, f->signature);
    t->has_hung = worker->state == SUBPROCESS_HUNG;
    if (t->has_hung) rule_out(t, "a node that does not hang");
    return false;
}

static void skip_later_conditions(struct benchmark benchmarks[BENCHMARK_COUNT],
                                  const struct task *t) {
    for (size_t i = t->index + 1; i < BENCHMARK_CELL_COUNT && i != benchmark_healthy(i); i++) {
        struct benchmark *b = &benchmarks[i];
        b->seeds = b->seeds_wanted;
        b->run_count = 0;
        b->is_impossible = true;
        memcpy(b->needs, t->needs, sizeof b->needs);
    }
}

static bool merge_task(void *context, const void *state) {
    const struct task *t = state;
    struct benchmark *benchmarks = ((const struct series *)context)->benchmarks,
                     *b = &benchmarks[t->index];
    if (b->is_impossible) return true;
    for (size_t i = 0; i < 2; i++)
        if (t->failures[i].signature[0] != 0) b->failures[b->failure_count++] = t->failures[i];
    if (t->needs[0] == 0) b->runs[b->run_count++] = t->run;
    else snprintf(b->needs, sizeof b->needs, "%.*s", BENCHMARK_NEEDS_SIZE - 1, t->needs);
    b->is_impossible = t->is_impossible;
    if (b->is_impossible) b->run_count = 0;
    if (t->has_hung) skip_later_conditions(benchmarks, t);
    return true;
}

bool benchmarks_run(const struct campaign *c, struct benchmark benchmarks[BENCHMARK_COUNT]) {
    assert(benchmark_files[BENCHMARK_FILE_COUNT].name == nullptr);
    const struct worker_pool pool = {.workers = c->workers,
                                     .tasks_max = 2 * c->workers,
                                     .hang_seconds = c->hang_seconds,
                                     .state_size = sizeof(struct task),
                                     .context = &(struct series){c, benchmarks},
                                     .next = next_task,
                                     .run = run_task,
                                     .crashed = record_benchmark_crash,
                                     .merge = merge_task};
    return worker_pool_run(&pool) && !interrupt_signal;
}

struct benchmark_figures benchmark_figures(const struct benchmark *b) {
    struct benchmark_figures f = {.runs = b->run_count};
    for (const struct benchmark_run *run = b->runs; run < b->runs + b->run_count; run++) {
        f.unrecovered += !run->has_recovered;
        for (int i = 0; i < FIGURE_COUNT; i++) f.means[i] += run->figures[i];
    }
    for (int i = 0; i < FIGURE_COUNT && f.runs > 0; i++)
        f.means[i] = (f.means[i] + f.runs / 2) / f.runs;
    return f;
}
