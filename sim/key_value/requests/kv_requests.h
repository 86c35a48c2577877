/* kv_requests.h - follows each request to a key-value store from its action to its end. All of this depends
 * only on actions, so it is the same in a scenario. */
#ifndef KV_REQUESTS_H
#define KV_REQUESTS_H

#include "cluster/world/cluster.h"

/* The limit of open writes keeps the check of a key cheap. */
constexpr int KV_OPEN_WRITES_MAX = 8;

void kv_requests_clear(struct cluster *c);
/* Adds the request to the history as its last operation, unless the result says why it cannot be sent. */
enum action_status kv_requests_begin(struct cluster *c, node_id id, const struct kv_request *r);
/* These two ignore a request that is not pending at the node, because no client listens for it there. */
void kv_requests_reply(struct cluster *c, node_id id, kv_id request, const struct kv_reply *r);
void kv_requests_report(struct cluster *c, node_id id, kv_id request, const struct kv_reply *r);
/* The clients of the node lose their connections. */
void kv_requests_crash(struct cluster *c, node_id id);
/* Ends the setup phase if it has waited long enough for the voters. */
void kv_requests_limit_setup(struct cluster *c);

/* Returns the operation that has ended with the fact, or nullptr if the fact is of another type. */
static inline const struct kv_operation *kv_of_fact(const struct cluster *c, const struct fact *f) {
    return f->type == FACT_KV ? kv_at(&c->kv_history, f->u.operation) : nullptr;
}

#endif
