/* kv_final_writes.c - takes the steps of enum final_step, with one request at a time. */
#include "kv_final_writes.h"

#include <assert.h>

#include "base/common/text.h"
#include "key_value/requests/kv_state.h"
#include "kv_checksums.h"
#include "kv_contention.h"
#include "kv_lane.h"
#include "kv_maintenance.h"

/* ---- the order of the steps ---- */

static bool has_had_trouble(const struct kv_history *h, uint32_t key) {
    FOR_EACH_OF_KEY (id, h, key)
        if (kv_is_write(kv_at(h, id)->type) && kv_is_open(kv_at(h, id))) return true;
    return false;
}

/* A key is most likely to be stuck if a fault has interrupted a write. So the newest such keys are written, and
 * the first key of the run. Returns 0 if none is left. */
static uint32_t next_old_key(const struct cluster *c, struct kv_final_writes *w) {
    constexpr int KEYS_MAX = 8;
    uint32_t key = w->item - 1;
    if (++w->key_count > KEYS_MAX) return key > 0;
    while (key > 1 && !has_had_trouble(&c->kv_history, key)) key--;
    return key;
}

static void advance_final_writes(const struct cluster *c, struct kv_final_writes *w) {
    bool has_item = false;
    if (w->step == FINAL_REWRITE) {
        w->item = next_old_key(c, w);
        has_item = w->item != 0;
    }
    if (w->step == FINAL_CALL) has_item = ++w->item < HOST_KV_CALLS_MAX;
    if (w->step == FINAL_NODE_PUT) has_item = ++w->item <= cluster_count(c);
    if (has_item) return;
    w->step++;
    w->item = w->step == FINAL_NODE_PUT ? 1 : 0;
    if (w->step == FINAL_REWRITE) {
        w->item = c->kv->audit.key_max + 1;
        advance_final_writes(c, w);
    }
}

static bool applies(const struct cluster *c, const struct kv_final_writes *w) {
    switch (w->step) {
    case FINAL_NOT_BEGUN: break;
    case FINAL_REWRITE:
    case FINAL_DONE: return true;
    case FINAL_CREATE: return node_has_kv(c->impl, KV_CAS);
    case FINAL_DELETE: return node_has_kv(c->impl, KV_DELETE);
    case FINAL_WATCH:
    case FINAL_WATCHED_PUT:
    case FINAL_REPORT: return node_has_kv(c->impl, KV_WATCH);
    case FINAL_CALL: return kv_contention_call_name(c, w->item) != nullptr;
    case FINAL_OLD_CHECKSUMS: return kv_checksums_are_offered(c);
    case FINAL_CHECKSUMS: return kv_checksums_exist(c);
    case FINAL_NODE_PUT: return node_set_has(c->live_quorum & cluster_voters(c), (node_id)w->item);
    }
    assert(false);
}

/* Continues with the next item, or the next step. */
static void finish_final_writes(struct cluster *c, struct kv_final_writes *w) {
    do advance_final_writes(c, w);
    while (!applies(c, w));
    w->lane = (struct kv_lane){0};
    w->last_before = c->kv_history.last;
    w->attempts = 0;
    /* The watch may yet miss its put, so that put is no progress. */
    if (w->step != FINAL_REPORT) c->kv->audit.has_advanced = true;
}

/* ---- the watch ---- */

static const struct kv_operation *watch_of(const struct cluster *c,
                                           const struct kv_final_writes *w) {
    return kv_at(&c->kv_history, kv_names(&c->kv_history, w->watch).watch);
}

/* A node may refuse watches or end them, as long as some node serves one. */
static void replace_ended_watch(struct cluster *c, struct kv_final_writes *w) {
    w->ended_watch = kv_names(&c->kv_history, w->watch).watch;
    w->watcher = (node_id)watch_of(c, w)->node;
    w->step = FINAL_WATCH;
    kv_lane_move_on(c, &w->lane, &w->watcher);
}

/* Nothing says when a watch has been set up. So one that misses the put is replaced, and its successor gets
 * twice the time. A node outside the live quorum may never learn of the put. */
