/* player_alias.h - finds the nodes and commands for which roles, names and lists stand. */
#ifndef PLAYER_ALIAS_H
#define PLAYER_ALIAS_H

#include "player.h"

/* Replaces each alias of the statement by the ids for which it stands now. Returns nullptr, or a literal that
 * says which one stands for no node. */
const char *player_resolve(const struct player *p, struct statement *s);

/* Returns the nodes of a set that stands in the place of the node. Any other line gets the node 0, and so does one whose
 * set is empty, which player_resolve() rejects. */
node_set player_each_node(const struct player *p, const struct statement *s);
/* Returns the line for one of those nodes. */
struct statement player_for_node(const struct statement *s, node_id id);

/* Returns the next command of the line's list, or 0 after the last one. `all` stands for the commands of the lines
 * `propose` so far. */
text_id player_next_command(const struct player *p, const struct statement *s,
                            struct command_cursor *at);
/* Returns the line for one of those commands. */
struct statement player_for_command(const struct statement *s, text_id name);

/* Performs `let`. REQUIRES: the statement is resolved. */
void player_let(struct player *p, const struct statement *s);

#endif
