/* stepped.c - the driver of node.h: a node answers each event with one batch of effects. */
#include <stdlib.h>
#include <string.h>

#include "applier.h"
#include "base/common/hash.h"
#include "cluster/world/count.h"
#include "cluster/world/log_members.h"
#include "cluster/world/node_options.h"
#include "cluster/world/probe.h"
#include "cluster/world/process.h"
#include "cluster/world/schedule.h"
#include "contract.h"
#include "format_disk.h"
#include "node/catalog/node_mixed.h"
#include "stepped_effects.h"
#include "stepped_state.h"

/* ---- memory ---- */

static bool open_driver(struct cluster *c) {
    for (node_id id = 1; id <= NODE_MAX; id++) node_prepare(c->impl, id, cluster_node(c, id));
    c->driver_state = calloc(NODE_MAX + 1, sizeof(struct file_disk));
    return c->driver_state != nullptr;
}

static void close_driver(struct cluster *c) {
    for (node_id id = 1; id <= NODE_MAX && c->driver_state != nullptr; id++)
        file_disk_free(stepped_file_disk(c, id));
    free(c->driver_state);
}

static const struct disk_driver *reset(struct cluster *c) {
    return c->config.disk == DISK_RECORDS ? &record_disk_driver : &format_disk_driver;
}

/* ---- calls of the node ---- */

/* After a breach of the contract the view stays as it was before the step, so that no check reads
 * values that are not allowed. */
static void __attribute__((cold)) refuse_answer(struct cluster *c, node_id id,
                                                const struct contract_breach *breach) {
    c->processes[id].view = c->before;
    c->processes[id].has_breached = true;
    record_add(c, FACT_CONTRACT, id)->u.breach = *breach;
}

/* Bytes of value 1 set each flag, and make each number far higher than node.h allows. */
static void __attribute__((cold)) fill_effects(struct cluster *c) {
    memset(&c->effects, 1, offsetof(struct node_effects, scratch));
    c->effects.save_words = true;
}

/* Returns what a library of node.h gets from the C library in its next call. */
static struct simulated_libc *simulated_libc_of(const struct cluster *c, node_id id) {
    static thread_local struct simulated_libc libc;
    uint64_t words[] = {c->config.node_seed, id, c->processes[id].start_count, c->steps};
    libc.monotonic_us = cluster_node_us(c, id);
    libc.wall_us = libc.monotonic_us + cluster_wall_offset_us(c, id);
    libc.random = hash_words(0, words, sizeof words / sizeof words[0]);
    return &libc;
}

static void __attribute__((noinline)) step_library(struct cluster *c, node_id id,
                                                   const struct node_event *event) {
    fill_effects(c);
    c->effects.wants_snapshot = false;
    simulated_libc_current = simulated_libc_of(c, id);
    c->impl->step(cluster_node(c, id), event, &c->effects);
    c->impl->view(cluster_node(c, id), &c->processes[id].view);
    simulated_libc_current = nullptr;
}

#ifndef CONTRACT_STEPS
#define CONTRACT_STEPS 64 /* Tests have 1. */
#endif

/* The tests show in every step that the nodes of this program keep the contract. A campaign checks it
 * now and then for them, and always for a library or a mutant. */
static bool checks_contract(const struct cluster *c) {
    bool is_known = !c->impl->is_strict && !node_facts(c->impl)->is_mutant;
    return !is_known || c->steps % CONTRACT_STEPS == 0;
}

/* Most steps change nothing that a coverage point counts. */
static bool has_changed(const struct cluster *c, const struct node_view *after) {
    const struct node_view *before = &c->before;
    return c->effects.write != 0 || before->commit != after->commit ||
           before->role != after->role || before->term != after->term ||
           before->transfer != after->transfer || before->is_recovering;
}

static void note_term(struct cluster *c, uint64_t term) {
    if (term > c->term_max) c->term_max = term;
}

static void start(struct cluster *c, node_id id, const struct node_config *config) {
    struct process *p = &c->processes[id];
    const struct disk *disk = &c->disks[id];
    bool is_stored = disk->applied > disk->snapshot.index;
    p->applied = is_stored ? disk->applied : disk->snapshot.index;
    p->state = is_stored ? disk->applied_state : disk->snapshot.state;
    p->has_started = true;
    if (c->disk_driver == &format_disk_driver) format_disk_start(c, id);
    if (c->impl->is_strict) {
        fill_effects(c);
        simulated_libc_current = simulated_libc_of(c, id);
    }
    c->impl->start(cluster_node(c, id), config, disk, &c->effects);
    c->impl->view(cluster_node(c, id), &p->view);
    simulated_libc_current = nullptr;
    struct contract_breach breach;
    if (!contract_start(c, id, &breach)) {
        refuse_answer(c, id, &breach);
        schedule_timer(c, id, NODE_TIMER_ELECTION, 0);
        return;
    }
    note_term(c, p->view.term);
    log_members_find(c, id);
    record_add(c, FACT_START, id);
    schedule_timer(c, id, c->effects.timer, c->effects.timer_us);
}

