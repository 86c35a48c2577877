#include "server_output.h"

#include <assert.h>
#include <ctype.h>
#include <inttypes.h>
#include <string.h>

#include "base/common/panic_text.h"

constexpr int FIRST_LINES = 15;
constexpr int CAUSE_LINES = 20;
constexpr int LAST_LINES = 20;
static_assert(CAUSE_LINES + 1 + LAST_LINES < PRINTED_LINES_SHOWN, "a report has room for them");

bool server_output_is_complete;

/* ---- the program prints ---- */

bool printed_line_add(struct printed_line *line, char byte) {
    const bool is_text = byte != '\n' && byte != '\r' && byte != 0;
    if (is_text && line->length < sizeof line->text - 1) line->text[line->length++] = byte;
    line->text[line->length] = 0;
    if (byte == '\n') line->length = 0;
    return byte == '\n';
}

/* The C library, libuv, SQLite, RocksDB and the servers themselves all have other words. */
bool printed_line_names_disk_error(const char *line) {
    static const char *const words[] = {"input/output error", "i/o error",    "io error",
                                        "no space",           "disk space",   "disk full",
                                        "disk is full",       "out of space", "enospc"};
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++)
        if (strcasestr(line, words[i]) != nullptr) return true;
    return strstr(line, "EIO") != nullptr;
}

static bool is_routine(const char *line) {
    static const char *const marks[] = {"INFO",  "[INF]", "=info",  "\"info\"",
                                        "DEBUG", "[DBG]", "=debug", "\"debug\""};
    for (size_t i = 0; i < sizeof marks / sizeof marks[0]; i++)
        if (strstr(line, marks[i]) != nullptr) return true;
    return false;
}

static enum line_severity severity_of(const char *line) {
    static const char *const fatal[] = {"panic", "fatal", "assertion", "exception in"};
    for (size_t i = 0; i < sizeof fatal / sizeof fatal[0]; i++)
        if (strcasestr(line, fatal[i]) != nullptr) return LINE_FATAL;
    return is_routine(line) ? LINE_ROUTINE : LINE_OTHER;
}

/* The word must come first, after any time and the name of the program, because many other lines mention an error. */
static bool begins_with_error(const char *line) {
    for (bool may_be_name = true; *line != 0; line += strspn(line, " ")) {
        const size_t length = strcspn(line, " ");
        const char *error = strcasestr(line, "error");
        if (error != nullptr && error < line + length) return true;
        if (!isdigit((unsigned char)line[line[0] == '['])) {
            if (!may_be_name || length == 0 || line[length - 1] != ':') return false;
            may_be_name = false;
        }
        line += length;
    }
    return false;
}

static void update_cause(struct output_cause *c, const char *line, enum line_severity severity,
                         uint64_t number, uint64_t now_us) {
    if ((c->severity == LINE_FATAL || c->severity > severity) && now_us < c->time_us + MOMENT_US)
        return;
    stpcpy(c->text, line);
    c->severity = severity;
    c->time_us = now_us;
    c->number = number;
}

/* The last traceback counts. In Java, that is the one of the root cause. */
static bool begins_traceback(const char *line) {
    static const char *const starts[] = {
        "Traceback (most recent", "panic: ",     "fatal error: ",
        "Exception in thread",    "Caused by: ", "stack backtrace:"};
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++)
        if (strncmp(line, starts[i], strlen(starts[i])) == 0) return true;
    return false;
}

/* Node.js ends the report of an uncaught exception with its version. Some servers log SIGTERM itself as fatal. */
static bool reports_crash(const char *line) {
    if (begins_traceback(line) || strncmp(line, "Node.js v", strlen("Node.js v")) == 0) return true;
    return severity_of(line) == LINE_FATAL && !is_routine(line) &&
           strcasestr(line, "signal") == nullptr && strcasestr(line, "sigterm") == nullptr &&
           strcasestr(line, "terminat") == nullptr;
}

/* Only Python prints the innermost frame last. In Go, the frames before that of panic() have only passed it on. */
static void take_frame(struct traceback *t, const struct stack_frame *f, uint64_t now_us) {
    const bool is_first = t->innermost.function[0] == 0 || now_us >= t->time_us + MOMENT_US ||
                          (f->language == FRAME_GO && strcmp(f->function, "panic") == 0);
    const bool is_better = f->language == FRAME_PYTHON ? !f->is_generic || t->innermost.is_generic
                                                       : !f->is_generic && t->innermost.is_generic;
    if (is_first || is_better) t->innermost = *f;
    t->time_us = now_us;
}

static const char *next_line(const char *line) { return line + arena_aligned(strlen(line) + 1); }

/* Drops the older half of the lines that follow the first ones. */
static void drop_lines(struct server_output *o) {
    const char *first = (const char *)o->lines.bytes, *end = first + o->lines.size;
    for (int i = 0; i < FIRST_LINES; i++) first = next_line(first);
    const char *kept = first;
    for (; kept - first < end - kept; o->dropped++) kept = next_line(kept);
    memmove(o->lines.bytes + (first - (const char *)o->lines.bytes), kept, (size_t)(end - kept));
    o->lines.size -= (size_t)(kept - first);
}

