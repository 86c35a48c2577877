/* kv_contention.c - chooses keys, operations and watches. */
#include "kv_contention.h"

#include <string.h>

#include "cluster/world/perform.h"
#include "key_value/requests/kv_requests.h"
#include "key_value/requests/kv_state.h"
#include "kv_checksums.h"
#include "node/catalog/declared_options.h"

static uint32_t choose(struct cluster *c, enum choice_label label, uint32_t bound) {
    return choice_take(c->choices, label, 0, bound);
}

/* Clients wait for a node that is slower than they are, but not for requests that it may have dropped. */
static bool is_overloaded(const struct cluster *c, node_id id) {
    constexpr int PENDING_MAX = 8;
    constexpr int RECENT_OPERATIONS = 128;
    const struct kv_history *h = &c->kv_history;
    uint32_t pending = 0;
    for (kv_id i = h->last; i > 0 && i + RECENT_OPERATIONS > h->last; i--) {
        const struct kv_operation *o = kv_at(h, i);
        if (o->begun.at_us + c->config.election_us_max < c->clock_us) break;
        pending +=
            o->node == id && o->result == KV_PENDING && (o->type < KV_WATCH || o->type == KV_CALL);
    }
    return pending >= PENDING_MAX || cluster_backlog(c, id) > PENDING_MAX;
}

static bool send_contending(struct cluster *c, node_id id, struct kv_request r) {
    if (!cluster_listens(c, id) || is_overloaded(c, id)) return false;
    if (kv_sets_value(r.type)) r.value = c->kv_history.value_max + 1;
    return action_perform(c, &(struct action){.type = ACTION_KV, .node = id, .u.kv = r}) ==
           ACTION_OK;
}

/* ---- keys ---- */

/* A key that is left alone keeps its value, so the final reads also show the loss of an old write. */
static uint32_t use_key(struct cluster *c, uint32_t *key, bool is_hot) {
    constexpr int REQUESTS_MAX = 128;
    constexpr int SERVED_MAX = 24;
    constexpr int HOT_WRITES = 256;
    const struct kv_history *h = &c->kv_history;
    uint32_t count = 0, served = 0, written = 0;
    FOR_EACH_OF_KEY (id, h, *key) {
        count++;
        served += kv_at(h, id)->result == KV_OK;
        written += kv_at(h, id)->result == KV_OK && kv_is_write(kv_at(h, id)->type);
    }
    if (written >= HOT_WRITES) cluster_cover(c, COVERAGE_HOT_KEY);
    if (count == 0 || (!is_hot && (count >= REQUESTS_MAX || served >= SERVED_MAX)) ||
        kv_history_open_writes(h, *key) >= KV_OPEN_WRITES_MAX)
        *key = h->key_max + 1;
    return *key;
}

/* A compare-and-set expects the value that a client has seen last, or the one before that. */
static uint32_t seen_value(const struct kv_history *h, uint32_t key, bool is_outdated) {
    uint32_t newest = KV_GARBAGE;
    FOR_EACH_OF_KEY (id, h, key) {
        const struct kv_operation *o = kv_at(h, id);
        if (o->result != KV_OK || o->type == KV_LOCAL_GET || o->value == newest) continue;
        if (!is_outdated || newest != KV_GARBAGE) return o->value;
        newest = o->value;
    }
    return KV_ABSENT;
}

/* No later put can hide the loss of a new key. One that was only refused is still new. */
static bool put_new_key(struct cluster *c, node_id id) {
    const struct kv_history *h = &c->kv_history;
    const kv_id last = kv_names(h, c->kv->contention.new_key).last_request;
    if (last == 0 || kv_at(h, last)->type != KV_PUT || kv_at(h, last)->result != KV_REFUSED)
        c->kv->contention.new_key = h->key_max + 1;
    return send_contending(c, id,
                           (struct kv_request){.type = KV_PUT, .key = c->kv->contention.new_key});
}

const char *kv_contention_call_name(const struct cluster *c, uint32_t number) {
    const char *name = node_kv_call(c->impl, number);
    if (name == nullptr || !node_has_call(c->impl, name)) return nullptr;
    const struct host_option *option = declared_option_find(c->impl, name);
    return option == nullptr || declared_option_value(option, &c->config.options) != 0 ? name
                                                                                       : nullptr;
}

