/* simplify_commands.h - a reduction pass over the commands and queries of the state machine. It
 * reduces the number of distinct keys, accounts and values. */
#ifndef SIMPLIFY_COMMANDS_H
#define SIMPLIFY_COMMANDS_H

#include "node/machine/request.h"
#include "search/shrink/engine/shrinker.h"

constexpr int COMMAND_NAME_SIZE = REQUEST_NOTATION_SIZE + 16;
/* Writes the text of a recorded command, such as c3.6, in quotes. A numeric suffix distinguishes it
 * from the names in `taken`. Returns false if `recorded` names no recorded command. */
[[nodiscard]] bool simplify_commands_name(struct shrinker *k, text_id recorded,
                                          const text_id *taken, size_t count,
                                          char name[COMMAND_NAME_SIZE]);
/* Writes the query of a recorded read in the same way, but without quotes. */
bool simplify_commands_query(struct shrinker *k, text_id recorded, char text[COMMAND_NAME_SIZE]);
/* Replaces words by other words of the scenario, and numbers by smaller ones, provided that draw()
 * can generate the result and the failure signature stays the same. Returns true after a change. */
bool simplify_commands_run(struct shrinker *k);

#endif
