/* node_hosted.c - the reports and the declarations of a node of host.h. */
#include "node_hosted.h"

#include "declared_options.h"
#include "node/host/host_flags.h"
#include "node/host/instance.h"
#include "node_facts.h"

/* ---- reports ---- */

/* The driver keeps a pointer to the instance in the memory of the node. */
static struct instance *instance_of(const void *node) { return *(struct instance *const *)node; }

static struct node_entry entry(const void *node, uint64_t index) {
    return *status_entry(&instance_of(node)->status, index);
}

static void members(const void *node, struct node_members *out) {
    *out = instance_of(node)->status.members;
}

/* A hosted node does not report the configuration of its snapshot. */
static void image(const void *node, struct node_image *out) {
    *out = (struct node_image){.members = instance_of(node)->status.members};
}

static struct node_progress progress(const void *node, node_id peer) {
    const struct status *status = &instance_of(node)->status;
    return (struct node_progress){.match = status->match[peer], .next = status->next[peer]};
}

/* ---- sizes ---- */

static uint32_t at_least(uint32_t value, uint32_t least) { return value > least ? value : least; }

struct payload_sizes node_hosted_sizes(const struct host_impl *host,
                                       const struct cluster_config *config) {
    constexpr int VALUE_MAX_DEFAULT = 64;
    const bool has_value_max = host_kv_types(host) != 0 && host->kv_value_max != 0;
    return (struct payload_sizes){
        .seed = config->node_seed,
        .command = config->command_size != 0 ? at_least(config->command_size, COMMAND_SIZE_MIN) : 0,
        .command_max = host_command_max(host),
        .snapshot = at_least(config->snapshot, SNAPSHOT_SIZE_MIN),
        .value_max = has_value_max ? host->kv_value_max : VALUE_MAX_DEFAULT,
    };
}

size_t node_hosted_command_size(const struct node_impl *impl, const struct cluster_config *config,
                                uint64_t command) {
    if (impl->host == nullptr) return 0;
    const struct payload_sizes sizes = node_hosted_sizes(impl->host, config);
    return payload_command_size(&sizes, command);
}

/* ---- declarations ---- */

static bool has_unknown_flag(const struct host_impl *h) {
    return (h->capabilities & ~host_flags_all(FLAG_CAPABILITY)) ||
           (h->requirements & ~host_flags_all(FLAG_REQUIREMENT)) ||
           (h->variations & ~host_flags_all(FLAG_VARIATION)) ||
           (h->version >= HOST_VERSION_EXTENDED && h->more_capabilities != 0);
}

static const char *check_levels(const struct host_impl *h) {
    for (const struct host_flag *flag = host_flags; flag->bit != 0; flag++)
        if (host_flag_is_in(flag, host_flags_of(h)) && h->level < flag->level)
            return flag->below_level;
    return nullptr;
}

static const char *check_functions(const struct host_impl *h) {
    if (!h->start || !h->stop || !h->receive || !h->timer || (!h->propose && host_kv_types(h) == 0))
        return "it lacks one of start, stop, receive, timer and propose";
    if (h->level >= 1 && !h->status) return "it declares level 1 or higher, but has no status";
    if (h->level >= 2 && !h->entry) return "it declares level 2 or higher, but has no entry";
    if ((h->capabilities & HOST_READS) && !h->read) return "it declares reads, but has no read";
    if ((h->capabilities & HOST_SESSIONS) && !h->open_session)
        return "it declares sessions, but has no open_session";
    if ((h->capabilities & HOST_TRANSFERS) && !h->transfer)
        return "it declares leadership transfers, but has no transfer";
    if ((h->capabilities & HOST_DISCONNECTS) && !h->disconnected)
        return "it declares disconnects, but has no disconnected";
    if ((h->capabilities & HOST_SHUTDOWNS) && !h->shutdown)
        return "it declares shutdowns, but has no shutdown";
    if ((h->capabilities & HOST_LASTING_ERRORS) && !(h->capabilities & HOST_FILE_ERRORS))
        return "it declares lasting errors, but no file errors";
    if (!(h->capabilities & HOST_MEMBERSHIP)) return nullptr;
    if (h->requirements & HOST_NO_CRASHES)
        return "it declares membership changes, which stop and restart nodes, but rules out "
               "crashes";
    return h->change ? nullptr : "it declares membership changes, but has no change";
}

