/* search.c - keeps the plans with the highest scores. */
#include "search.h"

void search_begin(struct search *s, const struct cluster *c) {
    *s = (struct search){0};
    features_begin(&s->features, c,
                   (struct counters){s->sequences.is_reached, sizeof s->sequences.is_reached});
}

void search_free(struct search *s) { features_free(&s->features); }

const struct plan *search_next(struct search *s, const struct profile_request *request,
                               uint64_t seed) {
    s->random ^= seed;
    const bool reuses = s->features.run_count >= SEARCH_FRESH_FIRST && s->kept_count > 0 &&
                        s->reused_steps < s->fresh_steps;
    s->parent = reuses ? &s->kept[random_below(&s->random, s->kept_count)] : nullptr;
    if (reuses) {
        s->next = s->parent->plan;
        plan_reseed(&s->next, &s->random);
    } else {
        profile_plan(request, random_next(&s->random), &s->next);
    }
    return &s->next;
}

static void keep_if_better(struct search *s, const struct plan *plan, double score) {
    struct kept_plan *worst = s->kept;
    for (struct kept_plan *k = s->kept; k < s->kept + s->kept_count; k++) {
        if (k->plan.seed == plan->seed) return; /* A corpus may have several of its runs. */
        if (k->score < worst->score) worst = k;
    }
    if (s->kept_count < SEARCH_PLANS_MAX) worst = &s->kept[s->kept_count++];
    if (score >= worst->score) *worst = (struct kept_plan){*plan, score};
}

/* Reused runs are counted too. Their features thus become common, and other plans get their turn. */
bool search_end_run(struct search *s, const struct plan *plan, uint64_t steps) {
    constexpr int START_STEPS = 200; /* The fixed cost of a run. */
    const double runs_averaged = 4;
    const struct novelty novelty = features_end_run(&s->features);
    const double score = plan != nullptr ? novelty.rarity / (double)(START_STEPS + steps) : 0;
    if (s->parent != nullptr) {
        s->reused_steps += steps;
        s->parent->score += (score - s->parent->score) / runs_averaged;
    } else {
        s->fresh_steps += steps;
        if (plan != nullptr) keep_if_better(s, plan, score);
    }
    s->parent = nullptr;
    return novelty.has_new;
}
