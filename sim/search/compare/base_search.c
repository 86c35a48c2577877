/* base_search.c - runs variations of one seed on the base, in a pool of workers. */
#include "base_search.h"

#include <string.h>

#include "base/common/hash.h"
#include "base/os/interrupt.h"
#include "near_settings.h"
#include "node/catalog/needs.h"
#include "node/catalog/node_facts.h"
#include "search/campaign/harmless.h"
#include "search/campaign/worker_pool.h"

/* Within these bounds, as many runs get other choices as the campaign has seeds. */
constexpr int RANDOM_RUNS_MIN = 32;
constexpr int RANDOM_RUNS_MAX = 256;
/* Work is counted in estimated microseconds, which are the same on every machine. The start of a cluster
 * counts as some steps. */
constexpr int WORK_MAX = 15 * 1000 * 1000;
constexpr int START_STEPS = 500;

struct search {
    const struct campaign *base;
    uint64_t seed;
    const char *signature;
    const struct option_values *options;
    size_t started, end; /* The first NEAR_SETTINGS_COUNT trials keep the seed's choices. */
    uint64_t work;
    bool is_found;
};

struct trial {
    const struct search *search;
    size_t index;
    struct cluster_place place;
    struct ignored ignored;
    uint64_t steps;
    bool is_found, has_hung;
};

static bool is_wanted(const struct search *s, const struct outcome *outcome) {
    char signature[OUTCOME_SIGNATURE_MAX];
    outcome_signature(outcome, signature);
    return strcmp(signature, s->signature) == 0;
}

/* ---- a worker ---- */

/* Every other run with new choices also has another setting. Returns false if the trial would only
 * repeat the seed. */
static bool draw(const struct search *s, size_t index, struct cluster_config *config,
                 struct choices *choices) {
    campaign_draw(s->base, s->seed, nullptr, config, choices);
    config->options = *s->options;
    if (index < NEAR_SETTINGS_COUNT) return near_settings_apply(s->base, index, config);
    if (index % 2 == 1) near_settings_apply(s->base, index / 2 % NEAR_SETTINGS_COUNT, config);
    const struct choice_probabilities probabilities = choices->u.random.probabilities;
    const uint64_t seed = hash_words(s->seed, &(uint64_t){index}, 1);
    choices_random(choices, seed, &probabilities, nullptr);
    if (config->node_seed != 0) config->node_seed = (uint32_t)seed | 1;
    return true;
}

static const struct outcome *run_once(void *context) {
    static struct simulator s;
    static struct outcome outcome;
    struct trial *t = context;
    const struct campaign *base = t->search->base;
    struct cluster_config config;
    struct choices choices;
    if (!draw(t->search, t->index, &config, &choices)) return nullptr;
    needs_apply(base->impl, &config);
    if (config_problem(&config) != nullptr) return nullptr;
    config.ignored = t->ignored;
    if (s.cluster == nullptr) supervisor_simulator_new(&s, base->impl, base->enabled, &t->place);
    subprocess_beat();
    t->steps += START_STEPS;
    outcome = (struct outcome){0};
    run_execute(&s, &config, &choices, &outcome.result);
    simulator_stop(&s); /* The parent kills this process after its last run. */
    t->steps += outcome.result.steps;
    if (!outcome_classify(&outcome)) return nullptr;
    t->is_found = is_wanted(t->search, &outcome);
    return t->is_found ? nullptr : &outcome;
}

/* As in the campaign, a run continues past the other findings that it can ignore. */
static void run_trial(void *context, void *state) {
    struct trial *t = state;
    t->search = context;
    t->ignored = t->search->base->ignored;
    subprocess_set_quiet(true);
    harmless_loop_run(&(struct harmless_loop){
        .ignores_all = true, .ignored = &t->ignored, .run = run_once, .context = t});
}

/* ---- the parent ---- */

static bool next_trial(void *context, void *state) {
    struct search *s = context;
    ((struct trial *)state)->index = s->started;
    return s->started++ < s->end;
}

static bool record_crash(void *context, void *state, const struct subprocess *worker) {
    struct trial *t = state;
    struct outcome crash = {0};
    supervisor_report(worker, &t->place, &crash);
    t->steps += t->place.step;
    t->is_found = is_wanted(context, &crash);
    t->has_hung = crash.kind == OUTCOME_HUNG;
    return false;
}

/* One hang takes longer than all the work that is allowed. */
static bool merge_trial(void *context, const void *state) {
    struct search *s = context;
    const struct trial *t = state;
    s->work += t->steps * node_facts(s->base->impl)->event_cost_us;
    s->is_found = t->is_found;
    return !t->is_found && !t->has_hung && s->work < WORK_MAX;
}

bool base_search_run(const struct campaign *base, uint64_t seed,
                     const struct option_values *options, const char *signature, bool *is_found,
                     uint64_t *work) {
    const uint64_t seeds =
        campaign_seeds(base) > RANDOM_RUNS_MIN ? campaign_seeds(base) : RANDOM_RUNS_MIN;
    struct search s = {.base = base, .seed = seed, .signature = signature, .options = options};
    s.end = NEAR_SETTINGS_COUNT + (seeds < RANDOM_RUNS_MAX ? seeds : RANDOM_RUNS_MAX);
    const struct worker_pool pool = {.workers = base->workers,
                                     .tasks_max = 2 * base->workers,
                                     .hang_seconds = base->hang_seconds,
                                     .state_size = sizeof(struct trial),
                                     .context = &s,
                                     .next = next_trial,
                                     .run = run_trial,
                                     .crashed = record_crash,
                                     .merge = merge_trial};
    const bool is_done = worker_pool_run(&pool) && !interrupt_signal;
    *is_found = s.is_found;
    *work += s.work;
    return is_done;
}
