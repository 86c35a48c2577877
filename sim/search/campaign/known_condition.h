/* known_condition.h - the conditions under which the bug of a known finding is possible.
 *
 *     voters=1, lease!=0, async-writes=1, any pre-vote=off, crash, any snapshot
 *
 * A condition on an event, or on a setting that differs by node, must hold for a node that the
 * finding involves. With the prefix `any`, it may hold for any node of the cluster. */
#ifndef KNOWN_CONDITION_H
#define KNOWN_CONDITION_H

#include "base/common/text.h"
#include "cluster/world/circumstances.h"

constexpr int CONDITIONS_MAX = 48;
constexpr int CONDITION_TEXT_SIZE = 80;

struct condition {
    enum { CONDITION_EVENT, CONDITION_VOTERS, CONDITION_SETTING, CONDITION_OPTION } kind;
    enum comparison { COMPARE_EQUAL, COMPARE_UNEQUAL, COMPARE_AT_MOST, COMPARE_AT_LEAST } compare;
    bool is_of_any_node;
    enum met_event event;
    const struct config_field *field;
    char option[OPTION_NAME_SIZE];
    uint32_t value;
    char text[CONDITION_TEXT_SIZE]; /* As it was written. */
};

/* All of them must hold. An empty list is all zeros, and always holds. */
struct conditions {
    uint32_t count;
    struct condition items[CONDITIONS_MAX];
};

/* Parses a list that commas separate. Returns false, with the cause in `error`, if it is invalid. */
[[nodiscard]] bool conditions_parse(const char *text, struct conditions *out, struct text *error);
/* Returns false, with the cause in `error`, if one names an option or a value that the node lacks. */
[[nodiscard]] bool conditions_fit_node(const struct conditions *conditions,
                                       const struct node_impl *impl, struct text *error);
void conditions_print(const struct conditions *conditions, struct text *out);

/* Returns the first condition that does not hold, or nullptr. None holds in unknown circumstances. */
const struct condition *conditions_unmet(const struct conditions *conditions,
                                         const struct circumstances *run);
/* Adds what the run had instead, such as "the run had 3, 4 voters". */
void condition_explain(const struct condition *unmet, const struct circumstances *run,
                       struct text *out);

/* Writes the conditions that hold in all of these runs. REQUIRES: the last one is shrunk, and `out` is empty. */
void conditions_propose(const struct circumstances *const runs[], size_t count, struct text *out);

#endif
