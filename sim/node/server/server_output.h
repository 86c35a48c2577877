/* server_output.h - splits what a program prints into lines, and keeps those that explain its end. */
#ifndef SERVER_OUTPUT_H
#define SERVER_OUTPUT_H

#include <stdint.h>

#include "base/common/text.h"

enum {
    PRINTED_LINE_SIZE = 1000 /* The rest of a longer line is dropped. */,
    PRINTED_LINES_KEPT = 20
};

struct printed_line {
    char text[PRINTED_LINE_SIZE];
    size_t length;
};

struct server_output {
    char lines[PRINTED_LINES_KEPT][PRINTED_LINE_SIZE];
    uint64_t count;
    /* The last line, unless a fatal or more severe one came a moment before it. */
    char cause[PRINTED_LINE_SIZE];
    enum line_severity { LINE_ROUTINE, LINE_OTHER, LINE_FATAL } severity;
    uint64_t time_us;
};

/* Returns true if the byte completes the line, which is then valid until the next call. */
bool printed_line_add(struct printed_line *, char byte);
void server_output_keep(struct server_output *, const char *line, uint64_t now_us);
/* Adds the last lines, each after a line break. It leaves out the cause if the headline shows all of that. */
void server_output_add_lines(const struct server_output *, const char *headline, struct text *);
/* Adds the words of the cause that do not vary between runs. */
void server_output_add_signature(const struct server_output *, struct text *);

#endif
