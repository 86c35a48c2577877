/* node_options.c - derives the options of a node from the settings of its cluster. */
#include "node_options.h"

#include "hash.h"
#include "instance.h"
#include "node_mixed.h"

/* The disk tells one incarnation from the next, in a scenario as well as in a seeded run. */
static uint64_t node_seed(const struct cluster *c, node_id id) {
    const struct disk *disk = &c->disks[id];
    uint64_t words[] = {c->config.node_seed, id, disk->term, disk_last(disk)};
    return hash_words(0, words, sizeof words / sizeof words[0]);
}

struct node_config node_options(const struct cluster *c, node_id id) {
    const struct cluster_config *config = &c->config;
    enum { PATIENCE_MAX = 255 };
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
    enum { LATE_MAX = 128 };
    uint32_t half = c->impl->log_max / 2, threshold = c->config.compact_after;
    if ((c->config.compact_late >> id % 8 & 1) && threshold < LATE_MAX) threshold = LATE_MAX;
    return threshold < half ? threshold : half;
}

static uint32_t at_least(uint32_t value, uint32_t least) { return value > least ? value : least; }

/* The files of a hosted node do not distinguish its incarnations, so their number does. */
void node_options_set_instance(const struct cluster *c, const struct node_config *options,
                               struct instance *in) {
    enum { COMMAND_MAX_DEFAULT = 64 };
    const struct cluster_config *config = &c->config;
    const struct host_impl *impl = node_host(c->origin, options->self, options->build);
    uint64_t words[] = {config->node_seed, options->self, options->start_count};
    in->config = (struct host_config){
        .impl = impl,
        .id = options->self,
        .node_count = cluster_count(c),
        .voters = options->voters,
        .seed = hash_words(0, words, sizeof words / sizeof words[0]),
        .election_min_us = options->election_us_min,
        .election_max_us = options->election_us_max,
        .heartbeat_us = options->heartbeat_us,
        .lease_us = options->lease_us,
        .batch_max = options->batch_max,
        .window = options->window,
        .chunk_max = options->chunk_max,
        .compact_after = node_options_compact_after(c, options->self),
        .pre_vote = options->pre_vote,
        .check_quorum = options->check_quorum,
        .is_tracing = c->observer != NULL || c->is_scripted,
        .file_corruption = config->file_corruption != 0,
    };
    in->calls.sizes = (struct payload_sizes){
        .seed = config->node_seed,
        .command = config->command_size != 0 ? at_least(config->command_size, COMMAND_SIZE_MIN) : 0,
        .command_max = impl->command_max != 0 ? impl->command_max : COMMAND_MAX_DEFAULT,
        .snapshot = at_least(config->snapshot, SNAPSHOT_SIZE_MIN),
    };
    files_set_model(in->calls.files, (struct files_model){config->strict_names, config->garbage});
    in->clock_us = cluster_node_us(c, options->self);
    in->wall_offset_us = cluster_wall_offset_us(c, options->self);
}
