/* action_list.h - a list of actions as the text of a scenario, for the mutator of fuzz_actions.
 *
 *     cluster 3                 the head, which names the node
 *     ...
 *                               a blank line
 *     timeout n1                actions; those that the state does not allow are passed over
 *     settle
 *     ...
 *     calm                      the last line: faults end, and the cluster must make progress */
#ifndef ACTION_LIST_H
#define ACTION_LIST_H

#include "search/campaign/campaign_parameters.h"

/* Inserts, removes, repeats or redirects a few actions. Data that is not a list becomes one, with the
 * node and a cluster size of the campaign. Returns the new size. */
size_t action_list_mutate(uint8_t *data, size_t size, size_t size_max,
                          const struct campaign *campaign, uint64_t random);
/* Writes the front of one list and the back of another one, of `size_max` bytes at most. Returns
 * the size; 0: the data are no lists. */
size_t action_list_splice(const uint8_t *front, size_t front_size, const uint8_t *back,
                          size_t back_size, uint8_t *out, size_t size_max, uint64_t random);

#endif
