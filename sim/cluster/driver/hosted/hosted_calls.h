/* hosted_calls.h - carries out the calls that an instance has recorded (sim/node/host/calls.h). */
#ifndef HOSTED_CALLS_H
#define HOSTED_CALLS_H

#include "hosted_state.h"

/* Carries out the call at in->next. `asked` is the event that the node has got in this very step, or
 * nullptr. */
void hosted_calls_carry_out(struct cluster *c, node_id id, struct instance *in,
                            const struct node_event *asked);
/* True if the call may block the node for `install-time` or by `byte-time`, and so ends its step. */
bool hosted_calls_is_slow(const struct cluster *c, node_id id, const struct call *call);
/* Adds something that the node has done to the digest. */
void hosted_calls_digest(struct cluster *c, uint64_t word);

#endif
