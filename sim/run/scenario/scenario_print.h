/* scenario_print.h - the canonical text of a scenario: reading it gives the same scenario, and
 * printing that gives the same text. */
#ifndef SCENARIO_PRINT_H
#define SCENARIO_PRINT_H

#include <stdio.h>

#include "base/common/text.h"
#include "scenario.h"

/* The statement alone, without its comment. */
void scenario_print_statement(const struct scenario *s, const struct statement *statement,
                              struct text *out);
/* All lines. One blank separates words, and comments behind statements of adjacent lines stand
 * below each other. */
void scenario_print(const struct scenario *s, FILE *out);
/* Returns the same as a string that the caller frees, or nullptr if there is no memory. */
char *scenario_to_text(const struct scenario *s);

#endif
