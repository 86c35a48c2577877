/* line_wrap.h - breaks a line between words, so that it fits a terminal. */
#ifndef LINE_WRAP_H
#define LINE_WRAP_H

#include <stdio.h>

/* Returns the number of columns of the terminal. It is SIZE_MAX for a file or a pipe, whose lines
 * stay whole for grep. */
size_t line_wrap_width(FILE *out);

/* Prints the line and a newline. Each row after the first begins with `indent` spaces, and within the
 * comment of a scenario also with "#". A command of raftsim that follows a colon is not broken, so
 * that it can be copied. */
void line_wrap_print(FILE *out, const char *line, size_t indent, size_t width);

#endif
