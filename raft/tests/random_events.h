/* random_events.h - random numbers, and random events for a node: messages that peers send,
 * requests, and messages that no correct peer sends. */
#ifndef RAFT_TESTS_RANDOM_EVENTS_H
#define RAFT_TESTS_RANDOM_EVENTS_H

#include "raft.h"

uint64_t roll(uint64_t *random_source, uint64_t bound); /* A number below `bound`. */
struct raft_config roll_config(uint64_t *random_source);
struct raft_members
roll_members(uint64_t *random_source); /* A valid configuration of the nodes 1 to 6. */
/* Any message or request. RAFT_SAVED names only writes that were asked for. */
struct raft_event roll_event(uint64_t *random_source, const struct raft *r, struct raft_message *m);

#endif
