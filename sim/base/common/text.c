/* text.c - bounded building of strings. */
#include "text.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

static const char file_letters[] =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.";
/* Characters without a meaning to a shell. */
static const char shell_letters[] =
    "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./:,+@%";

struct text text_begin(char *out, size_t size) {
    assert(size >= 1);
    out[0] = 0;
    return (struct text){.out = out, .size = size};
}

void text_add(struct text *t, const char *format, ...) {
    va_list args;
    va_start(args, format);
    text_add_list(t, format, args);
    va_end(args);
}

static bool is_continuation(char c) { return ((unsigned char)c & 0xc0) == 0x80; }

/* Returns the byte that would begin the UTF-8 sequence of which `at` is a part. */
static const char *sequence_start(const char *text, const char *at) {
    const char *first = at;
    while (first > text && at - first < 3 && is_continuation(*first)) first--;
    return first;
}

/* A text that is cut does not end with a part of a character. */
static void cut(struct text *t) {
    t->is_cut = true;
    t->length = t->size - 1;
    if (t->length == 0) return;
    const char *last = sequence_start(t->out, t->out + t->length - 1);
    if (text_utf8_length(last) == 0) t->length = (size_t)(last - t->out);
    t->out[t->length] = 0;
}

void text_mark_cut(struct text *t, const char *mark) {
    const size_t length = strlen(mark);
    if (!t->is_cut || t->length < length) return;
    const size_t kept = (size_t)(sequence_start(t->out, t->out + t->length - length) - t->out);
    memcpy(t->out + kept, mark, length + 1);
    t->length = kept + length;
}

void text_add_list(struct text *t, const char *format, va_list args) {
    if (t->is_cut) return;
    size_t room = t->size - t->length;
    int count = vsnprintf(t->out + t->length, room, format, args);
    assert(count >= 0);
    if ((size_t)count >= room) cut(t);
    else t->length += (size_t)count;
}

void text_add_bytes(struct text *t, const char *bytes, size_t count) {
    if (t->is_cut) return;
    size_t room = t->size - t->length, copied = count < room ? count : room - 1;
    memcpy(t->out + t->length, bytes, copied);
    t->length += copied;
    t->out[t->length] = 0;
    if (copied < count) cut(t);
}

void text_add_seconds(struct text *t, unsigned long long time_us) {
    constexpr int SECOND_US = 1000000;
    unsigned long long fraction = time_us % SECOND_US;
    int digits = 6;
    for (; digits > 0 && fraction % 10 == 0; digits--) fraction /= 10;
    text_add(t, "%llu%s%.*llu s", time_us / SECOND_US, digits > 0 ? "." : "", digits, fraction);
}

size_t text_byte_order_mark(const char *text, size_t size) {
    static const char mark[] = "\xef\xbb\xbf";
    return size >= 3 && memcmp(text, mark, 3) == 0 ? 3 : 0;
}

size_t text_utf8_length(const char *at) {
    const unsigned char *bytes = (const unsigned char *)at;
    unsigned char first = bytes[0], second_min = 0x80, second_max = 0xbf;
    if (first < 0x80) return 1;
    if (first < 0xc2 || first > 0xf4) return 0;
    if (first == 0xe0) second_min = 0xa0; /* Overlong forms are invalid, */
    if (first == 0xf0) second_min = 0x90;
    if (first == 0xed) second_max = 0x9f; /* and so are surrogates, */
    if (first == 0xf4) second_max = 0x8f; /* and code points above U+10FFFF. */
    size_t length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
    if (bytes[1] < second_min || bytes[1] > second_max) return 0;
    for (size_t i = 2; i < length; i++)
        if (!is_continuation(at[i])) return 0;
    return length;
}

unsigned text_code_point(const char *at) {
    const size_t length = text_utf8_length(at);
    if (length == 0) return 0xfffd;
    unsigned code = (unsigned char)at[0] & (length == 1 ? 0x7fu : 0x7fu >> length);
    for (size_t i = 1; i < length; i++) code = code << 6 | ((unsigned char)at[i] & 0x3fu);
    return code;
}

bool text_is_control(const char *at) {
    const unsigned code = text_code_point(at);
    if (code < ' ' || (code >= 0x7f && code <= 0x9f)) return true;
    return code == 0x61c || code == 0x200e || code == 0x200f ||
           (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
}

bool text_is_unsafe(const char *text, const char *at) {
    const char *first = sequence_start(text, at);
    if (first + text_utf8_length(first) <= at || text_is_control(first)) return true;
    if (*at == '[') return at - text >= 2 && at[-1] == '#' && at[-2] == '#';
    return at[0] == ':' && at[1] == ':' && at == text + strspn(text, " ");
}

void text_add_printable(struct text *t, const char *text) {
    for (const char *at = text; *at != 0; at++)
        if (text_is_unsafe(text, at)) text_add(t, "\\x%02x", (unsigned char)*at);
        else text_add_bytes(t, at, 1);
}

/* Quotes cannot hide an unsafe byte, and not every shell has $'...', so printf writes the word. A
 * command substitution drops trailing newlines, so those follow in quotes. */
static void add_substitution(struct text *t, const char *word) {
    const char *end = word + strlen(word);
    while (end > word && end[-1] == '\n') end--;
    text_add(t, "\"$(printf '");
    for (const char *at = word; at < end; at++)
        if (text_is_unsafe(word, at) || strchr("'\"\\%", *at) != nullptr ||
            (at == word && *at == '-'))
            text_add(t, "\\%03o", (unsigned char)*at);
        else text_add(t, "%c", *at);
    text_add(t, "')\"");
    if (*end != 0) text_add(t, "'%s'", end);
}

void text_add_quoted(struct text *t, const char *word) {
    for (const char *at = word; *at != 0; at++) {
        if (!text_is_unsafe(word, at)) continue;
        add_substitution(t, word);
        return;
    }
    if (*word != 0 && word[strspn(word, shell_letters)] == 0) {
        text_add(t, "%s", word);
        return;
    }
    text_add(t, "'");
    for (; *word != 0; word++)
        if (*word == '\'') text_add(t, "'\\''");
        else text_add(t, "%c", *word);
    text_add(t, "'");
}

void text_add_file_name(struct text *t, const char *word, size_t max) {
    for (size_t i = 0; word[i] != 0 && i < max; i++) {
        bool is_first = i == 0 && (*word == '-' || *word == '.');
        bool is_safe = strchr(file_letters, word[i]) != nullptr && !is_first;
        text_add(t, "%c", is_safe ? word[i] : '_');
    }
}
