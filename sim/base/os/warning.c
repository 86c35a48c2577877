/* warning.c - prints and keeps warnings. */
#include "warning.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "base/common/text.h"

constexpr int WARNINGS_MAX = 32; /* Further ones are only printed. */

static struct warning warnings[WARNINGS_MAX];
static size_t warning_count;

void warning_print(const char *kind, const char *format, ...) {
    char words[WARNING_TEXT_SIZE], line[WARNING_TEXT_SIZE];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(words, sizeof words, format, arguments);
    va_end(arguments);
    struct text t = text_begin(line, sizeof line);
    text_add_printable(&t, words);
    for (size_t i = 0; i < warning_count; i++)
        if (strcmp(warnings[i].text, line) == 0) return;
    fflush(stdout);
    fprintf(stderr, "raftsim: warning: %s\n", line);
    if (warning_count == WARNINGS_MAX) return;
    warnings[warning_count].kind = kind;
    memcpy(warnings[warning_count++].text, line, t.length + 1);
}

const struct warning *warning_at(size_t position) {
    return position < warning_count ? &warnings[position] : nullptr;
}
