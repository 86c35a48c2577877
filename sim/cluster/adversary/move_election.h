/* move_election.h - the moves in which the actor starts an election, as the columns of move_table.h. */
#ifndef MOVE_ELECTION_H
#define MOVE_ELECTION_H

#include "cluster/world/cluster.h"

/* MOVE_ELECT: a node whose log can win is elected, mostly by a bare quorum. */
bool elect_suits(const struct cluster *c, node_id id);
void elect_plan(struct cluster *c, struct move *m);
void elect_retry(struct cluster *c, struct move *m);
bool elect_has_effect(const struct cluster *c, const struct move *m);

/* MOVE_STAND: any voter asks for votes, whatever its log. */
bool stand_suits(const struct cluster *c, node_id id);
void stand_plan(struct cluster *c, struct move *m);
bool stand_has_effect(const struct cluster *c, const struct move *m);

#endif
