/* server_output.h - splits what a program prints into lines, and keeps those that explain its end. */
#ifndef SERVER_OUTPUT_H
#define SERVER_OUTPUT_H

#include <stdint.h>
#include <stdio.h>

#include "base/common/text.h"
#include "node/host/arena.h"
#include "stack_frame.h"

enum {
    PRINTED_LINE_SIZE = 1000, /* The rest of a longer line is dropped. */
    /* server_output_add_lines() adds at most so many, including the marks of omissions. */
    PRINTED_LINES_SHOWN = 42,
    MOMENT_US = 100 * 1000 /* What a program does within this time may belong to one failure. */
};

struct printed_line {
    char text[PRINTED_LINE_SIZE];
    size_t length;
};

/* The last line, unless a fatal or more severe one came a moment before it. */
struct output_cause {
    char text[PRINTED_LINE_SIZE];
    enum line_severity { LINE_ROUTINE, LINE_OTHER, LINE_ERROR, LINE_FATAL } severity;
    uint64_t time_us, number;
};

/* All zeros is an empty output. */
struct server_output {
    /* Each line ends with a 0. The `dropped` ones would follow the first few. */
    struct arena lines;
    size_t last_at;
    uint64_t count, dropped;
    /* A signature has the words of a cause that may be any line. Readers get one that is no frame. */
    struct output_cause signature_line, headline, headline_before_frame;
    struct traceback {
        struct stack_frame innermost; /* This frame is generic only if all frames are. */
        uint64_t time_us;             /* The time at which the last frame was printed. */
    } traceback;
    uint64_t crash_until_us; /* An exit before this time directly follows the report of a crash. */
};

/* With -v or --trace, a death at the start shows everything. Set before any program starts. */
extern bool server_output_is_complete;

/* Returns true if the byte completes the line, which is then valid until the next call. */
[[nodiscard]] bool printed_line_add(struct printed_line *, char byte);
/* True if the line has the usual words for EIO or ENOSPC. */
bool printed_line_names_disk_error(const char *line);
void server_output_keep(struct server_output *, const char *line, uint64_t now_us);
void server_output_free(struct server_output *);
/* Adds the last lines and those from the cause on, each after a line break. It leaves out the cause if the headline shows
 * all of that. */
void server_output_add_lines(const struct server_output *, const char *headline, struct text *);
/* Prints the first lines and those others, each after a bar. */
void server_output_print_start(const struct server_output *, FILE *);
/* Adds the words of the cause that do not vary between runs. */
void server_output_add_signature(const struct server_output *, struct text *);
/* Adds those of a line with an error, as a further part of a kind, if other lines have followed it. */
void server_output_add_error(const struct server_output *, struct text *);
/* Returns the function in which the traceback of the cause ends, or nullptr. */
const char *server_output_function(const struct server_output *);

#endif
