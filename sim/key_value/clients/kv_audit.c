/* kv_audit.c - takes each member through the steps of enum audit_step, with one request at a time. */
#include "kv_audit.h"

#include <assert.h>

#include "key_value/requests/kv_state.h"
#include "kv_checksums.h"
#include "kv_lane.h"

/* A node that has just started may fail requests for this long. */
static uint64_t grace_us(const struct cluster *c) {
    return 8 * (uint64_t)c->config.election_us_max;
}

static const struct kv_operation *final_put(const struct cluster *c) {
    return kv_at(&c->kv_history, c->kv_history.final_put);
}

static bool has_write(const struct kv_history *h, uint32_t key) {
    FOR_EACH_OF_KEY (request, h, key)
        if (kv_is_write(kv_at(h, request)->type)) return true;
    return false;
}

static void next_key(struct cluster *c, struct audit_node *n) {
    uint32_t key = n->key + 1;
    while (key <= c->kv->audit.key_max && !has_write(&c->kv_history, key)) key++;
    *n = (struct audit_node){.step = AUDIT_GET, .key = key};
    if (key > c->kv->audit.key_max)
        n->step = node_has_kv(c->impl, KV_WATCH) ? AUDIT_WATCH_ALL : AUDIT_DONE;
    c->kv->audit.has_advanced = true;
}

void kv_audit_begin(struct cluster *c, kv_id put) {
    c->kv_history.final_put = put;
    c->kv->audit = (struct kv_audit){.key_max = c->kv_history.key_max,
                                     .reader = (node_id)kv_at(&c->kv_history, put)->node};
    c->kv->contention.final_key = 0;
    FOR_EACH_NODE (id, cluster_ids(c)) next_key(c, &c->kv->audit.nodes[id]);
}

kv_id kv_audit_reference(const struct cluster *c, uint32_t key) {
    FOR_EACH_OF_KEY (id, &c->kv_history, key) {
        const struct kv_operation *o = kv_at(&c->kv_history, id);
        if (o->begun.tick < final_put(c)->ended.tick) break;
        if (o->type == KV_GET && o->result == KV_OK) return id;
    }
    return 0;
}

/* A watch without a first revision may have been set up only after the put. */
uint32_t kv_audit_lagging_watch(const struct cluster *c, node_id id) {
    const struct kv_history *h = &c->kv_history;
    for (uint32_t watch = 1; watch <= h->watch_max; watch++) {
        const kv_id request = kv_names(h, watch).watch;
        if (request == 0 || kv_at(h, request)->node != id ||
            kv_at(h, request)->result != KV_PENDING)
            continue;
        const uint64_t next = kv_history_next_revision(h, watch);
        if (next != 0 && next <= final_put(c)->revision) return watch;
    }
    return 0;
}

node_set kv_audit_unfinished(const struct cluster *c) {
    node_set set = 0;
    FOR_EACH_NODE (id, c->live_quorum & cluster_voters(c))
        if (c->kv->audit.nodes[id].step != AUDIT_DONE) set |= node_bit(id);
    return set;
}

/* ---- replies ---- */

/* A follower need not serve gets. A node whose gets time out has tried to serve them, and is stuck. */
static bool has_declined(const struct cluster *c, const struct kv_operation *o) {
    if (!kv_lane_is_answered(c, o)) return false;
    return (o->result == KV_REFUSED && o->leader != 0 && o->leader != o->node) ||
           c->clock_us >= final_put(c)->ended.at_us + grace_us(c);
}

/* A copy that differs may only lag, so the node is asked again. Meanwhile the clients collect what would prove a wrong
 * copy to the checker: a get after a later put, or a checksum. */
static void compare_copy(struct cluster *c, struct audit_node *n, const struct kv_operation *copy) {
    const struct kv_history *h = &c->kv_history;
    const kv_id reference = kv_audit_reference(c, n->key);
    assert(reference != 0);
    if (copy->result == KV_OK && copy->value == kv_at(h, reference)->value) {
        next_key(c, n);
        return;
    }
    const kv_id write = copy->result == KV_OK ? kv_names(h, copy->value).writer : 0;
    const bool needs_put = n->put == 0 && write != 0 && kv_is_open(kv_at(h, write));
    if (!needs_put && n->lane.failed != 0 && kv_checksums_are_offered(c))
        kv_checksums_begin(c, c->live_quorum & cluster_voters(c));
    n->step = needs_put ? AUDIT_PUT : AUDIT_REFERENCE;
    kv_lane_retry(c, &n->lane);
}

