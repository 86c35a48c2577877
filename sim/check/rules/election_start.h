/* election_start.h - an election begins with a new term or a request for votes. The role does not decide
 * that, because some libraries call every node without a leader a candidate. */
#ifndef ELECTION_START_H
#define ELECTION_START_H

#include "shadow.h"

/* True if the step, after which the node is no follower, begins or pursues an election or a pre-vote. */
bool election_is_begun(const struct checks *k, const struct observation *o);

#endif