static bool chooses_call(struct cluster *c, node_id id) {
    const uint32_t chosen = choose(c, CHOICE_KV_CALL, node_facts(c->impl)->kv_call_count + 1);
    const char *name = chosen != 0 ? kv_contention_call_name(c, chosen - 1) : nullptr;
    if (name == nullptr ||
        !send_contending(c, id, (struct kv_request){.type = KV_CALL, .name = name}))
        return false;
    if (strcmp(name, KV_CHECKSUM) == 0 && kv_checksums_exist(c))
        kv_checksums_begin(c, cluster_voters(c) & ~node_bit(id));
    return true;
}

void kv_contention_send(struct cluster *c, enum kv_type type, node_id id) {
    struct kv_contention *w = &c->kv->contention;
    uint32_t key = c->kv->last_write != 0 ? kv_at(&c->kv_history, c->kv->last_write)->key : 0;
    if (type == KV_PUT && choose(c, CHOICE_KV_NEW_KEY, 2) != 0) {
        put_new_key(c, id);
        return;
    }
    if (type == KV_GET && chooses_call(c, id)) return;
    if (type == KV_GET && node_has_kv(c->impl, KV_LOCAL_GET) && choose(c, CHOICE_KV_PEEK, 2) != 0) {
        type = KV_LOCAL_GET;
        key = c->kv_history.key_max;
    }
    uint32_t *used = c->is_liveness_phase ? &w->final_key : key != 0 ? &key : &w->keys[w->slot];
    send_contending(c, id,
                    (struct kv_request){.type = (uint8_t)type, .key = use_key(c, used, false)});
}

/* ---- watches ---- */

/* A first revision is relative to the newest one, so that it keeps its meaning while a scenario shrinks. */
static bool begin_watch(struct cluster *c, struct kv_watcher *w, node_id id, int64_t start,
                        bool is_relative) {
    const struct kv_request r = {.type = KV_WATCH,
                                 .key = c->kv_history.watch_max + 1,
                                 .start = start,
                                 .is_relative = is_relative};
    if (!send_contending(c, id, r)) return false;
    w->watch = r.key;
    return true;
}

static const struct kv_operation *contending_watch(const struct cluster *c,
                                                   const struct kv_watcher *w) {
    return kv_at(&c->kv_history, kv_names(&c->kv_history, w->watch).watch);
}

/* A watch that has failed at once may have asked for a compacted revision. Its successors ask for the next
 * ones, so that one of them begins exactly where the store's history does. */
static bool resume_watch(struct cluster *c, struct kv_watcher *w, node_id id) {
    constexpr int FAILURES_MAX = 6;
    const struct kv_history *h = &c->kv_history;
    const bool has_failed = kv_names(h, w->watch).last_report == 0;
    uint64_t next = kv_history_next_revision(h, w->watch);
    w->failures = has_failed ? w->failures + 1 : 0;
    if (next == 0 || w->failures > FAILURES_MAX) {
        *w = (struct kv_watcher){0};
        return false;
    }
    next += has_failed && next < h->newest_revision;
    return begin_watch(c, w, id, (int64_t)(next - h->newest_revision), true);
}

/* A watcher that cancels its watch then resumes it, often at another node, or starts anew. */
static bool change_watch(struct cluster *c, node_id id) {
    enum { FROM_NOW = 100, FROM_FIRST };
    static const int starts[] = {1, 0, -1, -2, -4, -8, -16, 3, 8, FROM_NOW, FROM_FIRST};
    struct kv_watcher *w = &c->kv->contention.watchers[choose(c, CHOICE_KV_WATCHER, KV_WATCHERS)];
    if (w->watch == 0) {
        const int start = starts[choose(c, CHOICE_KV_START, sizeof starts / sizeof starts[0])];
        if (start >= FROM_NOW) return begin_watch(c, w, id, start == FROM_FIRST, false);
        return begin_watch(c, w, id, start, true);
    }
    if (!send_contending(c, (node_id)contending_watch(c, w)->node,
                         (struct kv_request){.type = KV_CANCEL, .key = w->watch}))
        return false;
    if (choose(c, CHOICE_KV_START, 2) != 0) *w = (struct kv_watcher){0};
    return true;
}

/* ---- the next request ---- */

enum kind { PUT, GET, DELETE, SWAP, OLD_SWAP, CREATE, LOCAL, WATCH, KIND_COUNT };

