/* safe_copies.h - the copies that make a commit safe, which can be fewer than a quorum.
 *
 * The proof of leader completeness needs only one voter of each election that has the entry (5.4.3). So half of an even
 * number of voters is enough, as are fewer copies beside a larger election quorum, or those in one half of a joint
 * configuration. A configuration that appears later is left to committed-durability. */
#ifndef SAFE_COPIES_H
#define SAFE_COPIES_H

#include "check/rules/shadow.h"

/* True if the set has a voter of every election that a node without the entry at `index` of that node's log could win.
 * A rule asks only about a set that is no quorum, because a yes is noted in `has_commit_without_quorum`. */
bool safe_copies_suffice(struct checks *k, node_id id, uint64_t index, node_set copies);

#endif
