/* odd_replica.h - the evidence of two different checksums: which node is the odd one, and what has happened to it. */
#ifndef ODD_REPLICA_H
#define ODD_REPLICA_H

#include "packet_history.h"

/* Does nothing for any other violation. Without a majority, it describes both nodes. */
void odd_replica_cite(const struct packet_history *h, const struct cluster *c, struct violation *v);

#endif
