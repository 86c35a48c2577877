/* needs.c - the flags of a node that stand for settings. */
#include "needs.h"

#include <stdio.h>
#include <string.h>

#include "base/common/setting.h"
#include "node_facts.h"
#include "node_pair.h"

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
    for (const struct node_need *need = node_needs; need->field != nullptr; need++) {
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

/* ---- settings that the user asks for ---- */

/* Returns nullptr, or what the node lacks for a value other than 0 to have an effect. */
static const char *find_lack(const struct node_impl *impl, const struct config_field *field) {
    const struct node_facts *f = node_facts(impl);
    const bool has_machine_files = node_machine(impl)->open != nullptr;
    const bool has_files = f->has_own_files || has_machine_files;
    const bool loses_power = !node_requires(impl, HOST_NO_POWER_LOSS | HOST_NO_CRASHES);
    /* clang-format off */
    const struct {
        const char *settings; /* Each is enclosed in blanks. */
        bool is_met;
        const char *need;
    } rows[] = {
        {" pre-vote ", node_has(impl, HOST_PRE_VOTE), "the capability of pre-vote"},
        {" check-quorum ", node_has(impl, HOST_CHECK_QUORUM) || node_requires(impl, HOST_EQUAL_OPTIONS), "the capability of check-quorum"},
        {" clients ", node_has(impl, HOST_SESSIONS) || node_is_store(impl), "client sessions"},
        {" lease ", node_serves_reads(impl), "reads"},
        {" operator ", node_has(impl, HOST_MEMBERSHIP | HOST_TRANSFERS), "membership changes or leadership transfers"},
        {" disk ", node_has(impl, HAS_SECTOR_FORMAT), "'raft' or one of its mutants"},
        {" command-size install-time byte-time creation-crash file-errors file-corruption space-model ", f->has_own_files, "a node of host.h"},
        {" command-size ", f->takes_commands, "a node that takes commands"},
        {" install-time ", node_has(impl, HOST_SNAPSHOTS), "snapshots"},
        {" garbage large-sectors range-syncs directory-order wall-jump ", has_files, "a node of host.h, or a state machine with files"},
        {" strict-names ", has_files || node_has(impl, HAS_SECTOR_FORMAT), "a node or a state machine with files"},
        {" strict-names garbage ", loses_power || has_machine_files, "power losses"},
        {" file-errors file-corruption wipe-same-id excess-corruption ", node_may_crash(impl), "crashes"},
        {" split-writes rare-stalls ", node_has_tasks(impl), "threads or goroutines"},
        {" tcp-model ", f->has_tcp, "simulated TCP"},
        {" socket-buffer tcp-timers pause-model stall-calls dial-model kernel-model ", f->has_kernel, "an executable"}};
    /* clang-format on */
    char word[64];
    snprintf(word, sizeof word, " %s ", field->name);
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++)
        if (!rows[i].is_met && strstr(rows[i].settings, word) != nullptr) return rows[i].need;
    return nullptr;
}

bool needs_accept(const struct node_impl *impl, struct cluster_config config,
                  const struct config_field *field, uint32_t value, struct text *reason) {
    const char *lack = value != 0 ? find_lack(impl, field) : nullptr;
    const uint32_t command_max = node_facts(impl)->command_max;
    config_set(&config, field, value);
    needs_apply(impl, &config);
    if (lack != nullptr) text_add(reason, "would ignore this setting, which needs %s", lack);
    else if (config_get(&config, field) != value)
        text_add(reason, "requires %s=%s", field->name,
                 setting_show(field, config_get(&config, field)));
    else if (field == config_find("command-size") && value > command_max)
        text_add(reason, "takes commands of at most %u bytes (command_max)", command_max);
    else return true;
    return false;
}
