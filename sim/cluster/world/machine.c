/* machine.c - offers snapshots, serves reads, and lets crashes hit the files of a state machine. */
#include "machine.h"

#include "base/common/hash.h"
#include "node/catalog/node_pair.h"
#include "node_options.h"
#include "schedule.h"

bool machine_is_snapshot_due(const struct cluster *c, node_id id, uint64_t last_snapshot) {
    const struct process *p = &c->processes[id];
    return !p->is_compacting && p->applied >= last_snapshot + node_options_compact_after(c, id);
}

uint32_t machine_schedule_snapshot(struct cluster *c, node_id id) {
    constexpr int SNAPSHOT_US_MAX =
        100 * 1000; /* Many commands come while a snapshot is written. */
    uint32_t write_us = choice_take(c->choices, CHOICE_SNAPSHOT_TIME, id, SNAPSHOT_US_MAX);
    c->processes[id].is_compacting = true;
    schedule_event(c, id, EVENT_COMPACT, write_us);
    return write_us;
}

void machine_end_read(struct cluster *c, node_id id, const struct node_read *read,
                      uint64_t read_index) {
    if (!read->is_served) {
        cluster_cover(c, COVERAGE_READ_REFUSED);
        return;
    }
    struct fact *fact = record_add(c, FACT_SERVE, id);
    fact->u.read.handle = read->handle;
    fact->u.read.index = c->processes[id].applied;
    fact->u.read.is_lease = read->is_lease;
    fact->u.read.read_index = read_index;
    cluster_cover(c, COVERAGE_READ_SERVED);
    if (read->is_lease) cluster_cover(c, COVERAGE_READ_LEASE);
    if (cluster_view(c, id)->role != NODE_LEADER) cluster_cover(c, COVERAGE_READ_FOLLOWER);
}

bool machine_has_files(const struct cluster *c) { return node_machine(c->impl)->open != nullptr; }

/* The crash follows from the setting node-seed and the time, not from choices, so that a seed has the
 * same schedule with every state machine. In a scenario, only a statement interrupts one. */
void machine_crash(struct cluster *c, node_id id) {
    c->store_crashes[id] = (struct directory_crash){0};
    if (c->is_scripted || c->is_manual || !machine_has_files(c)) return;
    uint64_t words[] = {c->config.node_seed, c->clock_us, id, ACTION_STORE_CRASH};
    struct action a = {.type = ACTION_STORE_CRASH, .node = id};
    a.u.store = directory_random_crash(hash_words(0, words, sizeof words / sizeof words[0]));
    c->store_crashes[id] = a.u.store;
    if (c->observer != nullptr) cluster_add_side_action(c, a, nullptr);
}
