/* node_facts.c - derives the facts, and keeps one record for all nodes that have the same. */
#include "node_facts.h"

#include <assert.h>
#include <string.h>

const struct node_facts hosted_facts = {.event_cost_us = 1,
                                        .write_noun = "sync",
                                        .has_own_files = true,
                                        .has_own_timers = true,
                                        .has_own_snapshots = true,
                                        .has_own_labels = true,
                                        .has_long_events = true,
                                        .has_declarations = true};

const struct node_facts stepped_facts = {.event_cost_us = 1, .write_noun = "write"};

const struct host_impl stepped_declarations = {.level = LEVEL_NODE_H,
                                               .command_max = HOST_BYTES_MAX};

void node_facts_fill(struct node_impl *impl, struct node_facts loaded) {
    enum { RECORDS_MAX = 256 }; /* The loaders hold fewer different nodes. */
    static struct node_facts records[RECORDS_MAX];
    static size_t count;
    const struct host_impl *host = node_declarations(impl);
    const bool is_store = host_kv_types(host) != 0;
    const enum runtime_id slowest =
        loaded.runtime > loaded.machine_runtime ? loaded.runtime : loaded.machine_runtime;
    assert(count < RECORDS_MAX);
    struct node_facts *f =
        memcpy(&records[count], impl->host != NULL ? &hosted_facts : &stepped_facts, sizeof *f);
    f->runtime = loaded.runtime;
    f->machine_runtime = loaded.machine_runtime;
    f->build = loaded.build;
    f->is_segment = loaded.is_segment;
    f->is_rejection = loaded.is_rejection;
    f->decoder = loaded.decoder;
    f->has_library = loaded.has_library;
    f->repeats_writes = loaded.repeats_writes;
    f->replaces_members = loaded.replaces_members;
    f->nodes_min = loaded.nodes_min;
    f->nodes_max = loaded.nodes_max;
    f->workload = is_store ? WORKLOAD_KEY_VALUE : WORKLOAD_COMMANDS;
    f->is_external = slowest != RUNTIME_BUILT_IN;
    f->has_tcp = host_has_tcp(host);
    f->may_hide_members = is_store;
    f->starts_slowly = is_store || node_requires(impl, HOST_SETUP_PHASE);
    f->event_cost_us = runtime_table[slowest].event_cost_us[node_has_tasks(impl)];
    impl->facts = records;
    /* NOLINTNEXTLINE(*-memory-comparison,cert-exp42-c,cert-flp37-c): The padding is 0. */
    while (memcmp(impl->facts, f, sizeof *f) != 0) impl->facts++;
    count += impl->facts == f;
}
