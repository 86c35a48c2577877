/* consequence.h - finds the witness (witness_search.h) of the early warning of the preceding check_fail(), for the
 * search for its harm. These functions never change a verdict, and do nothing unless the logs are known. */
#ifndef CONSEQUENCE_H
#define CONSEQUENCE_H

#include "check/rules/shadow.h"

/* The entries after the index `after`, up to `record`, count as committed. */
void consequence_of_commit(struct checks *k, tree_id record, uint64_t after);
/* A read was served, although only those nodes had confirmed the term. */
void consequence_of_read(struct checks *k, node_set confirming);
/* A read was served under a lease, although that node was asked to take over, or has been elected. */
void consequence_of_transfer(struct checks *k, node_id successor);
void consequence_of_newer_leader(struct checks *k, const struct leader_record *newer);
/* The node has become a leader without a quorum of durable votes. */
void consequence_of_victory(struct checks *k, node_id leader, uint64_t term);
/* The voter has forgotten or changed its vote for the candidate, or could forget it. */
void consequence_of_lost_vote(struct checks *k, node_id voter, node_id candidate, uint64_t term);
/* The voter supports a candidate whose log is less up-to-date than its own. */
void consequence_of_stale_vote(struct checks *k, node_id voter, node_id candidate);

#endif