static void step(struct cluster *c, node_id id, const struct node_event *event) {
    struct process *p = &c->processes[id];
    if (c->impl->is_strict) {
        step_library(c, id, event);
    } else {
        void *node = cluster_node(c, id);
        c->effects.wants_snapshot = false;
        c->impl->step(node, event, &c->effects);
        c->impl->view(node, &p->view);
    }
    c->steps++;
    struct contract_breach breach;
    if (checks_contract(c) && !contract_step(c, id, event, &breach)) {
        refuse_answer(c, id, &breach);
        return;
    }
    note_term(c, p->view.term);
    record_add(c, FACT_STEP, id);
    if (has_changed(c, &p->view)) {
        count_step(c, id, &c->before);
        if (c->effects.save_snapshot && !c->effects.apply_snapshot)
            cluster_cover(c, COVERAGE_SNAPSHOT_TAKEN);
    }
    bool is_routine = event->type == NODE_RECEIVE || event->type == NODE_SAVED;
    if (!is_routine || c->before.is_recovering) count_attempt(c, id, &c->before, event);
    stepped_effects_carry_out(c, id);
    if (event->type == NODE_SAVED && p->is_alive) applier_compact_if_due(c, id);
}

static void stop(const struct cluster *c, node_id id) { c->impl->stop(cluster_node(c, id)); }

/* Pending writes are invisible to a start, so the copy always gets the durable part. A node of node.h
 * cannot declare wipes. */
static void start_probe(const struct cluster *c, node_id id, enum probe_disk disk,
                        struct probe *out) {
    assert(disk != PROBE_EMPTY);
    (void)disk;
    static thread_local struct node_effects ignored;
    const struct node_config config = node_options(c, id);
    node_prepare(c->impl, id, c->memory);
    c->impl->start(c->memory, &config, &c->disks[id], &ignored);
    c->impl->view(c->memory, &out->view);
}

/* ---- actions ---- */

static enum action_status perform(struct cluster *c, const struct action *a) {
    const struct process *p = &c->processes[a->node];
    struct node_event event = {.type = NODE_TIMEOUT};
    switch (a->type) {
    case ACTION_SHUFFLE:
    case ACTION_STALL: return ACTION_OK; /* A node without tasks has only one schedule. */
    case ACTION_SNAPSHOT_BEGIN:
        if (p->applied <= p->view.snapshot.index) return ACTION_NOTHING_APPLIED;
        if (!cluster_may_compact(c, a->node)) return ACTION_AHEAD_OF_COMMIT;
        applier_begin_snapshot(c, a->node);
        return ACTION_OK;
    case ACTION_SNAPSHOT:
        if (!cluster_may_compact(c, a->node)) return ACTION_AHEAD_OF_COMMIT;
        event = applier_end_snapshot(c, a->node);
        break;
    default: break; /* The node has one timer, which each of the other actions fires. */
    }
    process_step(c, a->node, &event);
    return ACTION_OK;
}

static void end_faults(struct cluster *c, node_id id) {
    c->processes[id].torn = 0;
    stepped_file_disk(c, id)->planned = (struct interruption){0};
}

/* ---- queries ---- */

static uint32_t count_sent(const struct cluster *c) {
    switch (c->action.crash.u.crash.point) {
    case CRASH_SAVE: return 0;
    case CRASH_SEND: return c->action.crash.nth - 1;
    case CRASH_NONE:
    case CRASH_APPLY:
    case CRASH_ANSWER:
    case CRASH_END: return c->effects.packet_count;
    }
    assert(false);
    return 0;
}

static bool has_received_snapshot(const struct cluster *c, node_id id) {
    (void)id;
    return c->effects.save_chunk;
}

static struct simulated_libc event_clocks(const struct cluster *c, node_id id) {
    return *simulated_libc_of(c, id);
}

static const char *stacks(const struct cluster *c, node_id id) {
    (void)c, (void)id;
    return nullptr;
}

const struct driver stepped_driver = {
    .open = open_driver,
    .close = close_driver,
    .reset = reset,
    .start = start,
    .step = step,
    .stop = stop,
    .start_probe = start_probe,
    .perform = perform,
    .end_faults = end_faults,
    .sent = count_sent,
    .has_received_snapshot = has_received_snapshot,
    .event_clocks = event_clocks,
    .stacks = stacks,
};