static void replace_lagging_watch(struct cluster *c, struct kv_final_writes *w) {
    w->ended_watch = 0;
    w->step = FINAL_WATCH;
    if (w->watcher != 0 && !node_set_has(c->live_quorum, w->watcher))
        kv_lane_move_on(c, &w->lane, &w->watcher);
    else w->setup_us = 2 * w->setup_us + c->config.heartbeat_us;
}

static void await_report(struct cluster *c, struct kv_final_writes *w) {
    const struct kv_history *h = &c->kv_history;
    const struct kv_operation *put = kv_at(h, w->watched_put);
    kv_id report = kv_names(h, w->watch).last_report;
    while (report != 0 && kv_at(h, report)->value != put->value)
        report = kv_at(h, report)->previous;
    if (report != 0) finish_final_writes(c, w);
    else if (watch_of(c, w)->result != KV_PENDING) replace_ended_watch(c, w);
    else if (kv_history_next_revision(h, w->watch) > put->revision ||
             c->clock_us > put->ended.at_us + c->config.election_us_max + w->setup_us)
        replace_lagging_watch(c, w);
}

/* Returns the number of a watch that is open at the node, or 0. */
static uint32_t find_open_watch(const struct kv_history *h, node_id id) {
    for (uint32_t watch = h->watch_max; watch > 0; watch--) {
        const kv_id request = kv_names(h, watch).watch;
        if (request != 0 && kv_at(h, request)->node == id &&
            kv_at(h, request)->result == KV_PENDING)
            return watch;
    }
    return 0;
}

/* A store may limit the number of watches, so the clients cancel their others once a watch has failed. */
static bool send_final_watch(struct cluster *c, struct kv_final_writes *w) {
    const struct kv_history *h = &c->kv_history;
    if (w->watcher != 0) kv_lane_find_listener(c, &w->watcher);
    const node_id id = w->watcher != 0 ? w->watcher : c->kv->audit.reader;
    const uint32_t open = w->watcher != 0 ? find_open_watch(h, id) : 0;
    if (open != 0)
        return kv_lane_send(c, &w->lane, id, (struct kv_request){.type = KV_CANCEL, .key = open});
    const struct kv_request r = {.type = KV_WATCH, .key = h->watch_max + 1};
    if (!kv_lane_send(c, &w->lane, id, r)) return false;
    w->watch = r.key;
    w->step = FINAL_WATCHED_PUT;
    w->lane.resume_us = c->clock_us + c->config.heartbeat_us + w->setup_us;
    return true;
}

/* ---- replies ---- */

/* An attempt counts even if the lane had stopped waiting for it. */
static bool has_any_attempt_passed(const struct cluster *c, const struct kv_final_writes *w) {
    for (kv_id id = c->kv_history.last; id > w->last_before; id--) {
        const struct kv_operation *o = kv_at(&c->kv_history, id);
        if (w->step == FINAL_CALL && o->type == KV_CALL && o->member == 0 && o->result == KV_OK)
            return true;
        if (w->step == FINAL_NODE_PUT && o->type == KV_PUT && o->node == w->item &&
            kv_lane_is_answered(c, o))
            return true;
    }
    return false;
}

/* A client may have an operation that succeeds only once, or only in some states. So one that keeps
 * failing at all nodes causes only a warning. These attempts end by themselves, and are therefore no stall. */
static void hear_failed_call(struct cluster *c, struct kv_final_writes *w) {
    constexpr int PATIENCE_ELECTIONS = 16;
    const struct kv_operation *o = kv_at(&c->kv_history, w->lane.request);
    const uint64_t begun_us = kv_at(&c->kv_history, w->last_before + 1)->begun.at_us;
    c->kv->audit.has_advanced = true;
    if (w->attempts < cluster_count(c) ||
        c->clock_us < begun_us + (uint64_t)PATIENCE_ELECTIONS * c->config.election_us_max) {
        kv_lane_move_on(c, &w->lane, &c->kv->audit.reader);
        return;
    }
    char error[KV_NAME_SIZE + KV_NOTE_SIZE + 2];
    struct text t = text_begin(error, sizeof error);
    text_add(&t, "%s: %s", o->name,
             o->result == KV_PENDING ? "no reply"
             : o->note[0] != 0       ? o->note
                                     : kv_result_names[o->result]);
    result_counts_note(&c->results, RESULT_FINAL_CALL, error);
    finish_final_writes(c, w);
}

