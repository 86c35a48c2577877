/* needs.c - the flags of a node that stand for settings. */
#include "needs.h"

#include "node_facts.h"

const struct node_need node_needs[] = {
    {HOST_ORDERED_LINKS, "links", LINKS_TCP},
    {HOST_FRESH_IDS, "ids", IDS_ONCE},
    {HOST_TWO_VOTERS, "voters-min", 2},
    {HOST_EQUAL_OPTIONS, "check-quorum", CONFIG_OPTION_ALL},
    {0},
};

bool needs_equal_pre_vote(const struct node_impl *impl) {
    return node_requires(impl, HOST_EQUAL_PRE_VOTE | HOST_ALWAYS_PRE_VOTE);
}

bool needs_pre_vote(const struct node_impl *impl) {
    return node_requires(impl, HOST_ALWAYS_PRE_VOTE);
}

/* The first two only add outcomes to a power loss, so every seed has them. Errors stop nodes,
 * which would leave less room for the runs that other bugs need. */
#define CAPABILITY(flag) flag, #flag
const struct opt_in_fault opt_in_faults[] = {
    {"strict-names", CAPABILITY(HOST_STRICT_NAMES), 1, HOST_NO_CRASHES | HOST_NO_POWER_LOSS},
    {"garbage", CAPABILITY(HOST_GARBAGE), 1, HOST_NO_CRASHES | HOST_NO_POWER_LOSS},
    {"file-errors", CAPABILITY(HOST_FILE_ERRORS), 2, HOST_NO_CRASHES},
    {"file-corruption", CAPABILITY(HOST_FILE_CORRUPTION), 1, HOST_NO_CRASHES},
    {0},
};

bool needs_allow_fault(const struct node_impl *impl, const struct opt_in_fault *fault) {
    return node_facts(impl)->has_own_files && !node_requires(impl, fault->excluded_by);
}

/* A node with HOST_WIPES may take an empty disk at a later time for a wiped one (wipe.h). Crashes
 * interrupt its start after a wipe instead. */
bool needs_allow_creation_crash(const struct node_impl *impl) {
    return node_facts(impl)->has_own_files && !node_has(impl, HOST_WIPES) &&
           !node_requires(impl, HOST_NO_CREATION_CRASH | HOST_NO_CRASHES | HOST_SETUP_PHASE);
}

enum level needs_level(const struct node_impl *impl, const struct cluster_config *config) {
    enum level level = node_level(impl), limit = (enum level)(config->observe - OBSERVE_CALLS);
    return config->observe != OBSERVE_ALL && limit < level ? limit : level;
}

static bool has_own_timeouts(const struct node_impl *impl) {
    return node_facts(impl)->election_min_us != 0;
}

/* A lease ends a tenth before an election can begin (config.c). */
static void set_timeouts(const struct node_facts *f, struct cluster_config *config) {
    config->election_us_min = f->election_min_us;
    config->election_us_max = f->election_max_us;
    config->heartbeat_us = f->heartbeat_us;
    if ((uint64_t)config->lease_us * 11 / 10 >= config->election_us_min)
        config->lease_us = config->election_us_min / 2;
}

void needs_scale(const struct node_impl *impl, struct cluster_config *config) {
    if (!has_own_timeouts(impl)) return;
    uint64_t drawn_us = config->election_us_min;
    for (const struct config_field *f = config_fields; f < config_fields + CONFIG_FIELD_COUNT;
         f++) {
        uint64_t us = config_get(config, f);
        if (f->kind != CONFIG_TIME || us == 0) continue;
        us = us * node_facts(impl)->election_min_us / drawn_us;
        uint32_t least = f->min > 0 ? f->min : 1;
        config_set(config, f, us < least ? least : us > f->max ? f->max : (uint32_t)us);
    }
    set_timeouts(node_facts(impl), config);
}

void needs_apply(const struct node_impl *impl, struct cluster_config *config) {
    for (const struct node_need *need = node_needs; need->field != NULL; need++) {
        if (!node_requires(impl, need->requirement)) continue;
        const struct config_field *field = config_find(need->field);
        if (config_get(config, field) < need->value) config_set(config, field, need->value);
    }
    if (needs_pre_vote(impl) || (needs_equal_pre_vote(impl) && config->pre_vote != 0))
        config->pre_vote = CONFIG_OPTION_ALL;
    if (!node_has(impl, HAS_SECTOR_FORMAT)) config->disk = DISK_RECORDS;
    if (node_facts(impl)->needs_sectors) config->disk = DISK_SECTORS;
    if (!node_facts(impl)->has_own_files)
        config->file_errors = config->file_corruption = config->install_us = 0;
    if (has_own_timeouts(impl)) set_timeouts(node_facts(impl), config);
    if (node_facts(impl)->has_own_files && !node_has(impl, HOST_MEMBERSHIP))
        config->spares = config->reserve = 0;
}
