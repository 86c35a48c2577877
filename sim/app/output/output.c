/* output.c - prints users' text safely, and decides on colours. */
#include "output.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/text.h"

void output_printable(FILE *out, const char *text) {
    for (const char *at = text; *at != 0; at++)
        if (text_is_unsafe(text, at)) fprintf(out, "\\x%02x", (unsigned char)*at);
        else fputc(*at, out);
}

void output_line(FILE *out, const char *label, const char *text) {
    if (text == NULL) return;
    fputs(label, out);
    output_printable(out, text);
    fputc('\n', out);
}

void output_lines(FILE *out, const char *heading, const char *lines) {
    char line[1024];
    if (lines == NULL || *lines == 0) return;
    fprintf(out, "  %s:\n", heading);
    while (*lines != 0) {
        size_t length = strcspn(lines, "\n");
        snprintf(line, sizeof line, "%.*s", (int)length, lines);
        output_line(out, "    ", line);
        lines += length + (lines[length] != 0);
    }
}

void output_wrapped(FILE *out, const char *label, const char *text) {
    enum { WIDTH = 100 };
    size_t indent = strlen(label), column = indent;
    fputs(label, out);
    for (const char *word = text; *word != 0; word += strspn(word, " ")) {
        size_t length = strcspn(word, " ");
        if (word != text && column + 1 + length > WIDTH) {
            fprintf(out, "\n%*s", (int)indent, "");
            column = indent;
        } else if (word != text) {
            fputc(' ', out);
            column++;
        }
        column += fwrite(word, 1, length, out);
        word += length;
    }
    fputc('\n', out);
}

void output_remark(const char *format, ...) {
    char message[OUTPUT_COMMAND_MAX];
    va_list args;
    va_start(args, format);
    vsnprintf(message, sizeof message, format, args);
    va_end(args);
    output_line(stderr, "raftsim: ", message);
}

bool output_has_color(FILE *out) {
    const char *no_color = getenv("NO_COLOR"), *terminal = getenv("TERM");
    bool is_dumb = terminal != NULL && strcmp(terminal, "dumb") == 0;
    return isatty(fileno(out)) && !is_dumb && (no_color == NULL || no_color[0] == 0);
}

const char *output_style(FILE *out, enum output_style style) {
    static const char *const codes[] = {
        [STYLE_PLAIN] = "\033[0m", [STYLE_GOOD] = "\033[32m", [STYLE_BAD] = "\033[1;31m"};
    return output_has_color(out) ? codes[style] : "";
}
