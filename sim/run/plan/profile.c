/* profile.c - turns a seed into a plan, and a plan into settings and probabilities. */
#include "profile.h"

#include "draw.h"

/* Each event of a leader causes a step of every follower, so a large cluster would spend the usual length on
 * a few heartbeats. A request that also allows small clusters reaches its aims with those. */
static void lengthen_for_size(struct draw *d) {
    if (!has_default_steps(d->request) || d->request->nodes_min <= DRAW_TUNED_NODES) return;
    d->config->steps = d->config->steps * d->request->nodes_min / DRAW_TUNED_NODES;
    limit(&d->config->steps, PROFILE_STEPS_MAX * PROFILE_LOAD_LENGTH);
}

static void draw_kind(struct draw *d, uint64_t seed) {
    assert(d->request->nodes_min >= 1 && d->request->nodes_min <= d->request->nodes_max);
    d->kind = profile_of(d->request, seed);
    d->random = seed ^ 0x70726f66696c65u; /* A stream other than that of the choices. */
    random_next(&d->random);
    draw_plain(d);
    profile_table[d->kind].draw(d);
    lengthen_for_size(d);
    draw_clocks(d);
}

/* A state that one mix of faults builds up, such as a long log on an isolated node, often breaks
 * something only under another mix. Each phase begins in an equal share of the run. */
static void draw_phases(struct draw *d, struct plan *plan) {
    constexpr int PHASES_MAX = 3;
    uint32_t count = between(d, 1, PHASES_MAX), share = plan->steps / (count + 1);
    for (uint32_t i = 0; i < count && share > 0; i++) {
        uint32_t step = share / 2 + i * share + between(d, 0, share - 1);
        plan_add_phase(plan, step, CHOICE_PHASE_CHANGES_MAX, &d->random);
    }
}

void profile_plan(const struct profile_request *request, uint64_t seed, struct plan *plan) {
    struct cluster_config config;
    struct choice_probabilities probabilities;
    struct draw d = {.request = request, .config = &config, .probabilities = &probabilities};
    draw_kind(&d, seed);
    *plan = (struct plan){.seed = seed, .profile = d.kind, .steps = config.steps};
    if (d.kind == PROFILE_INDEPENDENT) plan_draw_knobs(plan, &d.random);
    if (between(&d, 0, 3) < profile_table[d.kind].phase_quarters) draw_phases(&d, plan);
}

void profile_expand(const struct profile_request *request, const struct plan *plan,
                    struct cluster_config *config, struct choice_probabilities *probabilities) {
    const struct plan_limits limits = {request->nodes_min, request->nodes_max,
                                       request->has_fixed_members ? SPARES_MAX : CONFIG_NODES_MAX,
                                       request->log_max};
    struct profile_request planned = *request;
    planned.profile = (enum profile)plan->profile;
    struct draw d = {.request = &planned, .config = config, .probabilities = probabilities};
    draw_kind(&d, plan->seed);
    plan_apply(plan, &limits, config, probabilities);
    draw_environment(&d);
    assert(config_problem(config) == nullptr);
}

void profile_draw(const struct profile_request *request, uint64_t seed,
                  struct cluster_config *config, struct choice_probabilities *probabilities) {
    struct plan plan;
    profile_plan(request, seed, &plan);
    profile_expand(request, &plan, config, probabilities);
}
