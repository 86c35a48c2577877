/* scenario_file.c - whole files, and errors with the line that they are about. */
#include "scenario_file.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/os/warning.h"
#include "scenario_parse.h"
#include "setup.h"

/* The content of the file, to be freed; NULL: errno says why. */
static char *read_file(const char *path, size_t *size) {
    FILE *file = fopen(path, "rb");
    char *content = NULL;
    size_t capacity = 0;
    *size = 0;
    if (file == NULL) return NULL;
    do {
        if (*size == capacity) {
            capacity = capacity == 0 ? 65536 : capacity * 2;
            char *grown = capacity <= SCENARIO_FILE_MAX ? realloc(content, capacity) : NULL;
            if (grown == NULL) {
                errno = EFBIG;
                break;
            }
            content = grown;
        }
        errno = 0;
        *size += fread(content + *size, 1, capacity - *size, file);
    } while (!feof(file) && !ferror(file));
    int why = errno;
    fclose(file);
    errno = why;
    if (why == 0) return content;
    free(content);
    return NULL;
}

/* The line of that number, without its end. */
static const char *find_line(const char *text, size_t size, uint32_t line, size_t *length) {
    const char *end = text + size, *next = text + text_byte_order_mark(text, size);
    do {
        text = next;
        *length = scenario_line_length(text, end, &next);
    } while (--line > 0 && next < end);
    return text;
}

/* A part of a long line is shown around the column. */
static void show_error(const char *path, const char *text, size_t size,
                       const struct scenario_error *e, FILE *out) {
    enum { WIDTH = 100 };
    size_t length;
    const char *line = find_line(text, size, e->line, &length);
    size_t column = e->column - 1, from = column > WIDTH ? column - WIDTH / 2 : 0;
    fprintf(out, "%s:%u:%u: %s\n", path, e->line, e->column, e->text);
    if (from > length) from = length;
    if (length - from > WIDTH) length = from + WIDTH;
    fprintf(out, "    %.*s\n    ", (int)(length - from), line + from);
    for (size_t i = from; i < column; i++) {
        bool is_continued = i < length && ((unsigned char)line[i] & 0xc0) == 0x80; /* In UTF-8. */
        if (!is_continued) fputc(i < length && line[i] == '\t' ? '\t' : ' ', out);
    }
    fprintf(out, "^\n");
}

static void show_suggestions(const char *lines, FILE *out) {
    for (const char *label = "try:"; *lines != 0;) {
        const int length = (int)strcspn(lines, "\n");
        if (length > 0) fprintf(out, "  %4s %.*s\n", label, length, lines);
        label = length > 0 ? "" : "or:";
        lines += length + 1;
    }
}

static void show_errors(const char *path, const char *text, size_t size,
                        const struct scenario_errors *errors, FILE *out) {
    struct scenario_suggestions suggestions;
    scenario_suggest(text, size, &suggestions);
    for (uint32_t i = 0; i < errors->count; i++) {
        show_error(path, text, size, &errors->items[i], out);
        show_suggestions(suggestions.items[i], out);
    }
}

/* Why the whole file is no text of a scenario; NULL: its lines decide. */
static const char *problem_of(const char *text, size_t size) {
    if (size == 0) return "the file is empty; expected statements such as 'cluster 3'";
    static const char html[] = "<!doctype html>";
    if (size >= strlen(html) && memcmp(text, html, strlen(html)) == 0)
        return "this is an HTML report; expected the scenario (.scn) or the saved run (.run) "
               "beside it";
    bool is_marked =
        size > 1 && (memcmp(text, "\xff\xfe", 2) == 0 || memcmp(text, "\xfe\xff", 2) == 0);
    bool is_wide = size > 1 && (text[0] == 0) != (text[1] == 0);
    return is_marked || is_wide ? "the file is text in UTF-16; save it as UTF-8" : NULL;
}

static void warn_of_masks(const char *path, const struct scenario *s) {
    struct cluster_config config = setup_read(s, 1).settings.config;
    const struct statement *cluster = scenario_find(s, FORM_CLUSTER);
    if (cluster != NULL) config.nodes = (uint32_t)cluster->size_max;
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *line = &s->statements[i];
        if (line->form != FORM_SET) continue;
        const struct config_field *field = config_find(scenario_text(s, line->name));
        struct settings given = {0};
        char warning[160];
        struct text t = text_begin(warning, sizeof warning);
        if (setting_apply(field, 0, scenario_text(s, line->value), &given, &t) &&
            setting_misses_nodes(field, config_get(&given.config, field),
                                 config.nodes + config.spares, &t))
            warning_print("options", "%s:%u: %s", path, line->line, warning);
    }
}

bool scenario_load_text(const char *path, struct scenario *out, char **text, size_t *size,
                        FILE *errors) {
    struct scenario_errors found;
    *text = read_file(path, size);
    const char *problem = *text == NULL ? strerror(errno) : problem_of(*text, *size);
    if (*text == NULL && errno == EISDIR) problem = "this directory contains no scenario (*.scn)";
    if (*text == NULL && errno == EFBIG) problem = "the file is larger than 64 MiB";
    if (problem != NULL) fprintf(errors, "raftsim: %s: %s\n", path, problem);
    if (problem == NULL && scenario_parse(*text, *size, out, &found)) {
        warn_of_masks(path, out);
        return true;
    }
    if (problem == NULL) show_errors(path, *text, *size, &found, errors);
    free(*text);
    return false;
}

bool scenario_load(const char *path, struct scenario *out, FILE *errors) {
    char *text;
    size_t size;
    if (!scenario_load_text(path, out, &text, &size, errors)) return false;
    free(text);
    return true;
}

bool scenario_file_is(const char *path, const char *text, size_t size) {
    size_t own_size;
    char *own = read_file(path, &own_size);
    bool is_same = own != NULL && own_size == size && memcmp(own, text, size) == 0;
    free(own);
    return is_same;
}
