/* hosted_options.c - configures an instance for a start or a probe. */
#include "hosted_options.h"

#include "base/common/hash.h"
#include "cluster/world/node_options.h"
#include "key_value/requests/replacement.h"
#include "node/catalog/declared_options.h"
#include "node/catalog/library.h"
#include "node/catalog/node_hosted.h"
#include "node/catalog/node_mixed.h"

/* A correct leader may read a chunk and a window of entries for every node in one event. If that took
 * time, some values of the other settings would keep it from ever making progress. */
static uint64_t read_allowance(const struct instance *in) {
    constexpr int ENTRY_OVERHEAD = 64; /* Bytes, for the term, the index and the framing. */
    const struct host_config *config = &in->config;
    const struct payload_sizes *sizes = &in->calls.sizes;
    uint64_t entries = config->window > config->batch_max ? config->window : config->batch_max;
    uint64_t command = sizes->command != 0 ? sizes->command : sizes->command_max;
    return config->node_count * (config->chunk_max + entries * (command + ENTRY_OVERHEAD));
}

/* The files of a hosted node do not distinguish its incarnations, so their number does. */
void hosted_options_set(const struct cluster *c, const struct node_config *options,
                        struct instance *in) {
    const struct cluster_config *config = &c->config;
    const struct host_impl *impl = node_host(c->impl, options->self, options->build);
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
        .is_tracing = cluster_is_tracing(c),
        .file_corruption = config->file_corruption != 0,
        .has_commands = c->is_scripted && c->has_scripted_commands,
    };
    if (replacement_step_of(c, options->self) >= REPLACEMENT_WIPED)
        in->config.voters &= ~node_bit(options->self);
    for (uint32_t i = 0, count = host_option_count(impl); i < count; i++)
        in->config.options[i] = declared_option_value(&impl->options[i], &config->options);
    in->calls.sizes = node_hosted_sizes(impl, config);
    in->calls.origin = node_facts(c->impl)->index_origin;
    /* An upgrade may add this flag, and so may a trial (node_redeclared.h). An executable's supervisor
     * sees how it has ended, so no text of a panic decides. */
    in->calls.handles_errors =
        !node_facts(c->impl)->is_supervised &&
        ((impl->capabilities | c->impl->host->capabilities) & HOST_FILE_ERRORS) != 0;
    in->calls.hides_status = cluster_reported_level(c) == LEVEL_CALLS;
    in->shown_in_status = c->place != nullptr ? &c->place->is_in_status : nullptr;
    in->calls.has_full_labels = node_facts(c->impl)->decoder != nullptr;
    in->calls.splits_writes = config->split_writes != 0;
    in->calls.late_exits = c->processes[options->self].late_exits;
    in->calls.linux_settings =
        (struct linux_settings){.socket_buffer = config->socket_buffer,
                                .has_linux_timers = config->tcp_timers != 0,
                                .stalls_at_all_calls = config->stall_calls != 0,
                                .has_linux_dials = config->dial_model != 0,
                                .has_linux_kernel = config->kernel_model != 0,
                                .counts_blocks = config->space_model != 0};
    in->calls.host.has_linux_tcp = config->tcp_model != TCP_SIMPLE && host_has_tcp(impl);
    in->calls.read_allowance = config->byte_us != 0 ? read_allowance(in) : UINT64_MAX;
    files_set_model(
        in->calls.files,
        (struct files_model){
            .has_strict_names = config->strict_names != 0,
            .has_garbage = config->garbage != 0,
            .has_large_sectors = config->large_sectors != 0,
            .has_pages = library_is_threaded(impl),
            .has_range_syncs = config->range_syncs != 0,
            .has_memory = config->kernel_model != 0 && !node_requires(c->impl, HOST_NO_POWER_LOSS),
            .counts_blocks = config->space_model != 0,
            .directory_order = files_directory_order(config->directory_order, options->self)});
    in->clock_us = cluster_node_us(c, options->self);
    in->wall_offset_us = cluster_wall_offset_us(c, options->self);
}
