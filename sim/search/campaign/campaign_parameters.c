/* campaign_parameters.c - derives the configuration and the choices of a run from its seed. */
#include "campaign_parameters.h"

#include "node/catalog/needs.h"
#include "node/catalog/node_pair.h"
#include "node/catalog/wording.h"
#include "run/plan/fit.h"

void campaign_set_node(struct campaign *c, const struct node_impl *impl) {
    c->impl = impl;
    c->is_lab = wording_of(impl->name) == WORDING_LAB;
    c->request.log_max = impl->log_max;
    c->request.has_node_seed = impl->is_strict || node_has_machine(impl);
    c->request.has_fixed_members = !node_has(impl, HOST_MEMBERSHIP);
}

const struct campaign_override *campaign_override_of(const struct campaign *c,
                                                     const struct config_field *field) {
    for (uint32_t i = 0; i < c->override_count; i++)
        if (c->overrides[i].field == field) return &c->overrides[i];
    return nullptr;
}

bool campaign_turns_off(const struct campaign *c, const char *setting) {
    if (c->override_count == 0) return false;
    const struct campaign_override *set = campaign_override_of(c, config_find(setting));
    return set != nullptr && set->value == 0;
}

enum level campaign_level(const struct campaign *c) {
    struct cluster_config config = {0};
    for (uint32_t i = 0; i < c->override_count; i++)
        config_set(&config, c->overrides[i].field, c->overrides[i].value);
    return needs_level(c->impl, &config);
}

struct rules_off campaign_rules_off(const struct campaign *c) {
    return c->rules_off != nullptr ? *c->rules_off : rules_off_for(c->impl, campaign_level(c));
}

bool campaign_omits_fault(const struct campaign *c, const struct opt_in_fault *fault) {
    if (!needs_allow_fault(c->impl, fault)) return false;
    const struct campaign_override *set = campaign_override_of(c, config_find(fault->field));
    if (set != nullptr) return set->value == 0;
    return !node_has(c->impl, fault->capability);
}

uint64_t campaign_seeds(const struct campaign *c) {
    uint64_t before = c->shard - 1, seeds = c->last - c->first + 1;
    return seeds > before ? (seeds - before - 1) / c->shards + 1 : 0;
}

bool campaign_tolerates(const struct campaign *c, const struct run_result *result) {
    return result->is_at_limit && c->undecided_percent > 0 &&
           c->last - c->first >= (100 - 1) / c->undecided_percent;
}

/* Adds voters up to the minimum that the node requires. If there are too few ids for that, the
 * cluster gets fewer spares. */
static void add_required_voters(struct cluster_config *config) {
    if (config->nodes >= config->voters_min) return;
    config->nodes = config->voters_min;
    uint32_t room = CONFIG_NODES_MAX - config->nodes;
    if (config->spares > room) config->spares = room;
    if (config->reserve > room) config->reserve = room;
}

/* The course's tests use only clusters of odd size, so an even size is used only if it is the first
 * or the last of the requested range. */
static void avoid_even_cluster(const struct profile_request *r, struct cluster_config *config) {
    if (config->nodes % 2 == 0 && r->nodes_min < config->nodes && config->nodes < r->nodes_max)
        config->nodes--;
}

struct profile_request campaign_request(const struct campaign *c) {
    const struct campaign_override *tcp =
        c->override_count > 0 ? campaign_override_of(c, config_find("tcp-model")) : nullptr;
    struct profile_request request = c->request;
    request.impl = c->impl;
    request.has_tcp_faults = tcp != nullptr
                                 ? tcp->value != TCP_SIMPLE && node_facts(c->impl)->has_tcp
                                 : node_is_server(c->impl);
    request.hides_logs = campaign_level(c) < LEVEL_LOG;
    request.hides_roles = campaign_level(c) < LEVEL_ROLE;
    request.lacks_warm_ups = campaign_turns_off(c, "warm-up");
    request.lacks_file_errors = campaign_turns_off(c, "file-errors");
    return request;
}

static uint64_t seed_at(const struct campaign *c, uint64_t seed) {
    return c->picks != nullptr ? c->picks[seed] : seed;
}

bool campaign_is_trial(const struct campaign *c, uint64_t seed) {
    return seed_at(c, seed) == CAMPAIGN_TRIAL_SEED && node_facts(c->impl)->has_description;
}

enum profile campaign_kind(const struct campaign *c, uint64_t seed) {
    if (campaign_is_trial(c, seed)) return PROFILE_CALM;
    const struct profile_request request = campaign_request(c);
    return profile_of(&request, seed_at(c, seed));
}

bool campaign_rates_kind(const struct campaign *c, enum profile kind) {
    return c->request.profile != PROFILE_MIXED || !profile_table[kind].is_adversary;
}

void campaign_expand(const struct campaign *campaign, const struct plan *plan,
                     struct choice_list *record, struct cluster_config *config,
                     struct choices *choices) {
    struct choice_probabilities probabilities;
    const struct profile_request request = campaign_request(campaign);
    profile_expand(&request, plan, config, &probabilities);
    if (campaign->is_lab) avoid_even_cluster(&request, config);
    needs_scale(campaign->impl, config);
    const struct cluster_config drawn = *config;
    struct cluster_config set = {0};
    for (uint32_t i = 0; i < campaign->override_count; i++) {
        config_set(config, campaign->overrides[i].field, campaign->overrides[i].value);
        config_set(&set, campaign->overrides[i].field, 1);
    }
    config_fit(config, &drawn, &set);
    needs_apply(campaign->impl, config);
    add_required_voters(config);
    rates_fit(config, &probabilities);
    declared_options_draw(campaign->impl, plan->seed, &plan->settings[PLAN_OPTIONS_FIRST],
                          &campaign->option_overrides, &config->options);
    config->ignored = campaign->ignored;
    choices_random(choices, plan->seed, &probabilities, record);
}

static void draw_seed(const struct campaign *campaign, uint64_t seed, struct choice_list *record,
                      struct cluster_config *config, struct choices *choices) {
    struct plan plan;
    const struct profile_request request = campaign_request(campaign);
    profile_plan(&request, seed_at(campaign, seed), &plan);
    campaign_expand(campaign, &plan, record, config, choices);
}

void campaign_draw(const struct campaign *campaign, uint64_t seed, struct choice_list *record,
                   struct cluster_config *config, struct choices *choices) {
    if (!campaign_is_trial(campaign, seed)) {
        draw_seed(campaign, seed, record, config, choices);
        return;
    }
    struct campaign trial = *campaign;
    trial.request.profile = PROFILE_CALM;
    trial.request.nodes_min = trial.request.nodes_max;
    draw_seed(&trial, seed, record, config, choices);
    config->steps = config->warm_up = config->creation_crash = 0;
}
