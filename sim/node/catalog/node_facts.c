/* node_facts.c - fills the record of a node, and keeps one copy for all nodes that have the same. */
#include "node_facts.h"

#include <assert.h>
#include <string.h>

/* The events of the adapters take 3 to 10 us in C and Rust, 20 to 50 us in Go, and over 100 us through a pipe. */
/* clang-format off */
static const struct node_facts runtimes[RUNTIME_COUNT] = {
    [RUNTIME_BUILT_IN] = {.event_cost_us = 1, .shares_heap = true},
    [RUNTIME_LIBRARY] = {.event_cost_us = 6, .shares_heap = true},
    [RUNTIME_GO] = {.event_cost_us = 25, .names_stall_places = true, .has_rare_stalls = true},
    [RUNTIME_PIPE] = {.event_cost_us = 150, .is_program = true},
    [RUNTIME_EXECUTABLE] = {.event_cost_us = 150, .start_steps = 250, .is_program = true, .names_stall_places = true,
        .has_description = true, .has_kernel = true, .is_supervised = true, .answers_at_timeout = true, .is_slow = true}};
/* clang-format on */

static void read_hosted(struct node_facts *f, const struct host_impl *h) {
    f->level = (enum level)h->level;
    f->written = host_flags_of(h);
    f->capabilities = h->capabilities;
    if (h->requirements & (HOST_EQUAL_PRE_VOTE | HOST_ALWAYS_PRE_VOTE))
        f->capabilities |= HOST_PRE_VOTE;
    f->requirements = h->requirements;
    f->variations = h->variations;
    f->command_max = host_command_max(h);
    f->election_min_us = (uint32_t)h->election_min_us;
    f->election_max_us = (uint32_t)h->election_max_us;
    f->heartbeat_us = (uint32_t)h->heartbeat_us;
    memcpy(f->election_quorum, h->election_quorum, sizeof f->election_quorum);
    memcpy(f->commit_quorum, h->commit_quorum, sizeof f->commit_quorum);
    f->stall_points = h->variations & HOST_STALL_POINTS ? h->stall_points : NODE_STALL_POINTS;
    if (h->variations & HOST_FIRST_INDEX) f->index_origin = h->first_index - 1;
    f->option_count = host_option_count(h);
    if (f->option_count > 0) f->options = h->options;
    f->kv_types = host_kv_types(h);
    while (host_kv_call(h, f->kv_call_count) != nullptr) f->kv_call_count++;
    if (f->kv_call_count > 0) f->kv_calls = h->kv_calls;
    f->takes_commands = h->propose != nullptr;
    f->compacts_on_request = (h->capabilities & HOST_SNAPSHOTS) && h->compact != nullptr;
    f->names_leader = host_names_leader(h);
    f->has_tcp = host_has_tcp(h);
    f->has_server_time = host_is_server(h) && h->election_min_us != 0;
    f->may_hide_members = f->kv_types != 0;
    f->starts_slowly = f->kv_types != 0 || (h->requirements & HOST_SETUP_PHASE);
    f->write_noun = "sync";
    f->has_own_files = f->has_own_timers = f->has_own_snapshots = f->has_own_labels = true;
    f->has_unbounded_log = f->has_long_events = f->has_declarations = true;
}