static void hear_audit(struct cluster *c, struct audit_node *n) {
    const struct kv_operation *o = kv_at(&c->kv_history, n->lane.request);
    if (n->step == AUDIT_LOCAL) {
        compare_copy(c, n, o);
    } else if (n->step == AUDIT_PUT && o->result == KV_OK) {
        *n = (struct audit_node){.step = AUDIT_REFERENCE, .key = n->key, .put = n->lane.request};
    } else if (o->result == KV_OK || (n->step == AUDIT_GET && has_declined(c, o))) {
        n->step = AUDIT_REFERENCE;
        n->lane.request = 0;
    } else if (n->step != AUDIT_GET && o->node == c->kv->audit.reader) {
        kv_lane_move_on(c, &n->lane, &c->kv->audit.reader);
    } else {
        kv_lane_retry(c, &n->lane);
    }
}

/* ---- requests ---- */

/* A write with an unknown result may take effect even now, and then the local copy is the newer one. */
static bool has_reference(const struct cluster *c, const struct audit_node *n) {
    const kv_id id = kv_audit_reference(c, n->key);
    if (id == 0) return false;
    const struct kv_operation *get = kv_at(&c->kv_history, id);
    if (n->put != 0 && get->begun.tick < kv_at(&c->kv_history, n->put)->ended.tick) return false;
    if (c->clock_us < get->ended.at_us + grace_us(c)) return true;
    FOR_EACH_OF_KEY (other, &c->kv_history, n->key) {
        const struct kv_operation *o = kv_at(&c->kv_history, other);
        if (kv_may_have_written(o) && (kv_is_open(o) || o->ended.tick > get->begun.tick))
            return false;
    }
    return true;
}

static bool send_watch(struct cluster *c, node_id id, struct audit_node *n) {
    struct kv_request r = {.type = KV_WATCH, .key = c->kv_history.watch_max + 1, .start = 1};
    r.is_relative = n->step == AUDIT_WATCH_NEW;
    if (r.is_relative) r.start = (int64_t)(final_put(c)->revision - c->kv_history.newest_revision);
    if (!kv_lane_send(c, &n->lane, id, r)) return false;
    n->step++;
    return true;
}

/* Returns true if it has sent a request. */
static bool advance(struct cluster *c, node_id id, struct audit_node *n) {
    if (n->lane.request != 0) {
        if (kv_lane_waits(c, &n->lane)) return false;
        hear_audit(c, n);
    }
    if (n->step == AUDIT_REFERENCE && has_reference(c, n)) {
        if (node_has_kv(c->impl, KV_LOCAL_GET)) n->step = AUDIT_LOCAL;
        else next_key(c, n);
    }
    if (n->step == AUDIT_CATCH_UP && kv_audit_lagging_watch(c, id) == 0) n->step = AUDIT_DONE;
    if (n->step >= AUDIT_CATCH_UP || c->clock_us < n->lane.resume_us) return false;
    if (n->step >= AUDIT_WATCH_ALL) return send_watch(c, id, n);
    kv_lane_find_listener(c, &c->kv->audit.reader);
    const struct kv_history *h = &c->kv_history;
    struct kv_request r = {.type = n->step == AUDIT_LOCAL ? KV_LOCAL_GET : KV_GET, .key = n->key};
    if (n->step == AUDIT_PUT)
        r = (struct kv_request){.type = KV_PUT, .key = h->key_max + 1, .value = h->value_max + 1};
    const bool is_for_node = n->step == AUDIT_GET || n->step == AUDIT_LOCAL;
    return kv_lane_send(c, &n->lane, is_for_node ? id : c->kv->audit.reader, r);
}

bool kv_audit_next(struct cluster *c) {
    if (kv_checksums_next(c)) return true;
    FOR_EACH_NODE (id, kv_audit_unfinished(c))
        if (advance(c, id, &c->kv->audit.nodes[id])) return true;
    return false;
}
