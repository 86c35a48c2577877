/* draw_warm_up.c - the kinds with a long series of commands, which shows leaks and narrow counters. */
#include "run/plan/draw.h"

/* Such a seed costs as much as about twenty others, and more with many nodes, each of which handles each
 * entry. A bounded warm-up still overflows a counter of 10 bits, and that of three nodes one of 11. Slow
 * clients would add many heartbeats to each command. A cluster is large only if the request allows no other,
 * and its warm-up is then bounded. */
static void draw_length(struct draw *d) {
    constexpr int ENTRIES_MIN = 1100;
    constexpr int ENTRIES_MAX = 4 * ENTRIES_MIN - 1;
    constexpr int COPIES_MAX = 6 * ENTRIES_MIN;
    constexpr int NODES_MAX = 7;
    struct cluster_config *config = d->config;
    limit(&config->nodes, d->request->nodes_min > NODES_MAX ? d->request->nodes_min : NODES_MAX);
    limit(&config->client_us, 10 * MS);
    config->warm_up = scaled(d, ENTRIES_MIN, ENTRIES_MAX);
    const uint32_t share = COPIES_MAX / config->nodes;
    if (d->request->bounds_warm_ups || config->nodes > NODES_MAX)
        limit(&config->warm_up, share > ENTRIES_MIN ? share : ENTRIES_MIN);
}

void draw_warm_up(struct draw *d) {
    draw_swarm_faults(d);
    draw_length(d);
}

/* A restart ends most leaks, and often only a leader's do harm. So there are partitions instead of
 * crashes, which depose each of three nodes and make it need a snapshot. A bare live quorum may need a
 * follower to lead afterwards. */
void draw_late_warm_up(struct draw *d) {
    struct cluster_config *config = d->config;
    draw_features(d);
    reset_rates(d, PROFILE_SPLIT);
    set_percent(d, CHOICE_PARTITION, 70);
    set_percent(d, CHOICE_HEAL, 100);
    set_percent(d, CHOICE_LIVE_QUORUM, 60);
    set_percent(d, CHOICE_LATE_WARM_UP, 100);
    config->nodes = profile_usual_nodes(d->request);
    config->steps = PROFILE_STEPS_MAX * PROFILE_LOAD_LENGTH;
    config->fault_us = config->election_us_max;
    limit(&config->compact_after, scaled(d, 1, 8));
    draw_length(d);
}

/* Another leader would reset its counters, so there is no other fault, and all nodes are in the live
 * quorum. */
static void leave_follower_out(struct draw *d, uint32_t entries) {
    struct cluster_config *config = d->config;
    draw_features(d);
    profile_uniform(d->probabilities);
    set_percent(d, CHOICE_LATE_WARM_UP, 100);
    set_percent(d, CHOICE_WARM_UP_AWAY, 100);
    set_percent(d, CHOICE_LIVE_QUORUM, 0);
    config->nodes = profile_usual_nodes(d->request);
    config->spares = config->reserve = 0;
    config->steps = PROFILE_STEPS_MIN;
    config->warm_up = entries;
    config->client_us = config->heartbeat_us / 2;
}

/* A leader's windows and counters for one follower overflow only if that follower misses hundreds of
 * commands. A snapshot would reset them, so half of these runs keep their logs. */
void draw_absence(struct draw *d) {
    leave_follower_out(d, between(d, 260, 400));
    const uint32_t log_max = d->request->log_max;
    d->config->compact_after = coin(d) ? log_max / 2 : scaled(d, 1, log_max / 8);
}

void draw_fill(struct draw *d) {
    constexpr int KEYS = 2100; /* They overflow a counter of 11 bits. */
    leave_follower_out(d, KEYS);
}
