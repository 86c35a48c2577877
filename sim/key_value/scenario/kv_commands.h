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
/* Returns the number of recent requests with that name. */
uint32_t kv_commands_count(const struct player *p, text_id name);
/* Like client_history_count_all(). */
void kv_commands_count_all(struct player *p, text_id name);
/* True if the condition may need local gets. */
bool kv_commands_needs_polls(const struct cluster *c, const struct statement *s);

/* These three take a resolved condition, which has one command if it applies to each of a list. */

/* Sends those gets. Returns false if a write is still missing. */
bool kv_commands_poll(struct player *p, const struct statement *s);
/* True if the request exists. A line that denies a copy also needs a recent answer of the node. */
bool kv_commands_has_subject(const struct player *p, const struct statement *s);
/* Ignores `not`, apart from the proposals that count. `is` gets the present state, unless it is nullptr. */
bool kv_commands_holds(const struct player *p, const struct statement *s, struct text *is);

#endif
