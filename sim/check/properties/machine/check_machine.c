/* check_machine.c - gives what happens in a cluster to the state machines of its nodes. */
#include "check/rules/rules.h"

#include "cluster/world/command.h"
#include "machine_report.h"

#include "node/machine/replicas.h"

void check_machine_reset(struct checks *k, const struct cluster_config *config) {
    check_set checks = CHECK_OF_MACHINES | check_bit(CHECK_CONTRACT);
    bool is_wanted = k->has_own_machine || config->node_seed != 0;
    k->has_machine = k->replicas != nullptr && is_wanted && (k->found.enabled & checks) != 0;
    if (!k->has_machine) return;
    replicas_set_files_model(k->replicas,
                             (struct files_model){.has_strict_names = config->strict_names != 0,
                                                  .has_garbage = config->garbage != 0,
                                                  .has_large_sectors = config->large_sectors != 0,
                                                  .has_range_syncs = config->range_syncs != 0,
                                                  .directory_order = config->directory_order});
    replicas_reset(k->replicas, config->node_seed);
}

static void start_machine(struct checks *k, const struct observation *o) {
    const struct process *p = &o->cluster->processes[o->node];
    replicas_crash(k->replicas, o->node, o->cluster->store_crashes[o->node]);
    replicas_start(k->replicas, o->node, p->state, p->applied > 0);
}

/* The new entries of a leader are those of its term that it did not have before. A hosted node shows
 * them only after the syncs of its event, so they get the clock that it saw in that event. */
static void append_entries(struct checks *k, const struct observation *o) {
    const struct simulated_libc clocks = o->cluster->driver->event_clocks(o->cluster, o->node);
    replicas_set_clocks(k->replicas, clocks.monotonic_us, clocks.wall_us);
    uint64_t known = o->before->last_term == o->after->term ? o->before->last : 0;
    if (known < o->after->snapshot.index) known = o->after->snapshot.index;
    for (uint64_t index = o->after->last; index > known; index--) {
        struct node_entry entry = observed_entry(o, index);
        if (entry.term != o->after->term) return;
        if (entry.type == NODE_COMMAND)
            replicas_append(k->replicas, cluster_own_index(o->cluster, index), entry.term,
                            entry.command);
    }
}

/* Sessions and configurations are no commands, and an expired command is not executed. */
static void apply_entry(struct checks *k, const struct observation *o) {
    const struct node_entry *entry = &o->fact->u.applied.entry;
    if (entry->type != NODE_COMMAND || o->fact->u.applied.verdict == NODE_EXPIRED) return;
    constexpr int SERIALS = 1 << 20; /* More than a session has. */
    uint32_t client = entry->session == 0 ? 0 : client_of(entry->command) % MACHINE_CLIENTS_MAX;
    replicas_apply(k->replicas, o->node,
                   &(struct replica_entry){
                       .index = cluster_own_index(o->cluster, o->fact->u.applied.index),
                       .term = entry->term,
                       .operation = entry->command,
                       .client = client,
                       .serial = entry->session * SERIALS + entry->serial,
                       .is_again = o->fact->u.applied.verdict == NODE_DUPLICATE,
                   });
}

/* A hosted node passes a snapshot on as a whole. */
static void restore_machine(struct checks *k, const struct observation *o) {
    uint64_t state = o->fact->u.restore.snapshot.state;
    if (node_facts(o->cluster->impl)->has_own_snapshots)
        replicas_stage(k->replicas, o->node, state, 1, 0, 1);
    replicas_restore(k->replicas, o->node, state);
}

/* A machine may end the process, or never return. */
static void note_place(const struct observation *o) {
    struct cluster_place *place = o->cluster->place;
    place->step = o->cluster->steps;
    place->event = CLUSTER_PLACE_MACHINE;
    place->node = o->node;
    place->source = 0;
    place->is_probe = false;
}

/* The machines keep their violation, so a postponed one comes again with each later fact. */
static void report_finding(struct checks *k, const struct observation *o, bool was_found) {
    const struct violation *violation = replicas_violation(k->replicas);
    if (violation != nullptr) findings_add(&k->found, violation);
    if (violation != nullptr && !was_found) machine_report_history(k, o);
    if (replicas_undecided(k->replicas) != nullptr)
        k->found.undecided = replicas_undecided(k->replicas);
}

void check_machine_fact(struct checks *k, const struct observation *o) {
    const struct fact *fact = o->fact;
    const struct node_effects *e = o->step->effects;
    bool was_found = replicas_violation(k->replicas) != nullptr;
    count_case(k, CASE_MACHINE_EVENT);
    if (o->cluster->place != nullptr) note_place(o);
    uint64_t now_us = cluster_node_us(o->cluster, o->node);
    replicas_set_clocks(k->replicas, now_us, now_us + cluster_wall_offset_us(o->cluster, o->node));
    if (fact->type == FACT_START) start_machine(k, o);
    else if (fact->type == FACT_WIPE) replicas_wipe(k->replicas, o->node);
    else if (fact->type == FACT_APPLY) apply_entry(k, o);
    else if (fact->type == FACT_SERVE) replicas_query(k->replicas, o->node, fact->u.read.handle);
    else if (fact->type == FACT_RESTORE) restore_machine(k, o);
    else if (e->save_chunk)
        replicas_stage(k->replicas, o->node, e->chunk.state, e->chunk.size, e->chunk.offset,
                       e->chunk.length);
    else append_entries(k, o);
    report_finding(k, o, was_found);
}
