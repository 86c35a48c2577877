/* key_value.c - the workload of a store. Its only client is client 0, which sends the requests of
 * kv_contention.h, in some runs those of kv_maintenance.h or kv_operator.h, and then those of kv_audit.h and kv_final_writes.h. */
#include "cluster/workload/routing.h"
#include "cluster/workload/workload.h"
#include "cluster/world/presumed_leader.h"
#include "cluster/world/schedule.h"
#include "key_value/requests/kv_requests.h"
#include "key_value/requests/kv_state.h"
#include "key_value/requests/replacement.h"
#include "kv_audit.h"
#include "kv_contention.h"
#include "kv_final_writes.h"
#include "kv_maintenance.h"
#include "kv_operator.h"
#include "kv_stall.h"

static bool is_key_value_done(const struct cluster *c, uint32_t number) {
    return c->clients[number].has_written &&
           (!goal_has_final_requests(&c->goal) || kv_final_writes_are_done(c));
}

/* The puts of the liveness phase become rarer while they fail, so that they do not overload a stalled store. */
static bool must_back_off(struct cluster *c) {
    constexpr int SHARE = 8;
    struct kv_clients *kv = c->kv;
    if (!c->is_liveness_phase) return false;
    if (kv->failing_since_us == 0) kv->failing_since_us = c->clock_us;
    if (c->clock_us < kv->next_put_us) return true;
    const uint64_t pause_us = (c->clock_us - kv->failing_since_us) / SHARE;
    kv->next_put_us =
        c->clock_us + (pause_us < c->config.election_us_max ? pause_us : c->config.election_us_max);
    return false;
}

/* Slow final reads are accompanied by a few puts, because a new leader
 * may need an entry of its term (5.4.2, D 6.4). */
static bool next_key_value_request(struct cluster *c, uint32_t number, bool may_ask) {
    constexpr int PATIENCES = 3;
    if (kv_maintenance_is_running(c)) return kv_maintenance_next(c);
    if (kv_operator_next(c)) return true;
    if (!may_ask || is_key_value_done(c, number)) return false;
    if (c->clients[0].has_written) {
        const uint64_t written_us = kv_at(&c->kv_history, c->kv->last_write)->ended.at_us;
        if (kv_audit_unfinished(c) == 0) return kv_final_writes_next(c);
        if (kv_audit_next(c)) return true;
        if (c->clock_us < written_us + PATIENCES * routing_patience_us(c)) return false;
    }
    if (must_back_off(c)) return false;
    routing_move_on(c);
    node_id target;
    return routing_find_target(c, 0, &target) && kv_contention_next(c, target);
}

/* Each final read follows the reply to the one before it at once. */
static void hear_reply(struct cluster *c, const struct fact *fact) {
    const struct kv_operation *o = kv_of_fact(c, fact);
    struct client *client = &c->clients[0];
    if (c->kv_history.final_put != 0 &&
        (o->type != KV_PUT || fact->u.operation == c->kv->audit.writes.lane.request))
        schedule_again(c, 0, EVENT_CLIENT, 0);
    if (o->type < KV_LOCAL_GET && o->result >= KV_REFUSED && o->node == client->leader) {
        cluster_cover(c, COVERAGE_REFUSED);
        routing_follow(c, client, (node_id)o->leader);
    }
    if (!kv_has_written(o)) return;
    c->kv->failing_since_us = c->kv->next_put_us = 0;
    leader_note_write(c, fact->node);
    client->leader = client->turn = fact->node;
    client->is_named = false;
    client->retry_us = c->clock_us + routing_patience_us(c);
    if (!c->is_liveness_phase || client->has_written ||
        (goal_has_final_requests(&c->goal) && fact->u.operation <= c->kv->audit.last_before))
        return;
    if (replacement_is_between_members(c->kv->replacement.step))
        return; /* The final reads must include the new one. */
    client->has_written = true;
    if (goal_has_final_requests(&c->goal)) kv_audit_begin(c, fact->u.operation);
}

static void send_key_value(struct cluster *c, enum action_type type, node_id id) {
    c->clients[0].number++;
    if (id != 0) kv_contention_send(c, type == ACTION_READ ? KV_GET : KV_PUT, id);
}

static void hear_key_value(struct cluster *c) {
    for (uint32_t i = 0; i < c->record.fact_count; i++)
        if (c->record.facts[i].type == FACT_KV) hear_reply(c, &c->record.facts[i]);
}

static void begin_final_key_value(struct cluster *c) {
    c->kv_history.final_put = 0;
    c->kv->audit = (struct kv_audit){.last_before = c->kv_history.last};
}

const struct workload key_value_workload = {
    next_key_value_request, send_key_value,    hear_key_value,         begin_final_key_value,
    is_key_value_done,      kv_stall_describe, .shows_progress = false};
