/* request_waits.c - finds the waits in the history of a store. */
#include "request_waits.h"
#include "key_value/requests/kv_state.h"

#include <sys/param.h>

static bool counts(const struct cluster *c, const struct kv_operation *o) {
    return o->type < KV_WATCH && node_set_has(c->live_quorum, (node_id)o->node) &&
           o->node != c->kv->replacement.node;
}

kv_id request_waits_find_pending(const struct cluster *c, kv_id first) {
    for (kv_id id = first; id <= c->kv_history.last; id++) {
        const struct kv_operation *o = kv_at(&c->kv_history, id);
        if (o->result == KV_PENDING && counts(c, o)) return id;
    }
    return 0;
}

uint64_t request_waits_longest_us(const struct cluster *c, uint64_t from_us) {
    uint64_t longest_us = 0;
    for (kv_id id = 1; id <= c->kv_history.last; id++) {
        const struct kv_operation *o = kv_at(&c->kv_history, id);
        const uint64_t begun_us = MAX(o->begun.at_us, from_us);
        const uint64_t ended_us = o->result == KV_PENDING ? c->clock_us : o->ended.at_us;
        if (counts(c, o) && ended_us > begun_us + longest_us) longest_us = ended_us - begun_us;
    }
    return longest_us;
}
