/* request.c - draws, prints and parses commands and queries. */
#include "request.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/hash.h"
#include "base/common/text.h"

/* ---- drawing ---- */

static uint32_t roll(struct machine_dice *random_source, uint32_t bound) {
    struct request_random *d = (struct request_random *)random_source;
    if (d->state == 0) return 0;
    uint64_t words[] = {1};
    d->state = hash_words(d->state, words, 1);
    return (uint32_t)((d->state >> 32) * bound >> 32);
}

static bool earlier(struct machine_dice *random_source, uint32_t age,
                    struct machine_exchange *out) {
    struct request_random *d = (struct request_random *)random_source;
    d->has_recalled = true;
    return d->recall != nullptr && d->recall(d->context, age, out);
}

struct request_random request_random(uint32_t seed, uint64_t operation, bool is_query) {
    uint64_t words[] = {operation, is_query};
    return (struct request_random){.random_source = {roll, earlier},
                                   .state = seed != 0 ? hash_words(seed, words, 2) | 1 : 0};
}

size_t request_draw(const struct machine_impl *impl, struct machine_dice *random_source,
                    bool is_query, struct request *out) {
    size_t size;
    if (impl->draw_bytes != nullptr) {
        size = impl->draw_bytes(random_source, is_query, out->bytes, REQUEST_SIZE_MAX);
    } else {
        out->bytes[0] = 0;
        impl->draw(random_source, is_query, out->bytes, REQUEST_SIZE_MAX);
        size = strnlen(out->bytes, REQUEST_SIZE_MAX);
    }
    out->size = size <= REQUEST_SIZE_MAX ? size : 0;
    out->bytes[out->size] = 0;
    return size;
}

/* ---- the notation ---- */

constexpr int ESCAPE_SIZE = 4;

static bool is_plain(char c) { return (unsigned char)c >= ' ' && c != 0x7f && c != '"'; }

static bool is_escape(const char *at, const char *end) {
    return end - at >= ESCAPE_SIZE && at[0] == '\\' && at[1] == 'x' &&
           isxdigit((unsigned char)at[2]) && isxdigit((unsigned char)at[3]);
}

/* Returns the number of bytes from `at` on that stand for themselves: one character, or none. */
static size_t literal_size(const struct request *request, const char *at) {
    if (!is_plain(*at) || is_escape(at, request->bytes + request->size)) return 0;
    return text_is_unsafe(request->bytes, at) ? 0 : text_utf8_length(at);
}

void request_print(const struct request *request, char text[REQUEST_NOTATION_SIZE]) {
    for (const char *at = request->bytes; at < request->bytes + request->size;) {
        size_t size = literal_size(request, at);
        memcpy(text, at, size);
        at += size;
        text += size;
        if (size == 0) text += snprintf(text, ESCAPE_SIZE + 1, "\\x%02x", (unsigned char)*at++);
    }
    *text = 0;
}

static char take_byte(const char **at, const char *end) {
    const char *first = *at;
    if (!is_escape(first, end)) return *(*at)++;
    *at += ESCAPE_SIZE;
    return (char)strtol((char[]){first[2], first[3], 0}, nullptr, 16);
}

bool request_parse(const char *text, struct request *out) {
    const char *end = text + strlen(text);
    for (out->size = 0; text < end && out->size < REQUEST_SIZE_MAX; out->size++)
        out->bytes[out->size] = take_byte(&text, end);
    out->bytes[out->size] = 0;
    return text == end;
}

bool request_notations_agree(const char *a, size_t a_size, const char *b, size_t b_size) {
    const char *a_end = a + a_size, *b_end = b + b_size;
    while (a < a_end && b < b_end)
        if (take_byte(&a, a_end) != take_byte(&b, b_end)) return false;
    return a == a_end && b == b_end;
}
