/* kv_checksums.c - the requests and the end of a round. */
#include "kv_checksums.h"

#include <string.h>

#include "cluster/world/perform.h"
#include "key_value/requests/kv_state.h"
#include "node/catalog/declared_options.h"

bool kv_checksums_are_offered(const struct cluster *c) {
    const struct host_option *option = declared_option_find(c->impl, KV_CHECKSUM);
    return node_has_call(c->impl, KV_CHECKSUM) &&
           (option == nullptr || declared_option_value(option, &c->config.options) != 0);
}

void kv_checksums_begin(struct cluster *c, node_set nodes) {
    c->kv->checksums = (struct kv_checksums){nodes, c->kv_history.last, c->clock_us};
}

bool kv_checksums_next(struct cluster *c) {
    FOR_EACH_NODE (id, c->kv->checksums.due) {
        const struct action a = {
            .type = ACTION_KV, .node = id, .u.kv = {.type = KV_CALL, .name = KV_CHECKSUM}};
        c->kv->checksums.due &= ~node_bit(id);
        if (cluster_listens(c, id) && action_perform(c, &a) == ACTION_OK) return true;
    }
    return false;
}

bool kv_checksums_are_compared(const struct cluster *c, node_set nodes) {
    const struct kv_history *h = &c->kv_history;
    for (kv_id id = h->last; id > c->kv->checksums.last_before; id--) {
        const struct kv_operation *o = kv_at(h, id);
        if (kv_is_checksum(o) && o->revision == kv_at(h, h->last_checksum)->revision)
            nodes &= ~node_bit((node_id)o->node);
    }
    return nodes == 0;
}

/* A follower learns of the last commit with the next heartbeat. */
bool kv_checksums_wait(const struct cluster *c) {
    const struct kv_checksums *round = &c->kv->checksums;
    uint64_t wait_us = 2 * (uint64_t)c->config.heartbeat_us;
    for (kv_id id = c->kv_history.last; id > round->last_before; id--)
        if (kv_at(&c->kv_history, id)->result == KV_PENDING)
            wait_us = 2 * (uint64_t)c->config.election_us_max;
    return c->clock_us < round->begun_us + wait_us;
}

/* ---- the odd node ---- */

node_set kv_checksums_agreeing(const struct kv_history *h, kv_id id) {
    const struct kv_operation *o = kv_at(h, id);
    node_set nodes = 0;
    for (kv_id other = h->last_checksum; other != 0; other = kv_at(h, other)->previous)
        if (kv_at(h, other)->revision == o->revision && strcmp(kv_at(h, other)->note, o->note) == 0)
            nodes |= node_bit((node_id)kv_at(h, other)->node);
    return nodes;
}

struct odd_checksum kv_checksums_find_odd(const struct kv_history *h, uint64_t index) {
    struct odd_checksum odd = {0};
    for (kv_id id = h->last_checksum; id != 0; id = kv_at(h, id)->previous) {
        if (kv_at(h, id)->revision < index) continue;
        const uint32_t count = node_set_count(kv_checksums_agreeing(h, id));
        for (kv_id other = h->last_checksum; other != 0; other = kv_at(h, other)->previous) {
            if (kv_at(h, other)->revision != kv_at(h, id)->revision) continue;
            const node_set others =
                kv_checksums_agreeing(h, other) & ~node_bit((node_id)kv_at(h, id)->node);
            if (node_set_count(others) > count) odd = (struct odd_checksum){id, others};
        }
    }
    return odd;
}
