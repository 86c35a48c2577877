#include "silent_nodes.h"

node_set silent_nodes(const struct cluster *c) {
    constexpr int REQUESTS = 8; /* A few may be in flight at a healthy node. */
    const struct kv_history *h = &c->kv_history;
    uint32_t counts[NODE_MAX + 1] = {0};
    node_set undecided = c->live_quorum, silent = 0;
    for (kv_id id = h->last; id > 0 && undecided != 0; id--) {
        const struct kv_operation *o = kv_at(h, id);
        if (o->type >= KV_WATCH || !node_set_has(undecided, (node_id)o->node)) continue;
        if (kv_is_open(o) && ++counts[o->node] < REQUESTS) continue;
        undecided &= ~node_bit((node_id)o->node);
        if (kv_is_open(o)) silent |= node_bit((node_id)o->node);
    }
    return silent;
}
