/* final_reads.c - sends the final reads in rounds of one election timeout.
 *
 * A store that serves stale reads may do so here, too. So a put of a new key, a marker, comes first.
 * A node is current once it has returned a marker, and only its gets of later rounds can show a loss. */
#include "final_reads.h"

#include "cluster/adversary/adversary.h"
#include "cluster/engine/engine.h"
#include "cluster/faults/episode.h"
#include "cluster/world/active_members.h"
#include "cluster/world/link_quality.h"
#include "cluster/world/schedule.h"
#include "key_value/clients/kv_checksums.h"
#include "key_value/rules/miss.h"

/* A server may need a dozen timeouts to restart and to connect. The limit of events ends a storm. */
constexpr int ROUNDS_MAX = 40;
constexpr int NODE_EVENTS_MAX = 20000;

struct final_reader {
    struct cluster *c;
    struct checks *checks; /* nullptr while it asks for checksums, because the violation stands. */
    uint32_t key;
    node_set members;
    uint64_t events_max;
    uint32_t marker; /* The key of the last put that has succeeded; 0: none has. */
    node_set current;
    kv_id current_after[NODE_MAX + 1]; /* The last operation before each of these was current. */
    struct final_gets gets;
};

static bool has_reader_ended(const struct final_reader *r) {
    if (r->c->events >= r->events_max) return true;
    return r->checks != nullptr &&
           (checks_violation(r->checks) != nullptr || checks_undecided(r->checks) != nullptr);
}

static void observe_for_reader(struct final_reader *r) {
    if (r->checks != nullptr) checks_observe(r->checks, r->c, &r->c->record);
}

static void perform_for_reader(struct final_reader *r, struct action a) {
    if (has_reader_ended(r)) return;
    a.at_us = r->c->clock_us;
    cluster_perform(r->c, &a);
    observe_for_reader(r);
}

static void send(struct final_reader *r, node_id id, struct kv_request request) {
    if (cluster_listens(r->c, id))
        perform_for_reader(r, (struct action){ACTION_KV, id, .u.kv = request});
}

/* A scenario in manual mode has the actions of its seed, but neither its queue nor its latencies. The reads
 * select the variant, and so must depend on neither. All pending events therefore get new, fixed times. */
static void reschedule(struct cluster *c) {
    constexpr int DELAYS_PER_TIMEOUT = 150;
    struct cluster_config *config = &c->config;
    config->latency_us_min = config->latency_us_max = config->sync_us_min = config->sync_us_max =
        config->election_us_min / DELAYS_PER_TIMEOUT;
    link_quality_restore(c, cluster_ids(c), cluster_ids(c));
    queue_clear(&c->queue);
    c->is_manual = true;
    cluster_release(c, c->choices);
}

static void end_faults(struct final_reader *r) {
    struct cluster *c = r->c;
    perform_for_reader(r, (struct action){.type = ACTION_END_FAULTS});
    FOR_EACH_NODE (id, r->members)
        if (c->processes[id].is_alive && c->processes[id].is_syncing)
            schedule_again(c, id, EVENT_SYNC, c->config.sync_us_min);
}

/* The store may lose a marker too, so new ones follow until some node is current. */
static void begin_round(struct final_reader *r) {
    const struct kv_history *h = &r->c->kv_history;
    FOR_EACH_NODE (id, r->members) {
        const struct kv_request put = {KV_PUT, .key = h->key_max + 1, .value = h->value_max + 1};
        if (!r->c->processes[id].is_alive)
            perform_for_reader(r, (struct action){.type = ACTION_RESTART, .node = id});
        if (r->current == 0) send(r, id, put);
        const uint32_t key = node_set_has(r->current, id) ? r->key : r->marker;
        if (key != 0 && r->gets.current[id] == 0)
            send(r, id, (struct kv_request){KV_GET, .key = key});
    }
}

static void pass_timeout(struct final_reader *r) {
    static const enum event_type stopped[] = {EVENT_CLIENT, EVENT_OPERATOR, EVENT_FAULT};
    struct cluster *c = r->c;
    for (const uint64_t until_us = c->clock_us + c->config.election_us_max; !has_reader_ended(r);) {
        for (size_t i = 0; i < sizeof stopped / sizeof stopped[0]; i++)
            while (queue_remove(&c->queue, event_key(stopped[i], 0))) continue;
        if (!cluster_run(c, until_us)) return;
        observe_for_reader(r);
    }
}

/* Returns true if a current node has served the key, and no other node is about to. A follower need not
 * serve gets, so only a node whose last request is pending or has succeeded is awaited. */
