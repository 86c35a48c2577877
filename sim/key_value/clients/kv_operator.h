/* kv_operator.h - replaces a member of a store, by the steps of replacement.h. During the faults it acts only if
 * `c->kv->replaced` asks for that. After them it completes any replacement, also one that a scenario has begun.
 *
 * It has no state of its own, so that a scenario can hand over to it at any step. */
#ifndef KV_OPERATOR_H
#define KV_OPERATOR_H

#include "cluster/world/cluster.h"
#include "key_value/requests/kv_state.h"

/* Performs at most one action. Returns true if it has. */
bool kv_operator_next(struct cluster *c);

#endif
