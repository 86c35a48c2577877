/* kv_commands.h - lets a key-value store run scenarios that are written with commands, such as the
 * conformance tests and the benchmarks.
 *
 * A command becomes a put of a new key, and a read becomes a get of the key that was written last. A node
 * has applied a command once a local get there has returned its value. */
#ifndef KV_COMMANDS_H
#define KV_COMMANDS_H

#include "run/scenario/player.h"

/* True if the statement is a request or a condition that this file must translate. */
bool kv_commands_translates(const struct cluster *c, const struct statement *s);
/* Performs `propose`, `read` or one command of `load`. */
enum action_status kv_commands_send(struct player *p, const struct statement *s);
/* True if a recent request has that name, and no result yet. */
bool kv_commands_is_pending(const struct player *p, text_id name);
/* Sends the local gets that the condition needs, if it needs any. */
void kv_commands_poll(struct player *p, const struct statement *s);
/* `is` gets the present state, unless it is NULL. */
bool kv_commands_holds(const struct player *p, const struct statement *s, struct text *is);

#endif
