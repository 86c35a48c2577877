/* packet_origin.h - packets by the statements that sent them, while a scenario is played. */
#ifndef PACKET_ORIGIN_H
#define PACKET_ORIGIN_H

#include "packet_type.h"
#include "run/scenario/player.h"

/* The slot of a packet of that name, whose `nth` does not count, with that origin; 0: there is
 * none. REQUIRES: the player notes what was played. */
uint32_t origin_find(const struct player *p, const struct packet_name *name,
                     struct packet_origin origin);
/* Notes both names of the packet that the present statement is about. */
void origin_note(struct player *p, const struct packet_name *name, const struct packet *packet);

#endif