/* A put hides whatever was wrong with the value before it, so some keys get almost none. */
static enum kind choose_kind(struct cluster *c, uint32_t key) {
    constexpr int MIXES = 3;
    constexpr int TOTAL = 20;
    static const uint8_t weights[MIXES][KIND_COUNT] = {
        {[PUT] = 8, [GET] = 7, [DELETE] = 1, [SWAP] = 1, [LOCAL] = 1, [WATCH] = 2},
        {[PUT] = 1, [GET] = 5, [SWAP] = 8, [OLD_SWAP] = 2, [CREATE] = 1, [LOCAL] = 1, [WATCH] = 2},
        {[PUT] = 3, [GET] = 4, [DELETE] = 5, [CREATE] = 5, [LOCAL] = 1, [WATCH] = 2}};
    const uint8_t *mix = weights[(key + c->config.node_seed) % MIXES];
    enum kind kind = PUT;
    for (uint32_t rest = choose(c, CHOICE_KV_TYPE, TOTAL); rest >= mix[kind]; kind++)
        rest -= mix[kind];
    return kind;
}

static enum kv_type type_of(const struct cluster *c, enum kind kind) {
    static const enum kv_type types[KIND_COUNT] = {KV_PUT, KV_GET, KV_DELETE,    KV_CAS,
                                                   KV_CAS, KV_CAS, KV_LOCAL_GET, KV_WATCH};
    if (node_has_kv(c->impl, types[kind])) return types[kind];
    return kv_is_write(types[kind]) ? KV_PUT : KV_GET;
}

/* A voter has the first write once it returns a value. */
static void ask_awaited_voter(struct cluster *c) {
    node_id id = (node_id)kv_at(&c->kv_history, c->kv_history.last)->node;
    do id = (node_id)(id % cluster_count(c) + 1);
    while (!node_set_has(c->setup_awaits, id));
    send_contending(c, id,
                    (struct kv_request){.type = (uint8_t)type_of(c, LOCAL),
                                        .key = kv_at(&c->kv_history, c->kv->first_write)->key});
}

/* A stall of the server would leave so many writes open that the clients must give up their key. */
static bool has_pending_writes(const struct kv_history *h, uint32_t key) {
    constexpr int PENDING_MAX = 2;
    uint32_t count = 0;
    FOR_EACH_OF_KEY (id, h, key)
        count += kv_at(h, id)->result == KV_PENDING && kv_is_write(kv_at(h, id)->type);
    return count >= PENDING_MAX;
}

static bool contend(struct cluster *c, node_id id) {
    struct kv_contention *w = &c->kv->contention;
    const bool is_hot = choose(c, CHOICE_KV_HOT, 2) != 0;
    if (w->rivals == 0) w->slot = is_hot ? 0 : choose(c, CHOICE_KV_KEY, KV_KEYS);
    if (is_hot && has_pending_writes(&c->kv_history, w->keys[w->slot])) return false;
    struct kv_request r = {.key = use_key(c, &w->keys[w->slot], is_hot)};
    const enum kind kind = choose_kind(c, r.key);
    r.type = (uint8_t)type_of(c, kind);
    if (r.type == KV_WATCH) return change_watch(c, id);
    if (r.type == KV_CAS && kind != CREATE)
        r.expected = seen_value(&c->kv_history, r.key, kind == OLD_SWAP);
    return send_contending(c, id, r) && choose(c, CHOICE_KV_RIVAL, 2) != 0;
}

bool kv_contention_next(struct cluster *c, node_id leader) {
    struct kv_contention *w = &c->kv->contention;
    if (c->is_liveness_phase || (c->setup_awaits != 0 && c->kv->first_write == 0)) {
        kv_contention_send(c, KV_PUT, leader);
        return false;
    }
    if (c->setup_awaits != 0) {
        ask_awaited_voter(c);
        return false;
    }
    if (kv_checksums_next(c)) return true;
    /* The rest of the history is kept for the final reads and watches. */
    if (c->kv_history.last > KV_OPERATIONS_MAX / (cluster_count(c) + 2)) return false;
    const node_id chosen = (node_id)choose(c, CHOICE_KV_NODE, c->config.nodes + 1);
    const node_id id = chosen != 0 ? chosen : leader;
    if (c->is_warming_up) return put_new_key(c, id);
    if (chooses_call(c, id)) return c->kv->checksums.due != 0;
    struct kv_watcher *ended = nullptr;
    for (struct kv_watcher *watcher = w->watchers; watcher < w->watchers + KV_WATCHERS; watcher++)
        if (watcher->watch != 0 && contending_watch(c, watcher)->result != KV_PENDING)
            ended = watcher;
    const bool has_rival =
        ended != nullptr && w->rivals == 0 ? resume_watch(c, ended, id) : contend(c, id);
    w->rivals = has_rival && w->rivals <= c->config.clients ? w->rivals + 1 : 0;
    return w->rivals != 0;
}
