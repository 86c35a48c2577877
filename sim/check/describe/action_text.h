/* action_text.h - actions in the words of the scenario language (sim/run/scenario), which reads them
 * back.
 *
 *     deliver n1 -> n2 nth 2
 *
 * A person names commands and sessions by strings, an action by numbers: command 3 of client 1 is
 * c1.3. */
#ifndef ACTION_TEXT_H
#define ACTION_TEXT_H

#include "base/common/text.h"
#include "cluster/world/action.h"

constexpr int ACTION_TEXT_MAX = 768; /* The longest text, with its end. */

/* In the order of enum crash_point and enum node_option; each list ends with nullptr. */
extern const char *const action_point_names[], *const action_option_names[];

/* Writes a set as "n1 n2", or in braces. */
void action_text_nodes(node_set set, struct text *t);
void action_text_set(node_set set, struct text *t);

/* The action without its time. */
void action_text(const struct action *a, char *text, size_t size);
/* The same with the name that a scenario gave the operation: propose n1 "x=1". nullptr: none. */
void action_text_named(const struct action *a, const char *name, char *text, size_t size);

#endif
