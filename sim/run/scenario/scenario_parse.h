/* scenario_parse.h - reads the text of a scenario. */
#ifndef SCENARIO_PARSE_H
#define SCENARIO_PARSE_H

#include "scenario.h"

struct scenario_error {
    uint32_t line, column; /* From 1. */
    char text[400];        /* The error, and the expected words. */
};
struct scenario_errors {
    uint32_t count; /* At most SCENARIO_ERRORS_MAX; later errors are not looked for. */
    struct scenario_error items[SCENARIO_ERRORS_MAX];
};

/* Reads a whole text. False: `errors` says why, and there is nothing to free. */
[[nodiscard]] bool scenario_parse(const char *text, size_t size, struct scenario *out,
                                  struct scenario_errors *errors);

/* Finds the statements that may have been meant at each error of the text (suggestion.h), if there are
 * any. That takes far longer than reading a line, so only errors that a person reads get them. */
constexpr int SCENARIO_SUGGESTION_SIZE = 1400;
struct scenario_suggestions {
    char items[SCENARIO_ERRORS_MAX][SCENARIO_SUGGESTION_SIZE];
};
void scenario_suggest(const char *text, size_t size, struct scenario_suggestions *out);

/* Reads one statement, which may name any node up to NODE_MAX, and adds it to the scenario. */
[[nodiscard]] bool scenario_parse_line(struct scenario *s, const char *line,
                                       struct scenario_error *error);

#endif
