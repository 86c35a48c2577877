/* fit.c - the rules of config_problem(), and one of Raft: "broadcastTime << electionTimeout" (5.6).
 * Where that is broken no leader lasts, and a correct node would be reported for a stall. */
#include "fit.h"

constexpr int LEAST_MAX_US = 40 * 1000 * 1000;

static uint32_t limited(uint64_t us, uint32_t most) { return us < most ? (uint32_t)us : most; }

static void limit_setting(uint32_t *us, uint32_t most) {
    if (*us > most) *us = most;
}

static void fit_range(uint32_t *min, bool is_min_set, uint32_t *max, bool is_max_set) {
    if (*min <= *max) return;
    if (!is_min_set) *min = *max;
    else if (!is_max_set) *max = *min;
}

/* An election timeout must exceed heartbeats and leases that are set by a tenth. A heartbeat that
 * does not fit below a set election-max does not count: that configuration is valid, though not live. */
static uint64_t bound_us(const struct cluster_config *c, const struct cluster_config *set) {
    uint64_t heartbeat = set->heartbeat_us ? c->heartbeat_us : 0;
    if (set->election_us_max && heartbeat * 11 / 10 >= c->election_us_max) heartbeat = 0;
    uint64_t lease = set->lease_us ? c->lease_us : 0;
    return (heartbeat > lease ? heartbeat : lease) * 11 / 10;
}

/* The network and the disks are fast enough for timeouts that are set. */
static void fit_speed(struct cluster_config *c, const struct cluster_config *set) {
    uint32_t least = c->election_us_min;
    if (least >= config_least_election_us(c)) return;
    if (!set->latency_us_min) limit_setting(&c->latency_us_min, least / 32);
    if (!set->latency_us_max) limit_setting(&c->latency_us_max, least / 8);
    if (!set->sync_us_min) limit_setting(&c->sync_us_min, least / 32);
    if (!set->sync_us_max) limit_setting(&c->sync_us_max, least / 8);
    fit_range(&c->latency_us_min, set->latency_us_min, &c->latency_us_max, set->latency_us_max);
    fit_range(&c->sync_us_min, set->sync_us_min, &c->sync_us_max, set->sync_us_max);
}

/* Longer timeouts are spread further. */
static void fit_elections(struct cluster_config *c, const struct cluster_config *drawn,
                          const struct cluster_config *set) {
    uint32_t *min = &c->election_us_min, *max = &c->election_us_max;
    uint64_t spread = drawn->election_us_max - drawn->election_us_min;
    uint64_t bound = bound_us(c, set);
    if (!set->election_us_min && set->election_us_max) {
        if (*max < drawn->election_us_max) limit_setting(min, *max / 2);
        if (*min <= bound) *min = limited((bound + *max) / 2, *max);
    } else if (!set->election_us_min) {
        uint64_t least = *min > bound ? *min : 2 * bound, needed = config_least_election_us(c);
        *min = limited(least > needed ? least : needed, LEAST_MAX_US);
    }
    if (!set->election_us_max && *min > drawn->election_us_min)
        *max = limited(*min + spread * *min / drawn->election_us_min, CONFIG_TIME_MAX_US);
    if (set->election_us_min || set->election_us_max) fit_speed(c, set);
    if (!set->heartbeat_us && (uint64_t)c->heartbeat_us * 11 / 10 >= *min)
        c->heartbeat_us = *min / 2;
    if (!set->lease_us && (uint64_t)c->lease_us * 11 / 10 >= *min) c->lease_us = *min / 2;
}

void config_fit(struct cluster_config *c, const struct cluster_config *drawn,
                const struct cluster_config *set) {
    if (set->check_quorum && c->check_quorum != CONFIG_OPTION_ALL && !set->lease_us)
        c->lease_us = 0;
    if (c->lease_us > 0 && !set->check_quorum) c->check_quorum = CONFIG_OPTION_ALL;
    fit_range(&c->latency_us_min, set->latency_us_min, &c->latency_us_max, set->latency_us_max);
    fit_range(&c->sync_us_min, set->sync_us_min, &c->sync_us_max, set->sync_us_max);
    fit_elections(c, drawn, set);
    if (set->client_us && c->client_us == 0 && !set->final_requests) c->final_requests = 0;
    if (!set->client_us) limit_setting(&c->client_us, c->election_us_max);
    /* Small chunks, slow reads or frequent compactions would make a run with a large snapshot endless. */
    if (!set->snapshot && c->snapshot > CONFIG_BYTES_MAX &&
        (set->chunk || set->byte_us || set->compact_after))
        c->snapshot = c->chunk;
    if (c->snapshot > drawn->snapshot && !set->chunk && c->chunk < c->snapshot / 100)
        c->chunk = c->snapshot / 8;
    if (!set->spares && c->nodes + c->spares > CONFIG_NODES_MAX)
        c->spares = CONFIG_NODES_MAX - c->nodes;
    fit_range(&c->reserve, set->reserve, &c->spares, set->spares);
}

/* Only a load shows a removed leader that waits until it is idle. An event can have only one stall. */
void rates_fit(const struct cluster_config *c, struct choice_probabilities *probabilities) {
    if (c->liveness_load != 0)
        probabilities->by_label[CHOICE_FINAL_LEADER_REMOVAL] = choice_percent(50);
    if (c->rare_stalls != 0) probabilities->by_label[CHOICE_STALL] = CHOICE_NEVER;
}