static void read_stepped(struct node_facts *f, uint32_t supports) {
    static const struct {
        uint32_t flag, requirements, variations;
        capability_set capabilities;
    } rows[] = {{NODE_HAS_CHANGES, .capabilities = HOST_MEMBERSHIP},
                {NODE_HAS_TRANSFERS, .capabilities = HOST_TRANSFERS},
                {NODE_HAS_READS, .capabilities = HOST_READS},
                {NODE_REPEATS_READS, .capabilities = HOST_REPEATED_READS},
                {NODE_HAS_SESSIONS, .capabilities = HOST_SESSIONS},
                {NODE_HAS_PRE_VOTE, .capabilities = HOST_PRE_VOTE},
                {NODE_HAS_CHECK_QUORUM, .capabilities = HOST_CHECK_QUORUM},
                {NODE_HAS_NEXT, .capabilities = HOST_NEXT_INDEXES},
                {NODE_HAS_PENDING_WRITES, .capabilities = HOST_HUNG_DISKS},
                {NODE_HAS_RECOVERY, .capabilities = HOST_RECOVERY},
                {NODE_IS_PROMPT, .capabilities = HOST_PROMPT_REPLICATION | HOST_TIMER_RESETS},
                {NODE_HAS_STORE, .capabilities = HAS_DURABLE_MACHINE},
                {NODE_SURVIVES_TEARS, .capabilities = HAS_TORN_WRITES},
                {NODE_HAS_FORMAT, .capabilities = HAS_SECTOR_FORMAT},
                {NODE_NEEDS_TCP, .requirements = HOST_ORDERED_LINKS},
                {NODE_NEEDS_NEW_IDS, .requirements = HOST_FRESH_IDS},
                {NODE_NEEDS_TWO_VOTERS, .requirements = HOST_TWO_VOTERS},
                {NODE_NEEDS_EQUAL_OPTIONS, .requirements = HOST_EQUAL_OPTIONS},
                {NODE_APPLIES_MEMBERS, .variations = HOST_MEMBERS_ON_APPLY},
                {NODE_RELAYS_HEARTBEATS, .variations = HOST_RELAYS}};
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        if (!(supports & rows[i].flag)) continue;
        f->capabilities |= rows[i].capabilities;
        f->requirements |= rows[i].requirements;
        f->variations |= rows[i].variations;
    }
    f->appends_noop = supports & NODE_HAS_NOOP;
    f->has_prompt_steps = supports & NODE_IS_PROMPT;
    f->hears_failures = supports & NODE_HEARS_FAILURES;
    f->logs_first_members = supports & NODE_LOGS_FIRST_MEMBERS;
    f->has_unbounded_log = supports & NODE_LOGS_WITHOUT_LIMIT;
    f->stores_members = supports & NODE_STORES_MEMBERS;
    f->needs_sectors = supports & NODE_NEEDS_SECTORS;
    f->is_mutant = supports & NODE_IS_MUTANT;
    f->level = LEVEL_NODE_H;
    f->stall_points = NODE_STALL_POINTS;
    f->takes_commands = f->compacts_on_request = true;
    f->write_noun = "write";
}

void node_facts_fill(struct node_impl *impl, struct node_facts loaded) {
    constexpr int RECORDS_MAX =
        1024; /* The loaders and the trials of flags make fewer different nodes. */
    static struct node_facts records[RECORDS_MAX];
    static size_t count;
    assert(count < RECORDS_MAX);
    struct node_facts *f = memcpy(&records[count], &runtimes[loaded.runtime], sizeof *f);
    if (impl->host != nullptr) read_hosted(f, impl->host);
    else read_stepped(f, impl->supports);
    f->capabilities |= loaded.capabilities & HAS_TWO_BUILDS;
    f->runtime = loaded.runtime;
    f->machine_runtime = loaded.machine_runtime;
    f->build = loaded.build;
    f->is_segment = loaded.is_segment;
    f->is_rejection = loaded.is_rejection;
    f->decoder = loaded.decoder;
    f->measure = loaded.measure;
    f->has_library = loaded.has_library;
    f->repeats_writes = loaded.repeats_writes;
    f->replaces_members = loaded.replaces_members;
    f->nodes_min = loaded.nodes_min;
    f->nodes_max = loaded.nodes_max;
    const enum runtime_id slowest =
        f->runtime > f->machine_runtime ? f->runtime : f->machine_runtime;
    const bool has_threads = slowest == RUNTIME_LIBRARY && (f->variations & HOST_TASKS);
    f->is_external = slowest != RUNTIME_BUILT_IN;
    f->event_cost_us = runtimes[slowest].event_cost_us * (has_threads ? 2 : 1);
    impl->facts = records;
    /* NOLINTNEXTLINE(*-memory-comparison,cert-exp42-c,cert-flp37-c): The padding is 0. */
    while (memcmp(impl->facts, f, sizeof *f) != 0) impl->facts++;
    count += impl->facts == f;
}

const struct node_facts *node_facts_of_constant(uint32_t supports) {
    static struct node_impl known[64]; /* The built-in nodes have only four sets of flags. */
    struct node_impl *impl = known;
    for (; impl->facts != nullptr; impl++)
        if (impl->supports == supports) return impl->facts;
    assert(impl + 1 < known + sizeof known / sizeof known[0]);
    impl->supports = supports;
    node_facts_fill(impl, (struct node_facts){.runtime = RUNTIME_BUILT_IN});
    return impl->facts;
}