static void hear_final(struct cluster *c, struct kv_final_writes *w) {
    const bool has_passed = w->step >= FINAL_CALL
                                ? has_any_attempt_passed(c, w)
                                : kv_at(&c->kv_history, w->lane.request)->result == KV_OK;
    if (has_passed && w->step == FINAL_WATCHED_PUT) w->watched_put = w->lane.request;
    if (has_passed) finish_final_writes(c, w);
    else if (w->step == FINAL_CALL) hear_failed_call(c, w);
    else if (w->step == FINAL_NODE_PUT) kv_lane_retry(c, &w->lane);
    else kv_lane_move_on(c, &w->lane, &c->kv->audit.reader);
}

/* ---- requests ---- */

/* A store that writes by itself may never have one index everywhere. A campaign warns if no comparison succeeds. */
static bool compare_replicas(struct cluster *c, struct kv_final_writes *w) {
    constexpr int ROUNDS_MAX = 8;
    const node_set nodes = c->live_quorum & cluster_voters(c);
    if (w->attempts > 0) {
        if (kv_checksums_next(c)) return true;
        const bool is_compared = kv_checksums_are_compared(c, nodes);
        if (!is_compared && kv_checksums_wait(c)) return false;
        if (is_compared || w->attempts == ROUNDS_MAX || !kv_checksums_exist(c)) {
            if (kv_checksums_exist(c))
                result_counts_note(&c->results, "comparison of checksums",
                                   is_compared ? nullptr
                                               : "the nodes have returned no common index");
            finish_final_writes(c, w);
            return false;
        }
    }
    w->attempts++;
    c->kv->audit.has_advanced = true;
    kv_checksums_begin(c, nodes);
    return kv_checksums_next(c);
}

static bool send_final(struct cluster *c, struct kv_final_writes *w) {
    const struct kv_history *h = &c->kv_history;
    kv_lane_find_listener(c, &c->kv->audit.reader);
    if (w->step == FINAL_WATCH) return send_final_watch(c, w);
    if (w->step == FINAL_OLD_CHECKSUMS || w->step == FINAL_CHECKSUMS) return compare_replicas(c, w);
    struct kv_request r = {.type = KV_PUT, .key = h->key_max + 1, .value = h->value_max + 1};
    if (w->step == FINAL_REWRITE) r.key = w->item;
    if (w->step == FINAL_CREATE) r.type = KV_CAS;
    if (w->step == FINAL_DELETE) r = (struct kv_request){.type = KV_DELETE, .key = h->key_max};
    if (w->step == FINAL_CALL)
        r = (struct kv_request){.type = KV_CALL, .name = kv_contention_call_name(c, w->item)};
    const node_id id = w->step == FINAL_NODE_PUT ? (node_id)w->item : c->kv->audit.reader;
    if (!kv_lane_send(c, &w->lane, id, r)) return false;
    w->attempts++;
    return true;
}

bool kv_final_writes_next(struct cluster *c) {
    struct kv_final_writes *w = &c->kv->audit.writes;
    if (w->step == FINAL_NOT_BEGUN) {
        kv_maintenance_count_read(c);
        finish_final_writes(c, w);
    }
    if (w->lane.request != 0 && kv_lane_waits(c, &w->lane)) return false;
    if (w->lane.request != 0) hear_final(c, w);
    if (w->step == FINAL_WATCHED_PUT && watch_of(c, w)->result != KV_PENDING)
        replace_ended_watch(c, w);
    if (w->step == FINAL_REPORT) await_report(c, w);
    if (w->step == FINAL_REPORT || w->step == FINAL_DONE || c->clock_us < w->lane.resume_us)
        return false;
    return send_final(c, w);
}
