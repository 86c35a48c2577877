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
    struct observer observer; /* It is the first member, so that count_action() finds the task. */
    size_t index;
    struct benchmark_run run;
    /* Of the run with all checks, and of that without them. Each has an empty signature if there is none. */
    struct benchmark_failure failures[2];
    bool is_checked;
    struct play_result played;
    char needs[BENCHMARK_NEEDS_SIZE]; /* If it is not empty, the run does not count. */
    bool is_impossible;
};

static void rule_out(struct task *t, const char *needs) {
    snprintf(t->needs, sizeof t->needs, "%s", needs);
    t->is_impossible = true;
}

/* Returns the bytes on the node's disk, and updates their maximum. */
static uint64_t measure_disk(const struct cluster *c, node_id id, uint64_t figures[FIGURE_COUNT]) {
    const struct files *files = c->disk_driver->files(c, id);
    const uint64_t bytes = files != NULL ? (uint64_t)FILES_SECTOR * files_sector_count(files, NULL)
                                         : c->disks[id].entry_count * sizeof(struct node_entry);
    if (bytes > figures[FIGURE_DISK_MAX]) figures[FIGURE_DISK_MAX] = bytes;
    return bytes;
}

static void count_action(struct observer *self, const struct cluster *c,
                         const struct performed *p) {
    uint64_t *figures = ((struct task *)self)->run.figures;
    if (p->action->type == ACTION_SYNC) {
        figures[FIGURE_SYNCS]++;
        measure_disk(c, p->action->node, figures);
    }
    if (p->packet == NULL) return;
    figures[FIGURE_PACKETS]++;
    figures[FIGURE_BYTES] += p->packet->whole_size;
}

static bool is_unanswered(const struct player *p, const struct statement *request) {
    const text_id name = request->form == FORM_READ ? request->value : request->name;
    if (kv_commands_translates(p->simulator->cluster, request))
        return kv_commands_is_pending(p, name);
    return client_history_is_pending(&p->history, p->scenario, name);
}

static void count_requests(const struct player *p, size_t first, struct benchmark_run *run) {
    for (const struct statement *s = p->scenario->statements + first;
         s < p->scenario->statements + p->next; s++) {
        if (s->form != FORM_PROPOSE && s->form != FORM_READ) continue;
        run->requests++;
        run->figures[FIGURE_UNANSWERED] += is_unanswered(p, s) ? 100 : 0;
    }
}

/* A client or an operator who has waited in vain with `run until` sends the next request. */
static void play_measured_part(struct player *p) {
    for (;;) {
        scenario_play_to(p, p->scenario->statement_count);
        const struct statement *last = &p->scenario->statements[p->result->statement];
        const bool awaits_request = last->form == FORM_ACKNOWLEDGED ||
                                    last->form == FORM_READ_VALUE || last->form == FORM_LEADER;
        if (p->result->outcome != PLAY_UNMET || last->clause != CLAUSE_UNTIL || !awaits_request)
            return;
        p->result->outcome = PLAY_PASSED;
    }
}

static void measure(struct task *t, struct simulator *s, const struct scenario *scenario) {
    enum { EVENTS_MAX = 200 * 1000 }; /* In a message storm, the time limit may never come. */
    static struct player player;
    struct play_result *played = &t->played;
    const struct play_options options = {.seed = t->run.seed, .events_max = EVENTS_MAX};
    scenario_play_begin(&player, s, scenario, &options, played);
    const size_t first = (size_t)(scenario_find(scenario, FORM_SETUP_END) - scenario->statements);
    scenario_play_to(&player, first);
    const char *needs = requirement_of_setup(scenario, played);
    if (needs != NULL) {
        snprintf(t->needs, sizeof t->needs, "%s", needs);
        return;
    }
    const uint64_t from_us = played->clock_us, elections = s->cluster->counts[COVERAGE_ELECTION];
    t->observer.observe = count_action;
    s->cluster->observer = &t->observer;
    play_measured_part(&player);
    s->cluster->observer = NULL;
    count_requests(&player, first, &t->run);
    t->run.figures[FIGURE_ELECTIONS] = 100 * (s->cluster->counts[COVERAGE_ELECTION] - elections);
    FOR_EACH_NODE (id, cluster_ids(s->cluster))
        t->run.figures[FIGURE_DISK] += measure_disk(s->cluster, id, t->run.figures);
    t->run.is_at_limit = checks_undecided(s->checks) != NULL;
    t->run.has_recovered = played->outcome == PLAY_PASSED;
    if (t->run.has_recovered) t->run.figures[FIGURE_TIME] = played->clock_us - from_us;
}

/* A run that breaks a promise to the node shows nothing about it. Returns NULL then. */
static struct benchmark_failure *add_failure(struct task *t) {
    struct benchmark_failure *f = &t->failures[!t->is_checked];
    *f = (struct benchmark_failure){.seed = t->run.seed, .is_checked = t->is_checked};
    return t->played.broken == 0 ? f : NULL;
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
    if (missing != NULL) rule_out(t, missing);
    return missing == NULL;
}

static void play(struct task *t, const struct campaign *c, bool is_checked) {
    static struct simulator s;
    struct scenario scenario;
    if (s.cluster == NULL) supervisor_simulator_new(&s, c->impl, CHECK_ALL, NULL);
    t->is_checked = is_checked;
    if (!benchmark_scenario(c, t->index, t->run.seed, is_checked, &scenario)) {
        rule_out(t, "other settings");
        return;
    }
    measure(t, &s, &scenario);
    struct benchmark_failure *f = t->played.violation.is_found ? add_failure(t) : NULL;
    if (f != NULL) {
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

/* A run that crashes has not recovered. Hangs take too long to be repeated with each seed. */
static bool record_crash(void *context, void *state, const struct subprocess *worker) {
    struct task *t = state;
    struct outcome crash = {0};
    (void)context;
    supervisor_report(worker, &(struct cluster_place){0}, &crash);
    struct benchmark_failure *f = add_failure(t);
    if (f != NULL) outcome_signature(&crash, f->signature);
    if (worker->state == SUBPROCESS_HUNG) rule_out(t, "a node that does not hang");
    return false;
}

static bool merge_task(void *context, const void *state) {
    const struct task *t = state;
    struct benchmark *b = &((const struct series *)context)->benchmarks[t->index];
    if (b->is_impossible) return true;
    for (size_t i = 0; i < 2; i++)
        if (t->failures[i].signature[0] != 0) b->failures[b->failure_count++] = t->failures[i];
    if (t->needs[0] == 0) b->runs[b->run_count++] = t->run;
    else snprintf(b->needs, sizeof b->needs, "%.*s", BENCHMARK_NEEDS_SIZE - 1, t->needs);
    b->is_impossible = t->is_impossible;
    if (b->is_impossible) b->run_count = 0;
    return true;
}

bool benchmarks_run(const struct campaign *c, struct benchmark benchmarks[BENCHMARK_COUNT]) {
    assert(benchmark_texts[BENCHMARK_COUNT].name == NULL);
    const struct worker_pool pool = {.workers = c->workers,
                                     .tasks_max = 2 * c->workers,
                                     .hang_seconds = c->hang_seconds,
                                     .state_size = sizeof(struct task),
                                     .context = &(struct series){c, benchmarks},
                                     .next = next_task,
                                     .run = run_task,
                                     .crashed = record_crash,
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
