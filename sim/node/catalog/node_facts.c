/* node_facts.c - derives the facts, and keeps one record for all nodes that have the same. */
#include "node_facts.h"

#include <assert.h>
#include <string.h>

#include "compat/released_host.h"
#include "declared_options.h"
#include "node_traits.h"

/* The events of the adapters take 3 to 10 us in C and Rust, 20 to 50 us in Go, and over 100 us through a pipe. */
static uint32_t event_cost_us(const struct node_impl *impl, enum node_runtime runtime) {
    enum { BUILT_IN_US = 1, LIBRARY_US = 6, TASKS_US = 12, GO_US = 25, PROGRAM_US = 150 };
    if (runtime == RUNTIME_LIBRARY) return node_has_tasks(impl) ? TASKS_US : LIBRARY_US;
    return runtime == RUNTIME_BUILT_IN ? BUILT_IN_US : runtime == RUNTIME_GO ? GO_US : PROGRAM_US;
}

void node_facts_fill(struct node_impl *impl, struct node_facts loaded) {
    enum { RECORDS_MAX = 256 }; /* The loaders hold fewer different nodes. */
    static struct node_facts records[RECORDS_MAX];
    static size_t count;
    const struct host_impl *host = node_declarations(impl);
    const bool is_store = host_kv_types(host) != 0;
    const enum node_runtime slowest =
        loaded.runtime > loaded.machine_runtime ? loaded.runtime : loaded.machine_runtime;
    assert(count < RECORDS_MAX);
    struct node_facts *f = memset(&records[count], 0, sizeof *f);
    f->runtime = loaded.runtime;
    f->machine_runtime = loaded.machine_runtime;
    f->build = loaded.build;
    f->is_segment = loaded.is_segment;
    f->decoder = loaded.decoder;
    f->has_library = loaded.has_library;
    f->repeats_writes = loaded.repeats_writes;
    f->replaces_members = loaded.replaces_members;
    f->nodes_min = loaded.nodes_min;
    f->nodes_max = loaded.nodes_max;
    f->workload = is_store ? WORKLOAD_KEY_VALUE : WORKLOAD_COMMANDS;
    f->is_external = slowest != RUNTIME_BUILT_IN;
    f->has_tcp = host_has_tcp(host);
    f->names_stall_places = loaded.runtime == RUNTIME_GO || loaded.runtime == RUNTIME_EXECUTABLE;
    f->may_hide_members = is_store;
    f->starts_slowly = is_store || node_requires(impl, HOST_SETUP_PHASE);
    f->event_cost_us = event_cost_us(impl, slowest);
    if (host->level == 0) f->replacement = declared_option_find(impl, RELEASED_REPLACEMENT_OPTION);
    impl->facts = records;
    /* NOLINTNEXTLINE(*-memory-comparison,cert-exp42-c,cert-flp37-c): The padding is 0. */
    while (memcmp(impl->facts, f, sizeof *f) != 0) impl->facts++;
    count += impl->facts == f;
}
