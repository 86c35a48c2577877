/* last_line.h - the last line of every command that tests something. It has one shape:
 *
 *     19990 passed, 1 failed, 9 known (21.8M steps, 4.2 s)
 *
 * It shows a failure, an error or an interruption if and only if the exit code is not 0. */
#ifndef LAST_LINE_H
#define LAST_LINE_H

#include "search/campaign/verdict.h"

void last_line_print(const struct verdict *v);
/* Prints the part before the parentheses, without colours. */
void last_line_print_counts(FILE *out, const struct verdict *v);

#endif
