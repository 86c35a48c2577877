/* draw.c - draws what several kinds of run have in common. */
#include "draw.h"

#include "node/catalog/node_facts.h"

static void fix_rates(enum profile profile, struct choice_probabilities *probabilities) {
    *probabilities = (struct choice_probabilities){0};
    for (int i = 0; i < CHOICE_LABEL_COUNT; i++) {
        const struct choice_row *row = &choice_table[i];
        uint32_t percent = profile == PROFILE_LOSSY    ? row->lossy
                           : profile == PROFILE_SPLIT  ? row->split
                           : profile == PROFILE_CRASHY ? row->crashy
                                                       : 0;
        if (percent == 0) percent = row->percent;
        probabilities->by_label[i] = row->is_uniform ? CHOICE_UNIFORM : choice_percent(percent);
    }
}

void profile_uniform(struct choice_probabilities *probabilities) {
    fix_rates(PROFILE_CALM, probabilities);
}

/* A failed send ends a connection, which would hide the faults of those that stay open. */
void reset_rates(struct draw *d, enum profile profile) {
    fix_rates(profile, d->probabilities);
    /* This choice is taken only if a campaign has two builds. */
    set_percent(d, CHOICE_UPGRADE, 20);
    set_percent(d, CHOICE_OPTION, 50);
    if (d->request->has_tcp_faults && between(d, 0, 3) != 0) set_percent(d, CHOICE_FAILED_SEND, 0);
}

/* The length is log-uniform. A fixed length takes as many numbers from
 * the stream as a range, so a seed is the same run where it is fixed to its length. */
static uint32_t draw_steps(struct draw *d) {
    const uint32_t most = d->request->steps;
    uint64_t from = d->request->steps_min != 0 ? d->request->steps_min : most;
    uint32_t doublings = 0;
    while (from << (doublings + 1) < most) doublings++;
    from <<= between(d, 0, doublings);
    return between(d, (uint32_t)from, from * 2 < most ? (uint32_t)from * 2 : most);
}

void draw_plain(struct draw *d) {
    const struct profile_request *request = d->request;
    uint32_t fraction = between(d, 0, PLAN_FRACTION_MAX);
    uint32_t nodes = plan_cluster_size(fraction, request->nodes_min, request->nodes_max);
    uint32_t spread = nodes * 10 * MS; /* With many nodes, timeouts must spread further. */
    if (spread < 150 * MS) spread = 150 * MS;
    *d->config = (struct cluster_config){
        .nodes = nodes,
        .steps = draw_steps(d),
        .batch_max = 8,
        .compact_after = request->log_max / 8,
        .slack_us = 0,
        .latency_us_min = 1 * MS,
        .latency_us_max = 10 * MS,
        .delay_us_max = 300 * MS,
        .sync_us_min = 100,
        .sync_us_max = 2 * MS,
        .election_us_min = 150 * MS,
        .election_us_max = 150 * MS + spread,
        .heartbeat_us = 50 * MS,
        .client_us = 20 * MS,
        .fault_us = 50 * MS,
        .down_us_max = 300 * MS,
        .pause_us_max = 400 * MS,
        .window = 32,
        .chunk = 1000,
        .snapshot = 3000,
        .clients = 2,
        .retry_us = 300 * MS,
        .pre_vote = CONFIG_OPTION_ALL,
        .check_quorum = CONFIG_OPTION_ALL,
        .hang_us_max = 1000 * MS,
        .final_requests = 1,
    };
    reset_rates(d, d->kind);
}

/* The nodes that have an option: none, all or some. */
static uint32_t draw_option(struct draw *d) {
    switch (between(d, 0, 3)) {
    case 0: return CONFIG_OPTION_ALL;
    case 1: return between(d, 0, CONFIG_OPTION_ALL);
    default: return 0; /* Most bugs need elections, which these options make rarer. */
    }
}

/* Leases need check-quorum. A read by a stale lease needs all of this at once: the old leader is
 * cut off for longer than an election takes, the other nodes have elected a new leader although
 * voters stick to a live one, and one client has found the new leader while another still asks
 * the old one. Therefore the network is fast here compared with elections, faults last long, and
 * clients ask seldom but give up soon: otherwise a run spends its steps before that time is over.
 */
