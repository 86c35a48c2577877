/* progress_line.c - draws and erases the progress line. */
#include "progress_line.h"

#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/os/clock.h"
#include "line_wrap.h"

static double pause_of(const struct progress_line *p) { return p->is_terminal ? 0.2 : 30; }

static bool can_clear_lines(void) {
    const char *terminal = getenv("TERM");
    return isatty(STDERR_FILENO) && (terminal == nullptr || strcmp(terminal, "dumb") != 0);
}

/* Only one line can be erased, so the text must not wrap. */
static int width_of(const struct progress_line *p) {
    const size_t width = line_wrap_width(stderr);
    return p->is_terminal && width < INT_MAX ? (int)width - 1 : INT_MAX;
}

void progress_line_begin(struct progress_line *p) {
    *p = (struct progress_line){.is_terminal = can_clear_lines()};
    p->due = clock_seconds() + pause_of(p);
}

bool progress_line_is_due(struct progress_line *p) {
    double now = clock_seconds();
    if (now < p->due) return false;
    p->due = now + pause_of(p);
    return true;
}

void progress_line_show(struct progress_line *p, const char *format, ...) {
    char text[200];
    va_list args;
    progress_line_clear(p);
    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    fprintf(stderr, "%.*s%s", width_of(p), text, p->is_terminal ? "" : "\n");
    p->has_line = p->is_terminal;
    fflush(stderr);
}

void progress_line_clear(struct progress_line *p) {
    if (p->has_line) fprintf(stderr, "\r\033[K");
    p->has_line = false;
}
