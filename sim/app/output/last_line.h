/* last_line.h - the last line of every command that tests something. It has one shape:
 *
 *     19990 passed, 1 failed, 9 known (21.8M steps, 4.2 s) */
#ifndef LAST_LINE_H
#define LAST_LINE_H
#include "base/common/text.h"

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

struct last_line {
    uint64_t passed, failed;
    uint64_t known, skipped;        /* These and the next three are omitted if they are 0. */
    uint64_t undecided, unexamined; /* With --base: runs whose findings may be new or old. */
    uint64_t errors; /* Other causes of a nonzero exit code, such as a missing shard. */
    uint64_t steps;  /* Omitted if they were not counted. */
    double seconds;
    bool is_interrupted;
};

void last_line_print(const struct last_line *line);
/* Prints the part before the parentheses, without colours. */
void last_line_print_counts(FILE *out, const struct last_line *line);
bool last_line_has_failed(const struct last_line *line);

/* Returns the ending of a regular noun after that number. */
#endif
