/* json_writer.c - separators, nesting and string escapes of JSON. */
#include "json_writer.h"

#include <assert.h>
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "base/common/encoding/base64.h"

__attribute__((format(printf, 2, 0))) static void emit_list(struct json_writer *w,
                                                            const char *format, va_list args) {
    if (w->file != nullptr) vfprintf(w->file, format, args);
    else if (w->text != nullptr) text_add_list(w->text, format, args);
}

/* Most pieces need no format, and copying them is much faster than printf. */
static void emit_bytes(struct json_writer *w, const char *bytes, size_t size) {
    if (w->file != nullptr) fwrite_unlocked(bytes, 1, size, w->file);
    else if (w->text != nullptr) text_add_bytes(w->text, bytes, size);
}

static inline void emit(struct json_writer *w, char c) {
    if (w->file != nullptr) putc_unlocked(c, w->file);
    else emit_bytes(w, &c, 1);
}

static void emit_escaped(struct json_writer *w, unsigned code) {
    char escape[sizeof "\\uffff"];
    bool is_quoted = code == '"' || code == '\\';
    int size = snprintf(escape, sizeof escape, is_quoted ? "\\%c" : "\\u%04x", code);
    emit_bytes(w, escape, (size_t)size);
}

/* REQUIRES: the byte after the string is ASCII, so that no UTF-8 sequence crosses its end. */
static void emit_string(struct json_writer *w, const char *string, size_t size) {
    const char *end = string + size, *plain = string; /* The bytes from `plain` are unwritten. */
    emit(w, '"');
    for (const char *at = string; at < end;) {
        const size_t length = w->keeps_bytes ? 1 : text_utf8_length(at);
        const bool is_quoted = *at == '"' || *at == '\\';
        const bool is_coded = w->keeps_bytes ? (unsigned char)*at < ' '
                                             : text_is_unsafe(string, at) ||
                                                   (w->is_in_html && strchr("<>&", *at) != nullptr);
        if (length > 0 && !is_quoted && !is_coded) {
            at += length;
            continue;
        }
        emit_bytes(w, plain, (size_t)(at - plain));
        emit_escaped(w, text_code_point(at));
        plain = at += length > 0 ? length : 1;
    }
    emit_bytes(w, plain, (size_t)(end - plain));
    emit(w, '"');
}

static void begin_value(struct json_writer *w, const char *key) {
    assert((key != nullptr) == (w->depth > 0 && w->closers[w->depth - 1] == '}'));
    if (w->needs_comma) emit(w, ',');
    w->needs_comma = w->depth > 0;
    if (key == nullptr) return;
    emit_string(w, key, strlen(key));
    emit(w, ':');
}

static void begin_container(struct json_writer *w, const char *key, const char brackets[2]) {
    assert(w->depth < JSON_DEPTH_MAX);
    begin_value(w, key);
    emit(w, brackets[0]);
    w->closers[w->depth++] = brackets[1];
    w->needs_comma = false;
}

void json_begin_object(struct json_writer *w, const char *key) { begin_container(w, key, "{}"); }

void json_begin_array(struct json_writer *w, const char *key) { begin_container(w, key, "[]"); }

void json_close(struct json_writer *w) {
    assert(w->depth > 0);
    emit(w, w->closers[--w->depth]);
    w->needs_comma = w->depth > 0;
}

struct json_writer json_begin_line(FILE *file, const char *type) {
    struct json_writer w = {.file = file};
    json_begin_object(&w, nullptr);
    if (type != nullptr) json_put_string(&w, "type", type);
    return w;
}

void json_end_line(struct json_writer *w) {
    while (w->depth > 0) json_close(w);
    emit(w, '\n');
}

void json_put_raw(struct json_writer *w, const char *key, const char *format, ...) {
    begin_value(w, key);
    va_list args;
    va_start(args, format);
    emit_list(w, format, args);
    va_end(args);
}

void json_put_string(struct json_writer *w, const char *key, const char *string) {
    begin_value(w, key);
    if (string == nullptr) emit_bytes(w, "null", strlen("null"));
    else emit_string(w, string, strlen(string));
}

void json_put_lines(struct json_writer *w, const char *key, const char *text) {
    json_begin_array(w, key);
    while (*text != 0) {
        size_t length = strcspn(text, "\n");
        begin_value(w, nullptr);
        emit_string(w, text, length);
        text += length + (text[length] != 0);
    }
    json_close(w);
}

void json_put_base64(struct json_writer *w, const char *key, const void *bytes, size_t size) {
    assert(w->text == nullptr);
    begin_value(w, key);
    emit(w, '"');
    if (w->file != nullptr) base64_write(w->file, bytes, size);
    emit(w, '"');
}

void json_put_digest(struct json_writer *w, const char *key, uint64_t digest) {
    json_put_raw(w, key, "\"%016" PRIx64 "\"", digest);
}

/* Each event of a program has several numbers, and printf would take most of the time of its line. */
void json_put_uint(struct json_writer *w, const char *key, uint64_t number) {
    char digits[sizeof "18446744073709551615"], *const end = digits + sizeof digits, *at = end;
    do {
        *--at = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    begin_value(w, key);
    emit_bytes(w, at, (size_t)(end - at));
}

void json_put_double(struct json_writer *w, const char *key, double number, int decimals) {
    if (isfinite(number)) json_put_raw(w, key, "%.*f", decimals, number);
    else json_put_string(w, key, nullptr);
}

void json_put_bool(struct json_writer *w, const char *key, bool value) {
    const char *word = value ? "true" : "false";
    begin_value(w, key);
    emit_bytes(w, word, strlen(word));
}
