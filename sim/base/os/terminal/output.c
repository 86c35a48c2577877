/* output.c - prints users' text safely, and decides on colours. */
#include "output.h"

#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/common/text.h"
#include "base/os/exit_code.h"
#include "line_wrap.h"

void output_printable(FILE *out, const char *text) {
    for (const char *at = text; *at != 0; at++)
        if (text_is_unsafe(text, at)) fprintf(out, "\\x%02x", (unsigned char)*at);
        else fputc(*at, out);
}

FILE *output_buffer_begin(struct output_buffer *b) {
    b->stream = exit_if_null(open_memstream(&b->text, &b->size));
    return b->stream;
}

char *output_buffer_end(struct output_buffer *b) {
    return exit_if_null(fclose(b->stream) == 0 ? b->text : nullptr);
}

/* A nested item is indented by two columns, so a continuation needs more. */
void output_buffer_print(struct output_buffer *b, FILE *out) {
    constexpr int CONTINUATION = 4;
    char *text = output_buffer_end(b);
    for (char *rest = text; rest != nullptr && *rest != 0;) {
        const char *line = strsep(&rest, "\n");
        line_wrap_print(out, line, strspn(line, " ") + CONTINUATION, line_wrap_width(out));
    }
    free(text);
}

void output_unbroken(FILE *out, const char *label, const char *text) {
    if (text == nullptr) return;
    fputs(label, out);
    output_printable(out, text);
    fputc('\n', out);
}

void output_line(FILE *out, const char *label, const char *text) {
    struct output_buffer line;
    const bool wraps = line_wrap_width(out) != SIZE_MAX;
    output_unbroken(wraps ? output_buffer_begin(&line) : out, label, text);
    if (wraps) output_buffer_print(&line, out);
}

void output_lines(FILE *out, const char *heading, const char *lines) {
    char line[1024];
    if (lines == nullptr || *lines == 0) return;
    fprintf(out, "  %s:\n", heading);
    while (*lines != 0) {
        size_t length = strcspn(lines, "\n");
        snprintf(line, sizeof line, "%.*s", (int)length, lines);
        output_line(out, "    ", line);
        lines += length + (lines[length] != 0);
    }
}

void output_wrapped(FILE *out, const char *label, const char *text) {
    constexpr int WIDTH_MAX = 100;
    const size_t width = line_wrap_width(out);
    char line[OUTPUT_COMMAND_MAX];
    snprintf(line, sizeof line, "%s%s", label, text);
    line_wrap_print(out, line, strlen(label), width < WIDTH_MAX ? width : WIDTH_MAX);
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
    bool is_dumb = terminal != nullptr && strcmp(terminal, "dumb") == 0;
    return isatty(fileno(out)) && !is_dumb && (no_color == nullptr || no_color[0] == 0);
}

const char *output_style(FILE *out, enum output_style style) {
    static const char *const codes[] = {
        [STYLE_PLAIN] = "\033[0m", [STYLE_GOOD] = "\033[32m", [STYLE_BAD] = "\033[1;31m"};
    return output_has_color(out) ? codes[style] : "";
}
