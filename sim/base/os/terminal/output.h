/* output.h - the basics of terminal output: escaping of users' text, diagnostics and colours. */
#ifndef OUTPUT_H
#define OUTPUT_H

#include <stdio.h>

enum output_format { OUTPUT_TEXT, OUTPUT_JSON };
enum {
    OUTPUT_TEXT_MAX = 512,     /* A sentence. */
    OUTPUT_COMMAND_MAX = 16384 /* A command line, or any other line that contains paths. */
};

/* Prints a user's text, escaped as by text_add_printable(). */
void output_printable(FILE *out, const char *text);
/* Prints the label and a user's text as one line, or nothing if the text is nullptr. On a terminal,
 * the line is wrapped (line_wrap.h). */
void output_line(FILE *out, const char *label, const char *text);
/* The same without wrapping, for a text that the user will copy. */
void output_unbroken(FILE *out, const char *label, const char *text);
/* Prints a heading and the indented lines of a user's text, or nothing if that is nullptr or empty. */
void output_lines(FILE *out, const char *heading, const char *lines);
/* Prints the label and a text of raftsim in lines of at most 100 columns, which begin below each other. */
void output_wrapped(FILE *out, const char *label, const char *text);

/* Collects text that is printed piece by piece. */
struct output_buffer {
    FILE *stream;
    char *text;
    size_t size;
};
FILE *output_buffer_begin(struct output_buffer *b);
/* Closes the stream, and returns its text, which the caller frees. */
char *output_buffer_end(struct output_buffer *b);
/* Closes the stream, and prints its lines, which are wrapped on a terminal. */
void output_buffer_print(struct output_buffer *b, FILE *out);

/* Prints "raftsim: " and the message on stderr, as one escaped line. */
__attribute__((format(printf, 1, 2))) void output_remark(const char *format, ...);
/* Prints the message in the same way, and evaluates to false. */
#define output_fail(...) (output_remark(__VA_ARGS__), false)

/* Returns true for a terminal, unless NO_COLOR is set and not empty (https://no-color.org). */
bool output_has_color(FILE *out);
enum output_style { STYLE_PLAIN, STYLE_GOOD, STYLE_BAD };
/* Returns the escape sequence that starts the style, or "" if the stream has no colours. */
const char *output_style(FILE *out, enum output_style style);

#endif
