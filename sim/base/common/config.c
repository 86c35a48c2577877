/* config.c - the table of settings, and the rules that a configuration must satisfy. */
#include "config.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

constexpr int MS = 1000;

static const char *const links_words[] = {[LINKS_DATAGRAMS] = "datagrams", [LINKS_TCP] = "tcp"};
static const char *const ids_words[] = {[IDS_AGAIN] = "again", [IDS_ONCE] = "once"};
static const char *const observe_words[] = {[OBSERVE_ALL] = "all",
                                            [OBSERVE_CALLS] = "calls",
                                            [OBSERVE_ROLE] = "role",
                                            [OBSERVE_LOG] = "log"};
static const char *const tcp_words[] = {
    [TCP_SIMPLE] = "simple", [TCP_LINUX] = "linux", [TCP_SILENT] = "silent"};
static const char *const timers_words[] = {"short", "linux"};
static const char *const pause_words[] = {"machine", "process"};
static const char *const calls_words[] = {"writes", "all"};
static const char *const model_words[] = {"legacy", "linux"};
static const char *const schedules_words[] = {[SCHEDULES_ON] = "on", [SCHEDULES_OFF] = "off"};
static const char *const switch_words[] = {"off", "on"};
static const char *const disk_words[] = {
    [DISK_RECORDS] = "records", [DISK_SECTORS] = "sectors", [DISK_FILES] = "files"};

#define BETWEEN(kind_, min_, max_) .kind = (kind_), .min = (min_), .max = (max_)
#define NUMBER(min, max) BETWEEN(CONFIG_NUMBER, min, max)
#define TIME(min, max) BETWEEN(CONFIG_TIME, min, max)
#define TIMES(min, max) BETWEEN(CONFIG_TIMES, min, max)
#define SIZE(min, max) BETWEEN(CONFIG_SIZE, min, max)
#define PER_MILLE(min, max) BETWEEN(CONFIG_PER_MILLE, min, max)
#define NODES BETWEEN(CONFIG_NODES, 0, CONFIG_OPTION_ALL)
#define NAMED(kind, list) .words = (list), BETWEEN(kind, 0, sizeof(list) / sizeof(list)[0] - 1)
#define WORDS(list) NAMED(CONFIG_WORD, list)
#define DISK(list) NAMED(CONFIG_DISK, list)
#define ROW(name_, member, values, initial_, help_)                                                \
    {.name = (name_),                                                                              \
     .offset = offsetof(struct cluster_config, member),                                            \
     .initial = (initial_),                                                                        \
     .help = (help_),                                                                              \
     values},

/* clang-format off */
const struct config_field config_fields[] = {
    CONFIG_TABLE(ROW)
    ROW("election-timeout", election_us_min, TIMES(1 * MS, CONFIG_TIME_MAX_US), 0,
        "Range of the election timeout: sets election-min and election-max")
    ROW("latency", latency_us_min, TIMES(0, CONFIG_TIME_MAX_US), 0,
        "Range of a packet's latency: sets latency-min and latency-max")
    ROW("sync-time", sync_us_min, TIMES(0, CONFIG_TIME_MAX_US), 0,
        "Range of the time until a write is durable: sets sync-min and sync-max")
    {0},
};
/* clang-format on */

uint32_t config_get(const struct cluster_config *config, const struct config_field *field) {
    return *(const uint32_t *)(const void *)((const char *)config + field->offset);
}

void config_set(struct cluster_config *config, const struct config_field *field, uint32_t value) {
    *(uint32_t *)(void *)((char *)config + field->offset) = value;
}

const struct config_field *config_find(const char *name) {
    for (const struct config_field *field = config_fields; field->name != nullptr; field++)
        if (strcmp(field->name, name) == 0) return field;
    return nullptr;
}

const struct config_field *config_end(const struct config_field *range, size_t end) {
    return &config_fields[range->offset / sizeof(uint32_t) + end];
}

const char *config_problem(const struct cluster_config *config) {
    static char text[120];
    for (size_t i = 0; i < CONFIG_FIELD_COUNT; i++) {
        const struct config_field *f = &config_fields[i];
        uint32_t value = config_get(config, f);
        if (value >= f->min && value <= f->max) continue;
        snprintf(text, sizeof text, "%s is %u, expected %u..%u", f->name, value, f->min, f->max);
        return text;
    }
    if (config->latency_us_min > config->latency_us_max) return "latency-min is above latency-max";
    if (config->sync_us_min > config->sync_us_max) return "sync-min is above sync-max";
    if (config->election_us_min >= config->election_us_max)
        return "election-min is not below election-max";
    if (config->nodes + config->spares > CONFIG_NODES_MAX) return "nodes plus spares exceed 63";
    if (config->reserve > config->spares) return "reserve is above spares";
    if (config->lease_us == 0) return nullptr;
    if (config->check_quorum != CONFIG_OPTION_ALL) return "lease needs check-quorum on all nodes";
    /* A tenth is left for clocks that run at different rates (D 6.4.1). */
    if ((uint64_t)config->lease_us * 11 / 10 >= config->election_us_min)
        return "lease plus a tenth must be below election-min";
    return nullptr;
}

/* A margin of a tenth covers the greatest drift. A smaller margin is enough if it covers the drift
 * and the variation of the latency in this configuration. */
static bool has_timely_heartbeat(const struct cluster_config *config) {
    uint64_t heartbeat_us = config->heartbeat_us;
    uint64_t gap_us = heartbeat_us * (1000 + config->drift) / 1000 + config->latency_us_max -
                      config->latency_us_min;
    return heartbeat_us * 11 / 10 < config->election_us_min || gap_us < config->election_us_min;
}

/* A vote or an entry crosses the network, reaches a disk on both sides, and is acknowledged. An election
 * timeout is longer than that takes in the mean, and than six of the fastest ones. */
uint64_t config_least_election_us(const struct cluster_config *c) {
    uint64_t fastest = 2 * ((uint64_t)c->latency_us_min + c->sync_us_min);
    uint64_t mean =
        (uint64_t)c->latency_us_min + c->latency_us_max + c->sync_us_min + c->sync_us_max;
    return mean > 6 * fastest ? mean : 6 * fastest;
}

uint64_t config_snapshot_us(const struct cluster_config *c) {
    return c->snapshot / c->chunk * (2 * (uint64_t)c->latency_us_max + c->sync_us_max);
}

/* A snapshot may need several attempts. With these bounds one attempt takes a small part of the time
 * (goal.c) and of the events (stall.h) that the liveness phase has. */
static bool has_timely_snapshots(const struct cluster_config *c) {
    constexpr int CHUNKS_MAX = 2000;
    constexpr int ELECTIONS_MAX = 100;
    return c->snapshot / c->chunk <= CHUNKS_MAX &&
           config_snapshot_us(c) <= (uint64_t)ELECTIONS_MAX * c->election_us_max;
}

const char *config_liveness_problem(const struct cluster_config *config) {
    if (!has_timely_heartbeat(config))
        return "heartbeat is too long for election-min, so liveness cannot be checked";
    if (config->election_us_min < config_least_election_us(config))
        return "latency or sync is too slow for election-min, so liveness cannot be checked";
    if (!has_timely_snapshots(config))
        return "a snapshot has too many chunks, so liveness cannot be checked";
    return nullptr;
}