static bool end_round(struct final_reader *r) {
    const struct kv_history *h = &r->c->kv_history;
    node_set served = 0, awaited = 0;
    for (kv_id id = r->gets.first; id <= h->last; id++) {
        const struct kv_operation *o = kv_at(h, id);
        const node_id node = (node_id)o->node;
        if (o->type != KV_PUT && o->type != KV_GET) continue;
        awaited &= ~node_bit(node);
        if (o->result == KV_PENDING || o->result == KV_OK) awaited |= node_bit(node);
        if (o->result != KV_OK) continue;
        if (o->type == KV_PUT) {
            r->marker = o->key;
        } else if (o->key != r->key) {
            if (o->value == KV_ABSENT || node_set_has(r->current, node)) continue;
            r->current |= node_bit(node);
            r->current_after[node] = h->last;
        } else if (node_set_has(r->current, node) && id > r->current_after[node]) {
            r->gets.current[node] = id;
            served |= node_bit(node);
        }
    }
    return served != 0 && (awaited & ~served) == 0;
}

/* The first gets may still find the missed write, before a pending one replaces it. */
static void read_key(struct final_reader *r, _Atomic uint64_t *heartbeat) {
    /* A liveness phase has no faults, keeps its live quorum, and may continue afterwards. */
    const bool has_faults = !r->c->is_liveness_phase;
    if (has_faults || r->c->is_manual) reschedule(r->c);
    FOR_EACH_NODE (id, r->members) send(r, id, (struct kv_request){KV_GET, .key = r->key});
    if (has_faults) end_faults(r);
    for (int round = 0; round < ROUNDS_MAX && !has_reader_ended(r); round++) {
        begin_round(r);
        pass_timeout(r);
        if (heartbeat != nullptr) atomic_fetch_add_explicit(heartbeat, 1, memory_order_relaxed);
        if (end_round(r)) return;
    }
}

/* ---- checksums ---- */

/* Returns the index of two different checksums if only further ones can show the odd node; otherwise 0. */
static uint64_t find_tied_index(const struct cluster *c, const struct violation *v) {
    if (v == nullptr || v->message != MESSAGE_CHECKSUM_DIFFERS || cluster_count(c) < 3) return 0;
    const uint64_t index = v->evidence[0].operation.revision;
    return kv_checksums_find_odd(&c->kv_history, index).id == 0 ? index : 0;
}

static void break_tie(struct final_reader *r, uint64_t index, _Atomic uint64_t *heartbeat) {
    constexpr int CHECKSUM_ROUNDS_MAX = 3;
    const bool has_faults = !r->c->is_liveness_phase;
    if (has_faults || r->c->is_manual) reschedule(r->c);
    if (has_faults) end_faults(r);
    for (int round = 0; round < CHECKSUM_ROUNDS_MAX; round++) {
        FOR_EACH_NODE (id, r->members)
            send(r, id, (struct kv_request){KV_CALL, .name = KV_CHECKSUM});
        pass_timeout(r);
        if (heartbeat != nullptr) atomic_fetch_add_explicit(heartbeat, 1, memory_order_relaxed);
        if (kv_checksums_find_odd(&r->c->kv_history, index).id != 0) return;
    }
}

/* ---- either kind ---- */

bool final_reads_run(struct cluster *c, struct checks *checks, _Atomic uint64_t *heartbeat) {
    const uint64_t tied_index = find_tied_index(c, checks_violation(checks));
    const uint32_t key = miss_begin_reads(checks);
    if (key == 0 && tied_index == 0) return false;
    struct final_reader r = {.c = c,
                             .checks = key != 0 ? checks : nullptr,
                             .key = key,
                             .members =
                                 active_members_find(c, 0).named & c->reach & ~c->unrecoverable,
                             .events_max = c->events + (uint64_t)NODE_EVENTS_MAX * cluster_count(c),
                             .gets.first = c->kv_history.last + 1};
    struct choices none = CHOICES_NONE, *choices = c->choices;
    struct observer *observer = c->observer;
    const struct cluster_config config = c->config;
    c->choices = &none;
    c->observer = nullptr;
    adversary_end(c);
    episode_end(c);
    if (key != 0) read_key(&r, heartbeat);
    else break_tie(&r, tied_index, heartbeat);
    schedule_again(c, 0, EVENT_CLIENT, 0);
    c->config = config;
    c->choices = choices;
    c->observer = observer;
    if (key != 0) miss_end_reads(checks, &r.gets);
    return true;
}
