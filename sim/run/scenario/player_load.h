/* player_load.h - the statement `load`, which stands for a long time of service without faults. */
#ifndef PLAYER_LOAD_H
#define PLAYER_LOAD_H

#include "player.h"

/* Returns nullptr, or why the statement is impossible. A refused command is not repeated. */
const char *player_load(struct player *p, const struct statement *s);

#endif
