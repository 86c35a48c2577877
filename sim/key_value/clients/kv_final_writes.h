/* kv_final_writes.h - the requests after the final reads, which show that a store can still do all that it offers. */
#ifndef KV_FINAL_WRITES_H
#define KV_FINAL_WRITES_H

#include "cluster/world/cluster.h"
#include "key_value/requests/kv_state.h"

/* Sends at most one request. Returns true if it has. REQUIRES: the final reads are done. */
bool kv_final_writes_next(struct cluster *c);

static inline bool kv_final_writes_are_done(const struct cluster *c) {
    return c->kv->audit.writes.step == FINAL_DONE;
}

#endif
