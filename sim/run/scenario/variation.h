/* variation.h - what the further seeds of a kept test change.
 *
 * A harmless change of a node may shift its random numbers, or the order in which it sends to its peers.
 * A test that needs certain ones would then pass with its bug. Its own seed plays it as it was found, and
 * each other seed draws both anew, so that some seed fails again after such a change. */
#ifndef VARIATION_H
#define VARIATION_H

#include "setup.h"

/* True if the scenario has the line `kept`, and this is not its own seed. */
bool variation_is_wanted(const struct scenario *s, uint64_t seed);
/* Gives the nodes other random numbers, if they draw any. */
void variation_reseed(const struct node_impl *impl, uint64_t seed, struct cluster_config *config);
/* True if, of the packets of one step, `settle` delivers those to `a` before those to `b`. */
bool variation_prefers(uint64_t seed, node_id a, node_id b);

#endif
