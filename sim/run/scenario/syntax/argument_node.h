/* argument_node.h - reads and prints nodes and sets of nodes, which may be written as ids, as roles or as
 * the names of `let`. */
#ifndef ARGUMENT_NODE_H
#define ARGUMENT_NODE_H

#include "reader.h"

[[nodiscard]] bool argument_read_node(struct reader *r, const char *what, node_id *out);
/* Also accepts the name of a set, such as `all`. */
[[nodiscard]] bool argument_read_nodes(struct reader *r, const char *what, node_id *out);
/* Reads nodes and sets in braces, or one role or name without them. */
[[nodiscard]] bool argument_read_set(struct reader *r, const char *what, node_set *ids,
                                     alias_set *aliases);
/* Reads the name that `let` gives. */
[[nodiscard]] bool argument_read_new_name(struct reader *r, const char *what, text_id *out);

void argument_print_node(const struct scenario *s, node_id id, struct text *out);
void argument_print_set(const struct scenario *s, node_set ids, alias_set aliases,
                        struct text *out);

#endif
