/* split_crash.h - a crash between the writes with which a node handles one packet.
 *
 * What the node recovers is then half of a decision, such as a new term with an old vote. That does harm
 * only if it must decide the same question again. So it gets the packet once more, as from a sender that
 * retries, or else a rival asks for its vote in the next move. */
#ifndef SPLIT_CRASH_H
#define SPLIT_CRASH_H

#include "cluster/world/cluster.h"

/* Chooses or continues such a crash before an event, which has been taken from the queue. */
void split_crash_before(struct cluster *c, struct event event);
/* Ends the plan, as the group has become quiet. True: its node has crashed. */
bool split_crash_end(struct cluster *c);

#endif