static void store_line(struct server_output *o, const char *line) {
    constexpr int BYTES_MAX = 256 * PRINTED_LINE_SIZE;
    if (o->lines.size > (server_output_is_complete ? ARENA_BYTES_MAX / 2 : BYTES_MAX))
        drop_lines(o);
    o->last_at = o->lines.size;
    stpcpy(arena_add(&o->lines, strlen(line) + 1), line);
    o->count++;
}

void server_output_keep(struct server_output *o, const char *line, uint64_t now_us) {
    struct stack_frame frame;
    if (line[0] == 0) return;
    const char *previous = o->count > 0 ? (const char *)o->lines.bytes + o->last_at : "";
    const bool is_frame = stack_frame_read(previous, line, &frame);
    if (is_frame) take_frame(&o->traceback, &frame, now_us);
    else if (begins_traceback(line)) o->traceback.innermost.function[0] = 0;
    else if (stack_frame_read_panic(line, &frame)) o->traceback = (struct traceback){frame, now_us};
    if (reports_crash(line)) o->crash_until_us = now_us + MOMENT_US;
    const enum line_severity severity = severity_of(line);
    update_cause(&o->signature_line, line, severity, o->count, now_us);
    /* Only this line shows that the previous one was the first half of a frame. */
    if (is_frame && frame.language == FRAME_GO) o->headline = o->headline_before_frame;
    o->headline_before_frame = o->headline;
    const bool is_error = severity != LINE_FATAL && begins_with_error(line);
    if (!isblank((unsigned char)line[0]) || o->count == 0)
        update_cause(&o->headline, line, is_error ? LINE_ERROR : severity, o->count, now_us);
    store_line(o, line);
}

void server_output_free(struct server_output *o) { free(o->lines.bytes); }

/* ---- reports ---- */

static bool is_near_end(const struct server_output *o, uint64_t number) {
    return number + LAST_LINES >= o->count ||
           (number >= o->headline.number && number < o->headline.number + CAUSE_LINES);
}

static uint64_t next_number(const struct server_output *o, uint64_t number) {
    return number + 1 + (number + 1 == FIRST_LINES ? o->dropped : 0);
}

static void add_line(struct text *t, const char *line) {
    for (; *line == '\t'; line++) text_add(t, "  ");
    text_add_printable(t, line);
}

static void add_omission(struct text *t, uint64_t count) {
    text_add(t, "... %" PRIu64 " line%s omitted; --trace prints all output ...", count,
             count == 1 ? "" : "s");
}

void server_output_add_lines(const struct server_output *o, const char *headline, struct text *t) {
    constexpr int UNCUT_MAX = 200;
    const bool has_cause =
        strlen(headline) < UNCUT_MAX && strstr(headline, o->headline.text) != nullptr;
    const char *line = (const char *)o->lines.bytes;
    for (uint64_t i = 0, shown = 0; i < o->count; i = next_number(o, i), line = next_line(line)) {
        if (!is_near_end(o, i)) continue;
        if (shown != 0 && shown < i) {
            text_add(t, "\n");
            add_omission(t, i - shown);
        }
        shown = i + 1;
        if (has_cause && strcmp(line, o->headline.text) == 0) continue;
        text_add(t, "\n");
        add_line(t, line);
    }
}

void server_output_print_start(const struct server_output *o, FILE *out) {
    const char *line = (const char *)o->lines.bytes;
    for (uint64_t i = 0, shown = 0; i < o->count; i = next_number(o, i), line = next_line(line)) {
        char printable[5 * PRINTED_LINE_SIZE];
        struct text t = text_begin(printable, sizeof printable);
        if (i >= FIRST_LINES && !is_near_end(o, i) && !server_output_is_complete) continue;
        if (shown < i) {
            add_omission(&t, i - shown);
            text_add(&t, "\n| ");
        }
        shown = i + 1;
        add_line(&t, line);
        fprintf(out, "| %s\n", printable);
    }
}

/* Skip words with digits, because they differ between runs. */
static void add_steady_words(struct text *t, const char *before, const char *at) {
    constexpr int WORDS_MAX = 10;
    static const char separators[] = " \t\"'|,:;=()[]{}";
    for (uint32_t count = 0; count < WORDS_MAX && *(at += strspn(at, separators)) != 0;) {
        const size_t length = strcspn(at, separators);
        if (length > 1 && strcspn(at, "0123456789") >= length)
            text_add(t, "%s%.*s", count++ == 0 ? before : " ", (int)length, at);
        at += length;
    }
}

void server_output_add_signature(const struct server_output *o, struct text *t) {
    add_steady_words(t, ": ", o->signature_line.text);
}

void server_output_add_error(const struct server_output *o, struct text *t) {
    if (o->headline.severity == LINE_ERROR && o->headline.number != o->signature_line.number)
        add_steady_words(t, KIND_ERROR_MARK, o->headline.text);
}

/* An earlier traceback is that of an error which the program has survived. */
const char *server_output_function(const struct server_output *o) {
    const struct traceback *t = &o->traceback;
    const bool is_of_cause = t->time_us + MOMENT_US > o->signature_line.time_us;
    return t->innermost.function[0] != 0 && is_of_cause ? t->innermost.function : nullptr;
}
