/* check_election.h - election-safety (5.2), leader-completeness (5.4), terms that never fall
 * (monotonic), and votes that are not forgotten (vote-once). */
#ifndef CHECK_ELECTION_H
#define CHECK_ELECTION_H

#include "observation.h"
#include "shadow.h"

/* The step has changed the term or the vote of the node, or more. */
void check_election_step(struct checks *k, const struct observation *o);
/* The step has made the node the leader of a term. */
void check_election_won(struct checks *k, const struct observation *o);
/* After check_election_won(): the step may have sent packets. */
void check_election_send(struct checks *k, const struct observation *o);
void check_election_crash(struct checks *k, const struct observation *o);
/* The step has advanced the commit index of a leader. */
void check_election_commit(struct checks *k, const struct observation *o);

/* Leaders of terms below this one are not asked for any more: nobody can be elected in these terms,
 * and no leader can commit. */
uint64_t check_election_oldest(const struct checks *k);
/* The least such term of all nodes is the one above. UINT64_MAX: the node does not count. */
uint64_t check_election_oldest_of(const struct checks *k, node_id id);
/* A node that reports its log has changed. Call it after check_election_won(). */
void check_election_note_log(struct checks *k, const struct observation *o);
/* A packet with a promise leaves a node that reports. */
void check_election_grant(struct checks *k, const struct observation *o);
/* The log of a node that reports has changed. */
void check_election_replicated(struct checks *k, const struct observation *o);

#endif
