#include "server_output.h"

#include <string.h>

bool printed_line_add(struct printed_line *line, char byte) {
    const bool is_text = byte != '\n' && byte != '\r' && byte != 0;
    if (is_text && line->length < sizeof line->text - 1) line->text[line->length++] = byte;
    line->text[line->length] = 0;
    if (byte == '\n') line->length = 0;
    return byte == '\n';
}

static enum line_severity severity_of(const char *line) {
    static const char *const fatal[] = {"panic", "fatal", "assertion", "exception in"};
    static const char *const routine[] = {"INFO",  "[INF]", "=info",  "\"info\"",
                                          "DEBUG", "[DBG]", "=debug", "\"debug\""};
    for (size_t i = 0; i < sizeof fatal / sizeof fatal[0]; i++)
        if (strcasestr(line, fatal[i]) != NULL) return LINE_FATAL;
    for (size_t i = 0; i < sizeof routine / sizeof routine[0]; i++)
        if (strstr(line, routine[i]) != NULL) return LINE_ROUTINE;
    return LINE_OTHER;
}

void server_output_keep(struct server_output *o, const char *line, uint64_t now_us) {
    enum { MOMENT_US = 100 * 1000 };
    if (line[0] == 0) return;
    stpcpy(o->lines[o->count++ % PRINTED_LINES_KEPT], line);
    const enum line_severity severity = severity_of(line);
    if ((o->severity == LINE_FATAL || o->severity > severity) && now_us < o->time_us + MOMENT_US)
        return;
    stpcpy(o->cause, line);
    o->severity = severity;
    o->time_us = now_us;
}

void server_output_add_lines(const struct server_output *o, const char *headline, struct text *t) {
    enum { UNCUT_MAX = 200 };
    const bool has_cause = strlen(headline) < UNCUT_MAX && strstr(headline, o->cause) != NULL;
    for (uint64_t i = o->count > PRINTED_LINES_KEPT ? o->count - PRINTED_LINES_KEPT : 0;
         i < o->count; i++) {
        const char *line = o->lines[i % PRINTED_LINES_KEPT];
        if (has_cause && strcmp(line, o->cause) == 0) continue;
        text_add(t, "\n");
        for (; *line == '\t'; line++) text_add(t, "  ");
        text_add_printable(t, line);
    }
}

/* Skip words with digits, because they differ between runs. */
void server_output_add_signature(const struct server_output *o, struct text *t) {
    enum { WORDS_MAX = 10 };
    static const char separators[] = " \t\"'|,:;=()[]{}";
    const char *at = o->cause;
    for (uint32_t count = 0; count < WORDS_MAX && *(at += strspn(at, separators)) != 0;) {
        const size_t length = strcspn(at, separators);
        if (length > 1 && strcspn(at, "0123456789") >= length)
            text_add(t, "%s %.*s", count++ == 0 ? ":" : "", (int)length, at);
        at += length;
    }
}
