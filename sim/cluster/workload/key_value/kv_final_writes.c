/* kv_final_writes.c - takes the lane 0 through the last steps of enum audit_step. */
#include "kv_final_writes.h"

#include "kv_contention.h"
#include "kv_lane.h"

static bool has_had_trouble(const struct kv_history *h, uint32_t key) {
    FOR_EACH_OF_KEY (id, h, key)
        if (kv_is_write(kv_at(h, id)->type) && kv_is_open(kv_at(h, id))) return true;
    return false;
}

/* A key is most likely to be stuck if a fault has interrupted a write. So the newest such keys are written, and
 * the first key of the run. Returns 0 if none is left. */
static uint32_t next_old_key(const struct cluster *c, struct audit_lane *lane) {
    enum { KEYS_MAX = 8 };
    uint32_t key = lane->key - 1;
    if (++lane->key_count > KEYS_MAX) return key > 0;
    while (key > 1 && !has_had_trouble(&c->kv_history, key)) key--;
    return key;
}

static bool is_offered(const struct cluster *c, const struct audit_lane *lane) {
    switch (lane->step) {
    case AUDIT_CREATE: return node_has_kv(c->impl, KV_CAS);
    case AUDIT_DELETE: return node_has_kv(c->impl, KV_DELETE);
    case AUDIT_CALL: return host_kv_call(node_declarations(c->impl), lane->key) != NULL;
    default: return lane->step == AUDIT_END || node_has_kv(c->impl, KV_WATCH);
    }
}

static void succeed(struct cluster *c, struct audit_lane *lane) {
    if (lane->step == AUDIT_REWRITE) lane->key = next_old_key(c, lane);
    if (lane->step == AUDIT_CALL) lane->key++;
    if (lane->step == AUDIT_REWRITE ? lane->key == 0 : lane->step != AUDIT_CALL) lane->step++;
    while (lane->step != AUDIT_REWRITE && !is_offered(c, lane)) lane->step++;
    if (lane->step == AUDIT_REPORT)
        return; /* The watch may yet miss the put, so this is no progress. */
    lane->failed = 0;
    lane->pause_us = 0;
    c->kv.audit.has_advanced = true;
}

/* Nothing says when a watch has been set up. So one that misses the put is replaced, and its successor gets
 * twice the time. */
static void await_report(struct cluster *c, struct audit_lane *lane) {
    const struct kv_history *h = &c->kv_history;
    const struct kv_names watch = kv_names(h, c->kv.audit.watch);
    const struct kv_operation *put = kv_at(h, c->kv.audit.watched_put);
    kv_id report = watch.last_report;
    while (report != 0 && kv_at(h, report)->value != put->value)
        report = kv_at(h, report)->previous;
    if (report != 0 || kv_at(h, watch.watch)->result != KV_PENDING) {
        succeed(c, lane);
    } else if (kv_history_next_revision(h, c->kv.audit.watch) > put->revision ||
               c->clock_us > put->ended.at_us + c->config.election_us_max + c->kv.audit.setup_us) {
        c->kv.audit.setup_us = 2 * c->kv.audit.setup_us + c->config.heartbeat_us;
        lane->step = AUDIT_WATCH_NOW;
    }
}

static void hear(struct cluster *c, struct audit_lane *lane) {
    if (lane->step == AUDIT_PUT) c->kv.audit.watched_put = lane->request;
    if (lane->step == AUDIT_CALL || kv_at(&c->kv_history, lane->request)->result == KV_OK) {
        succeed(c, lane);
    } else {
        kv_lane_next_server(c);
        kv_lane_retry(c, lane);
    }
    lane->request = 0;
}

static bool send(struct cluster *c, struct audit_lane *lane, node_id id) {
    const struct kv_history *h = &c->kv_history;
    struct kv_request r = {.type = KV_PUT, .key = h->key_max + 1, .value = h->value_max + 1};
    if (lane->step == AUDIT_REWRITE) r.key = lane->key;
    if (lane->step == AUDIT_CREATE) r.type = KV_CAS;
    if (lane->step == AUDIT_DELETE) r = (struct kv_request){.type = KV_DELETE, .key = h->key_max};
    if (lane->step == AUDIT_WATCH_NOW) {
        c->kv.audit.watch = h->watch_max + 1;
        if (!kv_lane_send(c, lane, id,
                          (struct kv_request){.type = KV_WATCH, .key = c->kv.audit.watch}))
            return false;
        lane->step = AUDIT_PUT;
        lane->resume_us = c->clock_us + c->config.heartbeat_us + c->kv.audit.setup_us;
        return true;
    }
    if (lane->step != AUDIT_CALL) return kv_lane_send(c, lane, id, r);
    const kv_id request = h->last + 1;
    if (kv_contention_call(c, id, lane->key)) lane->request = request;
    else succeed(c, lane);
    return lane->request != 0;
}

bool kv_final_writes_next(struct cluster *c) {
    struct audit_lane *lane = &c->kv.audit.lanes[0];
    if (lane->step < AUDIT_REWRITE) {
        *lane = (struct audit_lane){.step = AUDIT_REWRITE, .key = c->kv.audit.key_max + 1};
        succeed(c, lane);
    }
    if (lane->request != 0 && kv_lane_waits(c, lane)) return false;
    if (lane->request != 0) hear(c, lane);
    if (lane->step == AUDIT_REPORT) await_report(c, lane);
    if (lane->step == AUDIT_REPORT || lane->step == AUDIT_END || c->clock_us < lane->resume_us)
        return false;
    if (!cluster_listens(c, c->kv.audit.reader)) kv_lane_next_server(c);
    return send(c, lane, c->kv.audit.reader);
}
