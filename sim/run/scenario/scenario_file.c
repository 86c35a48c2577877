/* scenario_file.c - whole files, and errors with the line that they are about. */
#include "scenario_file.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/text_file.h"
#include "base/common/store_kind.h"
#include "base/os/warning.h"
#include "scenario_parse.h"
#include "setup.h"

/* A part of a long line is shown around the column. */
static void show_error(const char *path, const char *text, size_t size,
                       const struct scenario_error *e, FILE *out) {
    constexpr int WIDTH = 100;
    struct text_lines l = text_lines_begin(text, size);
    while (l.number < e->line && text_lines_next(&l)) continue;
    const char *line = l.line;
    size_t length = l.length;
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

/* Why the whole file is no text of a scenario; nullptr: its lines decide. */
static const char *problem_of(const char *text, size_t size) {
    if (size == 0) return "the file is empty; expected statements such as 'cluster 3'";
    static const char html[] = "<!doctype html>";
    if (size >= strlen(html) && memcmp(text, html, strlen(html)) == 0)
        return "this is an HTML report; expected the scenario (.scn) or the saved run (.run) "
               "beside it";
    return nullptr;
}

static void warn_of_masks(const char *path, const struct scenario *s) {
    struct cluster_config config = setup_read(s, 1).settings.config;
    const struct statement *cluster = scenario_find(s, FORM_CLUSTER);
    if (cluster != nullptr) config.nodes = (uint32_t)cluster->size_max;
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

/* A fuzz input, the scenario of a finding and a kept test may hold any bytes of a node's message, of a
 * user's title or of a fuzzer. So reproducers open whatever their texts contain. */
bool scenario_load_text(const char *path, struct scenario *out, char **text, size_t *size,
                        FILE *errors) {
    struct scenario_errors found;
    char cause[200];
    struct text t = text_begin(cause, sizeof cause);
    *text = text_file_read_bytes(path, SCENARIO_FILE_MAX, size, &t);
    const char *problem = *text == nullptr ? cause : problem_of(*text, *size);
    if (*text == nullptr && errno == EISDIR)
        problem = "this directory contains no scenario (*.scn)";
    const bool is_parsed = problem == nullptr && scenario_parse(*text, *size, out, &found);
    if (problem == nullptr && !(is_parsed && scenario_is_reproducer(out)) &&
        !text_file_is_utf8(*text, *size, &t))
        problem = cause;
    if (is_parsed && problem == nullptr) {
        warn_of_masks(path, out);
        return true;
    }
    if (is_parsed) scenario_free(out);
    if (problem != nullptr) fprintf(errors, "raftsim: %s: %s\n", path, problem);
    else show_errors(path, *text, *size, &found, errors);
    free(*text);
    return false;
}

/* A seal is about its file, and must not pass into a kept test, a report or a shrunk scenario. */
static void drop_seals(struct scenario *s) {
    size_t count = 0;
    for (size_t i = 0; i < s->statement_count; i++) {
        const struct statement *line = &s->statements[i];
        const bool is_comment =
            line->form == FORM_NONE && line->clause == CLAUSE_PLAIN && line->has_comment;
        if (!is_comment || !store_kind_is_seal(scenario_text(s, line->comment)))
            s->statements[count++] = *line;
    }
    s->statement_count = count;
}

bool scenario_load(const char *path, struct scenario *out, FILE *errors) {
    char *text;
    size_t size;
    if (!scenario_load_text(path, out, &text, &size, errors)) return false;
    free(text);
    drop_seals(out);
    return true;
}

bool scenario_file_is(const char *path, const char *text, size_t size) {
    size_t own_size;
    char cause[1];
    struct text unused = text_begin(cause, sizeof cause);
    char *own = text_file_read_bytes(path, size, &own_size, &unused);
    bool is_same = own != nullptr && own_size == size && memcmp(own, text, size) == 0;
    free(own);
    return is_same;
}
