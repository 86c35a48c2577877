/* text.h - a string that is built piece by piece in memory of a fixed size. A piece that does
 * not fit is cut off, and `is_cut` says so. */
#ifndef TEXT_H
#define TEXT_H

#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

struct text {
    char *out; /* Borrowed; always ends with a 0. */
    size_t size, length;
    bool is_cut; /* A piece did not fit; later pieces are ignored. */
};

/* REQUIRES: size >= 1. */
struct text text_begin(char *out, size_t size);

__attribute__((format(printf, 2, 3))) void text_add(struct text *t, const char *format, ...);
__attribute__((format(printf, 2, 0))) void text_add_list(struct text *t, const char *format,
                                                         va_list args);
/* REQUIRES: none of the bytes is 0. */
void text_add_bytes(struct text *t, const char *bytes, size_t count);

/* If the text is cut, this replaces its end with `mark`, so that nobody takes half a name or number for a
 * whole one. */
void text_mark_cut(struct text *t, const char *mark);

/* Adds a virtual time in seconds without trailing zeros, such as "109.95 s". */
void text_add_seconds(struct text *t, unsigned long long time_us);

/* The length of the UTF-8 sequence that starts at `at`, or 0 if it is invalid. */
size_t text_utf8_length(const char *at);

/* The length of the byte order mark of UTF-8 at the start of the text, or 0 if it has none. */
size_t text_byte_order_mark(const char *text, size_t size);

/* Returns the character that begins there, or U+FFFD if the sequence is invalid. */
unsigned text_code_point(const char *at);
/* True for a control character, a separator of lines or paragraphs, or a character that changes the direction of text. */
bool text_is_control(const char *at);

/* True if the byte `at` of a user's text must be escaped wherever the text is printed. A control
 * character could start a new line or drive a terminal. A byte that is no part of a valid UTF-8
 * sequence makes programs reject the whole output. GitHub Actions runs a command at "##[" anywhere in
 * a line, and at "::" at the start of one. */
bool text_is_unsafe(const char *text, const char *at);

/* Adds a user's text as one line, with \xNN for each unsafe byte. */
void text_add_printable(struct text *t, const char *text);

/* Adds the word as one word for a POSIX shell, quoted if needed. */
void text_add_quoted(struct text *t, const char *word);

/* Adds the word as a part of a file name, at most `max` bytes: letters, digits, '_', '-' and '.'
 * stay; any other byte becomes '_', and so does a first '-' or '.'. */
void text_add_file_name(struct text *t, const char *word, size_t max);

static inline const char *plural(uint64_t count) { return count == 1 ? "" : "s"; }

#endif
