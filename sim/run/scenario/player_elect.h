/* player_elect.h - the statement `elect`, which makes a node the leader in any implementation.
 *
 * `timeout n1` alone does not: the other nodes may have started an election of their own at once, or
 * may ignore candidates for an election timeout after their start. */
#ifndef PLAYER_ELECT_H
#define PLAYER_ELECT_H

#include "player.h"

/* Returns nullptr at the step in which the node wins, or a text that says why it has not won. Level 0
 * hides the winner, so there it makes one attempt and returns nullptr. */
const char *player_elect(struct player *p, const struct statement *s);

#endif
