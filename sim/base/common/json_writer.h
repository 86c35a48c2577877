/* json_writer.h - writes compact JSON (RFC 8259) to a stream or a text buffer, without allocating.
 *
 *     struct json_writer w = json_begin_line(stdout, "summary");   {"type":"summary"
 *     json_put_uint(&w, "runs", 2);                                ,"runs":2
 *     json_begin_array(&w, "seeds");                               ,"seeds":[
 *     json_put_uint(&w, nullptr, 7);                                  7
 *     json_end_line(&w);                                           ]}\n
 *
 * Each value has a key inside an object, and the key nullptr anywhere else. Keys and strings may hold
 * any bytes: invalid UTF-8 becomes U+FFFD, and bytes for which text_is_unsafe() holds are escaped.
 * Write errors are left in the stream (ferror) or the buffer (is_cut). */
#ifndef JSON_WRITER_H
#define JSON_WRITER_H

#include <stdint.h>
#include <stdio.h>

#include "text.h"

constexpr int JSON_DEPTH_MAX = 32;

/* Initialise with `file` or `text`. With neither, the output is discarded. */
struct json_writer {
    FILE *file;
    struct text *text;
    bool is_in_html;  /* Also escape <, > and &, so that no string can end a script element. */
    bool keeps_bytes; /* Escape only what JSON requires, so that any bytes can be read back. */
    bool needs_comma;
    uint32_t depth;
    char closers[JSON_DEPTH_MAX]; /* The closing bracket of each open container. */
};

void json_begin_object(struct json_writer *w, const char *key);
void json_begin_array(struct json_writer *w, const char *key);
/* Closes the innermost open object or array. */
void json_close(struct json_writer *w);

/* Starts one record of JSON Lines: an object whose first member is "type", unless that is nullptr. */
struct json_writer json_begin_line(FILE *file, const char *type);
/* Closes every open container and ends the line. */
void json_end_line(struct json_writer *w);

/* Writes null if the string is nullptr. */
void json_put_string(struct json_writer *w, const char *key, const char *string);
/* Writes an array with one string for each line of the text. */
void json_put_lines(struct json_writer *w, const char *key, const char *text);
/* Writes a string in base64. REQUIRES: the writer has no `text`. */
void json_put_base64(struct json_writer *w, const char *key, const void *bytes, size_t size);
/* Writes a string of 16 hex digits, because JavaScript's numbers keep only 53 bits. */
void json_put_digest(struct json_writer *w, const char *key, uint64_t digest);
void json_put_uint(struct json_writer *w, const char *key, uint64_t number);
/* Writes the number with that many decimals, or null if it is not finite. */
void json_put_double(struct json_writer *w, const char *key, double number, int decimals);
void json_put_bool(struct json_writer *w, const char *key, bool value);
/* Writes a value that is JSON already: a number in a special format, or another writer's output. */
__attribute__((format(printf, 3, 4))) void json_put_raw(struct json_writer *w, const char *key,
                                                        const char *format, ...);

#endif
