/* condition_state.h - the result of a condition, and what the player remembers between two evaluations. */
#ifndef CONDITION_STATE_H
#define CONDITION_STATE_H

#include "run/scenario/scenario.h"

enum truth {
    TRUTH_FALSE,
    TRUTH_TRUE,
    /* The node or the request does not exist, or the node is down and shows no state. `not` does not change that. */
    TRUTH_NO_SUBJECT
};

/* A place in a list of commands. The first one is all zeros. */
struct command_cursor {
    size_t line; /* With `all`, the statement that has the command. */
    uint32_t item;
};

/* The results of the last line with a list of commands (list_condition.h). */
struct list_memory {
    struct list_line {
        enum form form;
        bool is_negated;
        text_id name;
    } line;
    /* By node, or at 0 for a line without one. */
    struct list_result {
        uint64_t mark; /* A hash of all on which the result depends; 0: there is no result. */
        enum truth truth;
        struct command_cursor unmet; /* The command that has kept it from being true. */
    } nodes[NODE_MAX + 1];
};

/* The lines that have had nothing to wait for so far (empty_wait.h). */
struct empty_waits {
    bool has_begun, has_stepped, has_random_faults;
    size_t line_count, count; /* The lines that `lines` covers, and those that it has. */
    uint64_t lines[(SCENARIO_LINES_MAX + 63) / 64]; /* A set of statements. */
};

#endif