static void draw_lease(struct draw *d) {
    uint32_t spread = d->config->election_us_max - d->config->election_us_min;
    d->config->check_quorum = CONFIG_OPTION_ALL;
    if (coin(d)) d->config->pre_vote = CONFIG_OPTION_ALL;
    d->config->election_us_min =
        between(d, d->config->election_us_min, 2 * d->config->election_us_min);
    d->config->election_us_max = d->config->election_us_min + spread;
    d->config->fault_us = scaled(d, 50 * MS, 400 * MS);
    d->config->client_us = scaled(d, 10 * MS, 80 * MS);
    d->config->retry_us = scaled(d, 20 * MS, 80 * MS);
    d->config->latency_us_min = scaled(d, 10, 1 * MS);
    d->config->latency_us_max = scaled(d, 1 * MS, 8 * MS);
    uint32_t fifth_us = d->config->election_us_min / 5;
    d->config->lease_us = between(d, fifth_us, 4 * fifth_us + fifth_us / 2);
}

void draw_features(struct draw *d) {
    static const enum choice_label requests[] = {
        CHOICE_CHANGE,      CHOICE_TRANSFER, CHOICE_OPERATOR_TARGET, CHOICE_CLIENT_FORGET,
        CHOICE_CLIENT_STAY, CHOICE_RENEW,    CHOICE_CLIENT_READ,     CHOICE_CLIENT_PAUSE};
    for (size_t i = 0; i < sizeof requests / sizeof requests[0]; i++) draw_rate(d, requests[i]);
    set_percent(d, CHOICE_CLIENT_AHEAD, 5);
    constexpr int CHUNKS_MAX = 8;
    uint32_t room = CONFIG_NODES_MAX - d->config->nodes;
    d->config->spares = between(d, 0, room < SPARES_MAX ? room : SPARES_MAX);
    d->config->reserve = between(d, 0, d->config->spares);
    d->config->window = scaled(d, 1, 64);
    d->config->chunk = between(d, 1, 1000);
    bool is_whole = between(d, 0, 3) != 0; /* Snapshots of more chunks are installed less. */
    d->config->snapshot = d->config->chunk * (is_whole ? 1 : between(d, 2, CHUNKS_MAX));
    d->config->clients = between(d, 1, 4);
    d->config->retry_us = scaled(d, 20 * MS, 320 * MS);
    d->config->operator_us = scaled(d, 5 * MS, 160 * MS);
    d->config->pre_vote = draw_option(d);
    d->config->check_quorum = draw_option(d);
    if (coin(d)) d->config->drift = between(d, 1, 100);
    if (between(d, 0, 5) == 0) draw_lease(d);
}

/* With one threshold for all nodes, a leader compacts whatever its followers have compacted, and its
 * snapshot ends any stall that their compaction has caused. An installation that outlasts the leader's
 * timeouts needs a follower to lag, and so few seeds have it. */
void draw_snapshots(struct draw *d) {
    if (between(d, 0, 3) == 0 && d->kind != PROFILE_LOAD) {
        d->config->compact_late = between(d, 1, CONFIG_OPTION_ALL);
        d->config->compact_after = between(d, 1, 2);
    }
    if (between(d, 0, 7) == 0) d->config->install_us = scaled(d, 30 * MS, 2000 * MS);
}

/* Rare stalls replace the usual ones, and only the runtime of Go reports the places that they need. */
void draw_rare_stalls(struct draw *d, uint32_t quarters) {
    const struct node_impl *impl = d->request->impl;
    if (impl == nullptr || !node_facts(impl)->has_rare_stalls || !node_has_tasks(impl)) return;
    if (profile_node(d->request, node_is_server) && between(d, 0, 3) < quarters)
        d->config->rare_stalls = 4u << between(d, 0, 3);
    set_percent(d, CHOICE_STALL_CRASH, 25 * between(d, 0, 3));
}

void draw_rare_faults(struct draw *d) {
    draw_snapshots(d);
    draw_rare_stalls(d, 1);
    if (has_default_steps(d->request)) set_percent(d, CHOICE_EPISODE, 35);
}

/* ---- the kinds that need nothing else ---- */

void draw_fixed(struct draw *d) {
    draw_features(d);
    draw_snapshots(d);
    if (d->kind != PROFILE_CRASHY) set_percent(d, CHOICE_FINAL_SHUTDOWN, 0);
}

/* The knobs of its plan replace nearly all of this. */
void draw_independent(struct draw *d) {
    draw_features(d);
    draw_rare_faults(d);
}
