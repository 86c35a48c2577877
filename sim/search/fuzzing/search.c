/* search.c - keeps the prefixes of the rare features, and divides the steps among them. */
#include "search.h"

#include <stdlib.h>

#include "mutation.h"
#include "search/campaign/exit_code.h"

void search_begin(struct search *s, const struct cluster *c) {
    *s = (struct search){0};
    features_begin(&s->features, c);
    s->frontiers = exit_if_null(calloc(s->features.count, sizeof s->frontiers[0]));
}

void search_free(struct search *s) {
    for (size_t i = 0; i < s->features.count; i++) free(s->frontiers[i].prefixes);
    free(s->frontiers);
    features_free(&s->features);
}

/* ---- the next plan ---- */

static struct frontier *least_explored(const struct search *s) {
    struct frontier *best = NULL;
    for (size_t i = 0; i < s->features.count; i++) {
        struct frontier *f = &s->frontiers[i];
        if (f->count > 0 && (best == NULL || f->steps < best->steps) &&
            features_is_rare(&s->features, i))
            best = f;
    }
    return best;
}

/* Each prefix gets as many steps, so a short one gets more branches. */
static struct prefix *least_used(const struct frontier *f) {
    struct prefix *best = f->prefixes;
    for (struct prefix *p = f->prefixes; p < f->prefixes + f->count; p++)
        if (p->steps < best->steps) best = p;
    return best;
}

/* The first runs show which features are rare. */
static bool is_branch_due(const struct search *s) {
    enum { FRESH_FIRST = 100 };
    return s->features.run_count >= FRESH_FIRST &&
           s->branch_steps * (SEARCH_BRANCH_ONE_IN - 1) < s->fresh_steps;
}

const struct plan *search_next(struct search *s, const struct profile_request *request,
                               uint64_t seed) {
    s->random ^= seed;
    const struct frontier *frontier = is_branch_due(s) ? least_explored(s) : NULL;
    s->parent = frontier != NULL ? least_used(frontier) : NULL;
    if (s->parent == NULL) {
        profile_plan(request, random_next(&s->random), &s->next);
        return &s->next;
    }
    s->next = s->parent->plan;
    mutation_branch(&s->next, s->parent->end.step, s->parent->end.busy_steps, &s->random);
    return &s->next;
}

/* ---- the end of a run ---- */

/* A plan replaces the prefix that descends from the same fresh plan, or else the most used one. */
static struct prefix *place_for(struct frontier *f, const struct plan *plan) {
    if (f->prefixes == NULL)
        f->prefixes = exit_if_null(calloc(SEARCH_PREFIXES_MAX, sizeof f->prefixes[0]));
    struct prefix *most_used = f->prefixes;
    for (struct prefix *p = f->prefixes; p < f->prefixes + f->count; p++) {
        if (p->plan.seed == plan->seed) return p;
        if (p->steps > most_used->steps) most_used = p;
    }
    return f->count < SEARCH_PREFIXES_MAX ? &f->prefixes[f->count++] : most_used;
}

static void add_prefixes(struct search *s, const struct plan *plan, uint32_t from_step) {
    const struct features *features = &s->features;
    for (size_t i = 0; i < features->arrival_count; i++) {
        const struct arrival a = features->arrivals[i];
        if (a.step <= from_step || !mutation_may_branch(plan, a.step)) continue;
        struct prefix *p = place_for(&s->frontiers[a.feature], plan);
        *p = (struct prefix){*plan, a, .steps = p->plan.seed == plan->seed ? p->steps : 0};
    }
}

static bool is_next(const struct search *s, const struct plan *plan) {
    return plan != NULL && plan->seed == s->next.seed && plan->steps == s->next.steps &&
           plan->phase_count == s->next.phase_count;
}

bool search_end_run(struct search *s, const struct plan *plan, uint64_t steps, bool has_failed) {
    struct prefix *parent = is_next(s, plan) ? s->parent : NULL;
    const uint32_t from_step = parent != NULL ? parent->end.step : 0;
    s->parent = NULL;
    features_end_run(&s->features, parent == NULL);
    if (parent == NULL) {
        s->fresh_steps += steps;
    } else {
        s->branch_steps += steps;
        parent->steps += steps;
        s->frontiers[parent->end.feature].steps += steps;
    }
    for (size_t i = 0; i < s->features.reached_count; i++)
        if (parent == NULL || s->features.reached[i] != parent->end.feature)
            s->frontiers[s->features.reached[i]].steps += steps;
    if (plan != NULL && !has_failed) add_prefixes(s, plan, from_step);
    return s->features.reached_count > 0;
}
