/* node_options.c - derives the options of a node from the settings of its cluster. */
#include "node_options.h"

#include "base/common/hash.h"

/* The disk tells one incarnation from the next, in a scenario as well as in a seeded run. */
static uint64_t node_seed(const struct cluster *c, node_id id) {
    const struct disk *disk = &c->disks[id];
    uint64_t words[] = {c->config.node_seed, id, disk->term, disk_last(disk)};
    return hash_words(0, words, sizeof words / sizeof words[0]);
}

struct node_config node_options(const struct cluster *c, node_id id) {
    const struct cluster_config *config = &c->config;
    constexpr int PATIENCE_MAX = 255;
    uint32_t patience = config->election_us_min / config->heartbeat_us;
    if (patience == 0) patience = 1;
    uint32_t changed = c->processes[id].changed;
    bool has_no_lease_yet = config->lease_us > 0 && (changed >> OPTION_LEASE & 1);
    return (struct node_config){
        .self = id,
        .voters = cluster_voters(c),
        .batch_max = changed >> OPTION_BATCH & 1 ? 1 : config->batch_max,
        .window = config->window,
        .chunk_max = config->chunk,
        .patience = patience < PATIENCE_MAX ? patience : PATIENCE_MAX,
        .pre_vote = (config->pre_vote >> id % 8 ^ changed >> OPTION_PRE_VOTE) & 1,
        .check_quorum = (config->check_quorum >> id % 8 ^ changed >> OPTION_CHECK_QUORUM) & 1,
        .lease_us = has_no_lease_yet ? 1 : config->lease_us,
        .election_us_min = config->election_us_min,
        .election_us_max = config->election_us_max,
        .heartbeat_us = config->heartbeat_us,
        .seed = node_seed(c, id),
        .start_count = c->processes[id].start_count,
        .build = changed & 1,
    };
}

/* A server takes a snapshot at half of its log at the latest, because a full log accepts no commands. */
uint32_t node_options_compact_after(const struct cluster *c, node_id id) {
    constexpr int LATE_MAX = 128;
    uint32_t half = c->impl->log_max / 2, threshold = c->config.compact_after;
    if ((c->config.compact_late >> id % 8 & 1) && threshold < LATE_MAX) threshold = LATE_MAX;
    return threshold < half ? threshold : half;
}
