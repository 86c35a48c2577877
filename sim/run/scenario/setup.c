/* setup.c - turns the head of a scenario into a configuration and probabilities. */
#include "setup.h"

#include <assert.h>
#include <string.h>

#include "base/common/node_set.h"
#include "run/plan/draw.h"
#include "run/plan/profile.h"

/* ---- faults ---- */

static void set_shares(const struct scenario *scenario, const struct statement *s,
                       struct choice_probabilities *probabilities) {
    const struct scenario_item *items = scenario_items(scenario, s);
    for (uint32_t i = 0; i < s->item_count; i++) {
        enum choice_label label = choice_label_find(scenario_text(scenario, items[i].name));
        assert(label < CHOICE_LABEL_COUNT); /* The parser has checked the name. */
        probabilities->by_label[label] = choice_percent((uint32_t)items[i].count);
    }
}

/* The probabilities alone: the file says all else. */
static void draw_swarm_rates(const struct cluster_config *config, uint64_t seed,
                             struct choice_probabilities *probabilities) {
    constexpr int LOG_MAX = 256; /* Only for settings that are thrown away. */
    struct cluster_config drawn;
    struct profile_request request = {.profile = PROFILE_SWARM,
                                      .nodes_min = config->nodes,
                                      .nodes_max = config->nodes,
                                      .log_max = LOG_MAX};
    profile_draw(&request, seed, &drawn, probabilities);
}

/* These are up to the scenario: a stopped node starts only when a line says so, a snapshot takes no
 * time, and the liveness phase leaves nobody outside by chance and asks for no more than the live
 * quorum settles. */
static void leave_to_lines(struct choice_probabilities *probabilities) {
    for (int i = 0; i < CHOICE_LABEL_COUNT; i++)
        if (choice_table[i].is_scripted) probabilities->by_label[i] = CHOICE_NEVER;
}

/* ---- lines ---- */

static void set_workload(const struct statement *s, struct cluster_config *config) {
    /* The time between two commands of a client is drawn from one to two times `client_us`. */
    constexpr int TWO_THIRDS_US = 2000000 / 3;
    config->client_us = (uint32_t)(TWO_THIRDS_US / s->rate);
    config->clients = (uint32_t)s->count;
}

static uint32_t draw_size(const struct statement *s, uint64_t seed) {
    uint64_t random = seed ^ 0x73697a65u; /* A stream of its own. */
    return (uint32_t)(s->size + random_next(&random) % (s->size_max - s->size + 1));
}

static void apply_setting(const struct scenario *scenario, const struct statement *s,
                          struct settings *settings) {
    char unused[1];
    struct text problem = text_begin(unused, sizeof unused);
    bool is_valid = setting_apply(config_find(scenario_text(scenario, s->name)), s->source,
                                  scenario_text(scenario, s->value), settings, &problem);
    assert(is_valid); /* The parser has tried it. */
}

static void read_line(const struct scenario *scenario, const struct statement *s,
                      struct setup *out) {
    struct cluster_config *config = &out->settings.config;
    switch (s->form) {
    case FORM_CLUSTER: config->nodes = draw_size(s, out->seed); return;
    case FORM_SPARE: config->spares += node_set_count(s->set); return;
    case FORM_MANUAL: out->is_manual = true; return;
    case FORM_SET:
    case FORM_SET_NODE: apply_setting(scenario, s, &out->settings); return;
    case FORM_SET_OPTION:
        option_values_set(&config->options, scenario_text(scenario, s->name), s->option_value);
        return;
    case FORM_IGNORE: ignored_parse(&config->ignored, scenario_text(scenario, s->value)); return;
    case FORM_FAULTS_SWARM: draw_swarm_rates(config, out->seed, &out->probabilities); return;
    case FORM_FAULTS: set_shares(scenario, s, &out->probabilities); return;
    case FORM_WORKLOAD: set_workload(s, config); return;
    default: return; /* The others are for readers, or say what happens. */
    }
}

struct setup setup_read(const struct scenario *s, uint64_t seed) {
    struct setup out = {.settings = setting_defaults(), .seed = seed, .node = setup_node(s)};
    profile_uniform(&out.probabilities);
    for (size_t i = 0; i < s->statement_count; i++) read_line(s, &s->statements[i], &out);
    leave_to_lines(&out.probabilities);
    return out;
}

uint64_t setup_seed(const struct scenario *s) {
    const struct statement *seed = scenario_find(s, FORM_SEED);
    return seed != nullptr ? seed->seed : 1;
}

uint64_t setup_last_seed(const struct scenario *s) {
    const struct statement *kept = scenario_find(s, FORM_KEPT);
    return setup_seed(s) + (kept != nullptr && kept->seeds > 0 ? kept->seeds - 1 : 0);
}

bool setup_is_open(const struct scenario *s) {
    const struct statement *cluster = scenario_find(s, FORM_CLUSTER);
    bool has_range = cluster != nullptr && cluster->size != cluster->size_max;
    return has_range || scenario_find(s, FORM_MANUAL) == nullptr ||
           scenario_find(s, FORM_KEPT) != nullptr;
}

const char *setup_node(const struct scenario *s) {
    const struct statement *node = scenario_find(s, FORM_NODE);
    return node != nullptr ? scenario_text(s, node->value) : "raft";
}

/* ---- what nodes must be able to do ---- */

static capability_set capability_of_setting(const struct scenario *scenario,
                                            const struct statement *s) {
    struct settings given = {0};
    apply_setting(scenario, s, &given);
    if (given.config.disk != DISK_RECORDS) return HAS_SECTOR_FORMAT;
    if (given.config.pre_vote != 0) return HOST_PRE_VOTE;
    return given.config.check_quorum != 0 ? HOST_CHECK_QUORUM : 0;
}

capability_set setup_capability(const struct scenario *s, const struct statement *statement) {
    switch (statement->form) {
    case FORM_SET:
    case FORM_SET_NODE: return capability_of_setting(s, statement);
    case FORM_LIVENESS:
        if (statement->node != 0) return HOST_TRANSFERS;
        return statement->count != 0 ? HOST_MEMBERSHIP : 0;
    default: return grammar_table[statement->form].capability;
    }
}
