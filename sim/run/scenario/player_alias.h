/* player_alias.h - finds the nodes and commands for which roles, names and lists stand. */
#ifndef PLAYER_ALIAS_H
#define PLAYER_ALIAS_H

#include "player.h"

/* Replaces each alias of the statement by the ids for which it stands now. Returns NULL, or a literal that
 * says which one stands for no node. */
const char *player_resolve(const struct player *p, struct statement *s);

/* A line with a set in the place of its node, or with a list of commands, has one case for each node and
 * command. Any other line is its own single case, and so is one whose set is empty, which player_resolve()
 * rejects. A cursor starts with all fields 0. */
struct case_cursor {
    bool has_begun;
    node_set nodes; /* Those that are left. */
    size_t line;    /* With `all`, the statement whose commands come next. */
    uint32_t item;
};
/* Writes the next case as a statement. Returns false if none is left. */
bool player_next_case(const struct player *p, const struct statement *s, struct case_cursor *at,
                      struct statement *out);

/* Performs `let`. REQUIRES: the statement is resolved. */
void player_let(struct player *p, const struct statement *s);

#endif
