/* schedule.c - schedules events, and chooses the length of each election timeout: see
 * election_us(). */
#include "schedule.h"

#include <assert.h>

#include "base/common/hash.h"

constexpr int PER_MILLE = 1000;

void schedule_item(struct cluster *c, node_id id, enum event_type type, uint32_t item,
                   uint64_t delay_us) {
    if (c->is_manual) return;
    struct event event = {
        .due_us = c->clock_us + delay_us, .key = event_key(type, id), .item = item};
    bool has_room = queue_push(&c->queue, event);
    assert(has_room); /* QUEUE_MAX holds all packets, and the other events of all nodes. */
}

void schedule_event(struct cluster *c, node_id id, enum event_type type, uint64_t delay_us) {
    schedule_item(c, id, type, 0, delay_us);
}

void schedule_again(struct cluster *c, node_id id, enum event_type type, uint64_t delay_us) {
    if (c->is_manual) return;
    struct event event = {.due_us = c->clock_us + delay_us, .key = event_key(type, id)};
    bool has_room = queue_reset(&c->queue, event);
    assert(has_room);
}

/* Raft elects a leader only if timeouts are random enough (5.2). In a narrow range the nodes time out
 * in the same order for hundreds of terms, so a node that cannot win may keep the one that can from
 * winning. The liveness phase therefore adds this much to the range: it is then at least half as wide
 * as the shortest timeout is long, and wider with more than 16 nodes. */
static uint32_t widening_us(const struct cluster *c) {
    uint32_t count = cluster_count(c) > 16 ? cluster_count(c) : 16;
    uint32_t least = c->config.election_us_min / 32 * count;
    uint32_t range = c->config.election_us_max - c->config.election_us_min;
    return least > range ? least - range : 0;
}

uint64_t schedule_longest_election_us(const struct cluster *c) {
    return (uint64_t)c->config.election_us_max + widening_us(c);
}

static uint32_t scatter(const struct cluster *c, node_id id, uint32_t range) {
    uint64_t words[] = {c->clock_us, id};
    return (uint32_t)(hash_words(0, words, sizeof words / sizeof words[0]) % range);
}

/* The default election timeout is an offset that is unique to the node. In the liveness phase every
 * choice takes its default, so the offset must vary over time: otherwise a node that cannot win
 * could time out first in every term, and keep deposing the node that can. */
static uint32_t default_offset(const struct cluster *c, node_id id, uint32_t range) {
    if (!c->is_liveness_phase) return (uint32_t)((uint64_t)range * (id - 1u) / cluster_count(c));
    return scatter(c, id, range + widening_us(c));
}

static uint64_t election_us(struct cluster *c, node_id id) {
    const struct cluster_config *config = &c->config;
    uint32_t range = config->election_us_max - config->election_us_min;
    uint32_t offset = choice_take(c->choices, CHOICE_TIMEOUT, id, range);
    if (offset == 0) offset = default_offset(c, id, range);
    return config->election_us_min + offset;
}

/* A shorter timer is only a tick. The queue holds only the earliest timer of a hosted node, so after a
 * short one it shows only the rest of the election timeout. */
static bool may_be_election(const struct cluster *c, node_id id, uint64_t own_us) {
    bool may_be_rest =
        node_facts(c->impl)->has_long_events && cluster_view(c, id)->role == NODE_CANDIDATE;
    return own_us >= c->config.election_us_min / (may_be_rest ? 2 : 1);
}

/* A node that looks at its deadline only at ticks rounds a narrow range of timeouts to one value, and
 * exact ticks would then keep two candidates in step for ever. */
static bool may_tick_in_step(const struct cluster *c, node_id id) {
    if (c->config.election_us_max - c->config.election_us_min >= c->config.heartbeat_us)
        return false;
    return c->level == LEVEL_CALLS || cluster_view(c, id)->role == NODE_CANDIDATE;
}

void schedule_timer(struct cluster *c, node_id id, enum node_timer timer, uint64_t own_us) {
    assert(timer == NODE_TIMER_ELECTION || timer == NODE_TIMER_HEARTBEAT);
    uint64_t length_us = own_us;
    if (own_us == 0 && timer == NODE_TIMER_HEARTBEAT) length_us = c->config.heartbeat_us;
    else if (own_us == 0) length_us = election_us(c, id);
    else if (c->is_liveness_phase && timer == NODE_TIMER_ELECTION && may_be_election(c, id, own_us))
        length_us += scatter(c, id, widening_us(c) + 1);
    else if (c->is_liveness_phase && may_tick_in_step(c, id))
        length_us += scatter(c, id, (uint32_t)(own_us / 8) + 1);
    c->processes[id].timer = timer;
    c->processes[id].timer_us = own_us;
    length_us = length_us * (uint64_t)(PER_MILLE + c->clocks[id].slowness) / PER_MILLE;
    c->processes[id].is_timer_late = false;
    c->processes[id].timer_at_us = c->clock_us + length_us;
    schedule_again(c, id, EVENT_TIMER, length_us);
}
