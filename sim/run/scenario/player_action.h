/* player_action.h - the actions that a statement stands for. */
#ifndef PLAYER_ACTION_H
#define PLAYER_ACTION_H

#include "player.h"
#include "run/scenario/packets/packet_type.h"

/* The message for each status; nullptr for ACTION_OK. */
extern const char *const player_status_texts[ACTION_STATUS_COUNT];

/* Does what the statement says, which is neither a time nor a condition, and has no alias. nullptr, or why the state
 * does not allow it: a literal. */
const char *player_do(struct player *p, const struct statement *s);

/* Performs an action of that type on each packet of that name that is in flight now. */
void player_do_packets(struct player *p, enum action_type type, const struct packet_name *name);

#endif
