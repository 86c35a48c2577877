/* kv_stall.c - finds the request that the final reads cannot get past. */
#include "kv_stall.h"

#include "key_value/requests/kv_state.h"
#include "key_value/requests/replacement.h"
#include "kv_audit.h"

enum variant_id kv_stall_variant(enum kv_wait wait) {
    static const enum variant_id variants[] = {[KV_WAITS_FOR_PUT] = VARIANT_STALL_PUT,
                                               [KV_WAITS_FOR_GET] = VARIANT_STALL_GET,
                                               [KV_WAITS_FOR_COPY] = VARIANT_STALL_COPY,
                                               [KV_WAITS_FOR_WATCH] = VARIANT_STALL_WATCH,
                                               [KV_WAITS_FOR_WRITE] = VARIANT_STALL_WRITE,
                                               [KV_WAITS_FOR_NEW_WATCH] = VARIANT_STALL_NEW_WATCH,
                                               [KV_WAITS_FOR_REPLACEMENT] =
                                                   VARIANT_STALL_REPLACEMENT,
                                               [KV_WAITS_FOR_ANSWER] = VARIANT_STALL_ANSWER};
    return variants[wait];
}

/* An error says more than a request that is still pending. */
static kv_id last_put(const struct cluster *c) {
    FOR_EACH_OF_KEY (id, &c->kv_history, c->kv->contention.final_key)
        if (kv_at(&c->kv_history, id)->result >= KV_REFUSED) return id;
    return kv_names(&c->kv_history, c->kv->contention.final_key).last_request;
}

static kv_id last_attempt(const struct kv_lane *lane) {
    return lane->failed != 0 ? lane->failed : lane->request;
}

static struct kv_stall find_in_final_writes(const struct cluster *c) {
    const struct kv_final_writes *w = &c->kv->audit.writes;
    if (w->step == FINAL_NODE_PUT)
        return (struct kv_stall){KV_WAITS_FOR_ANSWER, (node_id)w->item, {last_attempt(&w->lane)}};
    /* A leader may refuse some puts at random, so a put is to blame only if each node has failed it. */
    const bool awaits_watch = w->step >= FINAL_WATCH && w->step <= FINAL_REPORT &&
                              (w->attempts <= cluster_count(c) || w->step != FINAL_WATCHED_PUT);
    if (awaits_watch && w->ended_watch != 0)
        return (struct kv_stall){KV_WAITS_FOR_NEW_WATCH, 0, {w->ended_watch}};
    if (!awaits_watch || w->watched_put == 0)
        return (struct kv_stall){KV_WAITS_FOR_WRITE, 0, {last_attempt(&w->lane)}};
    const struct kv_names watch = kv_names(&c->kv_history, w->watch);
    const node_id id = (node_id)kv_at(&c->kv_history, watch.watch)->node;
    return (struct kv_stall){
        KV_WAITS_FOR_WATCH, id, {watch.watch, watch.last_report, w->watched_put}};
}

/* If the puts fail too, the change of the members is not to blame. */
static bool awaits_only_replacement(const struct cluster *c) {
    constexpr int RECENT_ELECTIONS = 16;
    if (!replacement_is_between_members(c->kv->replacement.step) || c->kv->last_write == 0)
        return false;
    return c->clock_us < kv_at(&c->kv_history, c->kv->last_write)->ended.at_us +
                             (uint64_t)RECENT_ELECTIONS * c->config.election_us_max;
}

struct kv_stall kv_stall_find(const struct cluster *c) {
    const struct kv_history *h = &c->kv_history;
    const struct kv_replacement *r = &c->kv->replacement;
    if (awaits_only_replacement(c))
        return (struct kv_stall){
            KV_WAITS_FOR_REPLACEMENT, r->node, {r->failed != 0 ? r->failed : r->request}};
    if (h->final_put == 0) return (struct kv_stall){KV_WAITS_FOR_PUT, 0, {last_put(c)}};
    if (kv_audit_unfinished(c) == 0) return find_in_final_writes(c);
    const node_id id = node_set_first(kv_audit_unfinished(c));
    const struct audit_node *n = &c->kv->audit.nodes[id];
    if (n->step >= AUDIT_WATCH_ALL) {
        const struct kv_names watch = kv_names(h, kv_audit_lagging_watch(c, id));
        return (struct kv_stall){
            KV_WAITS_FOR_WATCH, id, {watch.watch, watch.last_report, c->kv_history.final_put}};
    }
    const kv_id failed = last_attempt(&n->lane);
    if (failed == 0 || kv_at(h, failed)->type == KV_GET)
        return (struct kv_stall){KV_WAITS_FOR_GET, id, {failed}};
    if (kv_at(h, failed)->type == KV_PUT) return (struct kv_stall){KV_WAITS_FOR_WRITE, 0, {failed}};
    return (struct kv_stall){KV_WAITS_FOR_COPY, id, {failed, kv_audit_reference(c, n->key)}};
}

void kv_stall_describe(const struct cluster *c, struct text *t) {
    const struct kv_stall found = kv_stall_find(c), *s = &found;
    const struct audit_node *n = &c->kv->audit.nodes[s->node];
    if (s->wait == KV_WAITS_FOR_PUT) text_add(t, "no put succeeds");
    else if (s->wait == KV_WAITS_FOR_REPLACEMENT) text_add(t, "n%u cannot be replaced", s->node);
    else if (s->wait == KV_WAITS_FOR_ANSWER)
        text_add(t, "n%u neither serves nor refuses a put", s->node);
    else if (s->wait == KV_WAITS_FOR_NEW_WATCH) text_add(t, "no node serves a new watch");
    else if (s->wait == KV_WAITS_FOR_WRITE) text_add(t, "one of the last writes never succeeds");
    else if (s->wait == KV_WAITS_FOR_WATCH)
        text_add(t, "a watch at n%u does not report the last put", s->node);
    else if (s->wait == KV_WAITS_FOR_COPY) text_add(t, "n%u does not catch up", s->node);
    else if (n->step == AUDIT_GET) text_add(t, "n%u neither serves nor refuses a get", s->node);
    else text_add(t, "no node serves a get");
    const int cited_count = s->wait == KV_WAITS_FOR_COPY ? 2 : 1;
    for (int i = 0; i < cited_count && s->cited[i] != 0; i++) {
        text_add(t, i == 0 ? ": " : ", but ");
        kv_add_operation(t, kv_at(&c->kv_history, s->cited[i]));
    }
    text_add(t, "\n");
}