static const char *check_store(const struct host_impl *h) {
    const uint32_t types = host_kv_types(h), required = HOST_KV_PUT | HOST_KV_GET;
    if (types == 0) return nullptr;
    if ((types & required) != required || types >= 2 * HOST_KV_CANCEL)
        return "its kv_types must have put and get, and no unknown type";
    for (uint32_t i = 0; host_kv_call(h, i) != nullptr; i++)
        if (!option_name_is_valid(host_kv_call(h, i)))
            return "each of its own operations needs a name of up to 39 of a-z, 0-9 and '-' that "
                   "starts with a letter";
    if (!h->kv_request) return "it declares kv_types, but has no kv_request";
    if (h->level != 0 || (h->capabilities & HOST_SESSIONS))
        return "it is a key-value store, which must have level 0 and no sessions";
    const bool fits = h->kv_value_max >= HOST_KV_VALUE_MIN && h->kv_value_max <= HOST_KV_VALUE_MAX;
    return fits || h->kv_value_max == 0 ? nullptr : "its longest value must have 8 to 65536 bytes";
}

static const char *check_tasks(const struct host_impl *h) {
    constexpr int STALL_POINTS_MAX = 4096;
    if (!(h->variations & (HOST_DEFERRED_STATUS | HOST_STALL_POINTS))) return nullptr;
    if (!(h->variations & HOST_TASKS))
        return "it declares a deferred status or stall points, but no tasks";
    if (!(h->variations & HOST_STALL_POINTS)) return nullptr;
    bool is_valid = h->stall_points >= NODE_STALL_POINTS && h->stall_points <= STALL_POINTS_MAX;
    return is_valid ? nullptr : "its stall_points must be from 32 to 4096";
}

static const char *check_timeouts(const struct host_impl *h) {
    if (h->election_min_us == 0 && h->election_max_us == 0 && h->heartbeat_us == 0) return nullptr;
    bool is_valid = h->heartbeat_us >= NODE_TIMER_US_MIN && h->heartbeat_us < h->election_min_us &&
                    h->election_min_us >= 1000 && h->election_min_us < h->election_max_us &&
                    h->election_max_us <= CONFIG_TIME_MAX_US;
    return is_valid ? nullptr
                    : "its timeouts must all be 0, or be heartbeat < election_min < election_max, "
                      "with at least 100 us, at least 1 ms and at most 60 s";
}

/* Two elections in a term must share a voter, and so must an election and a commit. */
static const char *check_quorums(const struct host_impl *h) {
    for (uint32_t voters = 1; voters <= HOST_NODE_MAX; voters++) {
        uint32_t majority = voters / 2 + 1;
        uint32_t election = h->election_quorum[voters] != 0 ? h->election_quorum[voters] : majority;
        uint32_t commit = h->commit_quorum[voters] != 0 ? h->commit_quorum[voters] : majority;
        if (election > voters || commit > voters) return "it declares a quorum above all voters";
        if (election < majority || election + commit <= voters)
            return "it declares quorums that do not intersect";
    }
    return nullptr;
}

const char *node_hosted_make(const struct host_impl *host, struct node_impl *out) {
    if (!host_has_known_version(host))
        return "it was built for another version of raftsim/host.h; this raftsim has 1 to 4";
    if (host->level > 3) return "it declares a level above 3";
    if (has_unknown_flag(host))
        return "it declares an unknown capability, requirement or variation";
    if (host->command_max > HOST_BYTES_MAX ||
        (host->command_max != 0 && host->command_max < COMMAND_SIZE_MIN))
        return "its command_max must be 0, or from 24 bytes to 1 MiB";
    if ((host->variations & HOST_FIRST_INDEX) &&
        (host->first_index == 0 || host->first_index > (uint64_t)1 << 52))
        return "its first_index must be from 1 to 2^52";
    const char *problem = check_functions(host);
    if (problem == nullptr) problem = check_levels(host);
    if (problem == nullptr) problem = check_store(host);
    if (problem == nullptr) problem = check_tasks(host);
    if (problem == nullptr) problem = check_timeouts(host);
    if (problem == nullptr) problem = check_quorums(host);
    if (problem == nullptr) problem = declared_options_problem(host);
    *out = (struct node_impl){.version = NODE_VERSION,
                              .size = sizeof(struct instance *),
                              .log_max = NODE_LOG_MAX,
                              .entry = entry,
                              .members = members,
                              .image = image,
                              .progress = progress,
                              .promise = envelope_promise,
                              .describe = envelope_describe,
                              .is_strict = true,
                              .host = host};
    if (problem == nullptr) node_facts_fill(out, (struct node_facts){.runtime = RUNTIME_BUILT_IN});
    return problem;
}
