/* short_runs.c - runs random seeds as trials, with more steps as the work grows. */
#include "short_runs.h"

#include "base/common/hash.h"
#include "least_amounts.h"

/* Few steps rarely fill a log or a batch, so every other run has smaller limits. */
void short_runs_draw(const struct short_runs *runs, struct short_run run,
                     struct cluster_config *config, struct choices *choices) {
    constexpr int SOON_COMPACT_AFTER = 2;
    *config = *runs->config;
    config->steps = run.steps;
    config->warm_up = 0;
    if (run.seed % 2 == 1 && config->compact_after > SOON_COMPACT_AFTER)
        config->compact_after = SOON_COMPACT_AFTER;
    if (run.seed % 2 == 1 && !runs->keeps_options)
        least_amounts_choose(runs->impl, &config->options);
    choices_random(choices, run.seed, &runs->choices->u.random.probabilities, nullptr);
}

/* ---- seeds as trials ---- */

struct short_search {
    const struct short_runs *runs;
    uint32_t steps;
};

static uint64_t prepare_short_seed(void *context, size_t seed, struct trial *trial) {
    const struct short_search *search = context;
    struct seed_trial *c = (struct seed_trial *)trial->data;
    short_runs_draw(search->runs, (struct short_run){seed, search->steps}, &c->config, &c->choices);
    if (config_problem(&c->config) != nullptr) return 0;
    trial->skips_liveness = !search->runs->has_ended_faults;
    return hash_words(0, (uint64_t[]){seed, search->steps}, 2) | 1;
}

const struct violation *seed_trial_run(struct simulator *s, void *data) {
    struct seed_trial *c = data;
    struct choices choices = c->choices; /* The run consumes them, and it may be repeated. */
    run_execute(s, &c->config, &choices, &c->result);
    return &c->result.violation;
}

/* ---- the search ---- */

/* Tries seeds until the work reaches `limit`. Each length has seeds of its own, because a longer run of the
 * same seed would begin with the same steps. */
static struct short_run search_seeds(struct short_runs *runs, struct trials *t, uint32_t steps,
                                     uint64_t limit) {
    constexpr int SEED_END = 100000; /* A seed whose settings are invalid takes no work. */
    struct short_search search = {runs, steps};
    struct budget budget = {runs->budget.spent, limit};
    const struct trial_series series = {.wanted = runs->failure,
                                        .budget = &budget,
                                        .data_size = sizeof(struct seed_trial),
                                        .events = runs->events,
                                        .context = &search,
                                        .prepare = prepare_short_seed,
                                        .run = seed_trial_run};
    const uint64_t replays = t->replays;
    const size_t seed = trials_search(t, &series, runs->tried + 1, SEED_END);
    runs->budget.spent = budget.spent;
    runs->tried = seed < SEED_END ? seed : runs->tried + t->replays - replays;
    return (struct short_run){seed, seed < SEED_END ? steps : 0};
}

struct short_run short_runs_next(struct short_runs *runs, struct trials *t) {
    static const uint32_t lengths[] = {250, 500, 1000};
    constexpr int LENGTH_COUNT = sizeof lengths / sizeof lengths[0];
    const uint32_t steps_max = runs->config->steps;
    struct short_run found = {0};
    for (uint32_t i = 0; i < LENGTH_COUNT && found.steps == 0; i++) {
        const uint64_t limit = 1 + runs->budget.limit * (i + 1) / LENGTH_COUNT; /* Never 0. */
        found = search_seeds(runs, t, lengths[i] < steps_max ? lengths[i] : steps_max, limit);
    }
    return found;
}
