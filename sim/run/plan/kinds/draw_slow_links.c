/* draw_slow_links.c - the kind `slow-links`, which aims at timeouts that only a fast network meets. In the other
 * kinds, a fast packet soon repairs what such a timeout has broken. */
#include "run/plan/draw.h"

/* A leader keeps its counts of failures and its back-offs only as long as its office, and they grow while a follower
 * is away. A bare live quorum may then need that follower. A slow disk or task would hold up the timeouts, too. */
static void draw_absences(struct draw *d) {
    draw_no_faults(d);
    set_percent(d, CHOICE_CRASH, between(d, 20, 60));
    set_percent(d, CHOICE_ONE_FOLLOWER, 100);
    set_percent(d, CHOICE_ROLLING, 0);
    set_percent(d, CHOICE_FINAL_SHUTDOWN, 0);
    set_percent(d, CHOICE_STALL, 0);
    set_percent(d, CHOICE_LIVE_QUORUM, 90);
    limit(&d->config->sync_us_max, 1 * MS);
    d->config->fault_us = d->config->election_us_min / 2;
    const uint32_t steps = between(d, PROFILE_STEPS_MAX / 2, PROFILE_STEPS_MAX);
    if (has_default_steps(d->request)) d->config->steps = steps;
    d->config->down_us_max = between(d, 8, 32) * d->config->election_us_min;
    if (d->config->nodes < PLAN_USUAL_NODES) d->config->nodes = profile_usual_nodes(d->request);
}

/* Returns a mask of the nodes with fast links, which are all but two. */
static uint32_t draw_fast_nodes(struct draw *d) {
    const uint32_t nodes = d->config->nodes;
    const uint32_t first = between(d, 0, nodes - 1), distance = between(d, 1, nodes - 1);
    const uint32_t second = (first + distance) % nodes;
    return CONFIG_OPTION_ALL & ~(1u << (1 + first) % 8 | 1u << (1 + second) % 8);
}

/* The shortest latency is the longest one that config_least_election_us() accepts. It mostly varies little,
 * because a still slower packet often causes an election, which repairs much. */
void draw_slow_links(struct draw *d) {
    constexpr int TRIPS_PER_ELECTION = 12;
    struct cluster_config *config = d->config;
    draw_swarm_faults(d);
    const bool has_absences = between(d, 0, 3) != 0;
    if (has_absences) draw_absences(d);
    config->latency_us_min = config->election_us_min / TRIPS_PER_ELECTION - config->sync_us_min;
    config->latency_us_max = config->latency_us_min + scaled(d, 1, config->latency_us_min / 2);
    /* A single slow link would seldom be that between the leader and the absent follower. */
    if (!has_absences && config->nodes > 2 && coin(d)) config->fast_links = draw_fast_nodes(d);
    assert(config_least_election_us(config) <= config->election_us_min);
}
