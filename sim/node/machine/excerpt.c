/* excerpt.c - chooses the part to show. All widths count printed bytes. */
#include "excerpt.h"

#include <string.h>

enum {
    ESCAPE_WIDTH = 4,
    CONTEXT_WIDTH = EXCERPT_WIDTH / 2 /* What precedes the difference. */
};

/* The bytes have no terminator, so those that could share a character with this one are copied. */
static size_t width_of(const unsigned char *bytes, size_t size, size_t at) {
    constexpr int REACH = 3;
    if (bytes[at] < 0x80) return bytes[at] >= ' ' && bytes[at] != 0x7f ? 1 : ESCAPE_WIDTH;
    char around[2 * REACH + 2] = "";
    size_t first = at > REACH ? at - REACH : 0, end = size - at > REACH ? at + REACH + 1 : size;
    memcpy(around, bytes + first, end - first);
    return text_is_unsafe(around, around + (at - first)) ? ESCAPE_WIDTH : 1;
}

static bool continues_character(const unsigned char *bytes, size_t size, size_t at) {
    return (bytes[at] & 0xc0) == 0x80 && width_of(bytes, size, at) == 1;
}

static void add_byte(struct text *t, const unsigned char *bytes, size_t size, size_t at) {
    text_add(t, width_of(bytes, size, at) == 1 ? "%c" : "\\x%02x", bytes[at]);
}

static struct excerpt excerpt_from(const unsigned char *bytes, size_t size, size_t first) {
    struct excerpt out;
    struct text t = text_begin(out.text, sizeof out.text);
    size_t at = first;
    if (first > 0) text_add(&t, "...");
    while (at < size && (t.length < EXCERPT_WIDTH || continues_character(bytes, size, at)))
        add_byte(&t, bytes, size, at++);
    if (at < size) text_add(&t, "...");
    return out;
}

struct excerpt excerpt_of(const void *bytes, size_t size) { return excerpt_from(bytes, size, 0); }

static bool is_shown_whole(const unsigned char *bytes, size_t size) {
    size_t width = 0;
    for (size_t i = 0; i < size && width <= EXCERPT_WIDTH; i++) width += width_of(bytes, size, i);
    return width <= EXCERPT_WIDTH;
}

/* The context starts with a word if it can, and never within a UTF-8 sequence. */
static size_t context_start(const unsigned char *bytes, size_t size, size_t difference) {
    size_t first = difference, width = 0;
    while (first > 0 && width + width_of(bytes, size, first - 1) <= CONTEXT_WIDTH)
        width += width_of(bytes, size, --first);
    if (first == 0) return 0;
    for (size_t word = first; word < difference; word++)
        if (bytes[word - 1] == ' ') return word;
    while (first < difference && continues_character(bytes, size, first)) first++;
    return first;
}

struct excerpt_pair excerpt_difference(const void *actual, size_t actual_size, const void *expected,
                                       size_t expected_size) {
    const unsigned char *a = actual, *b = expected;
    size_t same = 0;
    while (same < actual_size && same < expected_size && a[same] == b[same]) same++;
    bool is_short = is_shown_whole(a, actual_size) && is_shown_whole(b, expected_size);
    size_t first = is_short ? 0 : context_start(a, actual_size, same);
    return (struct excerpt_pair){excerpt_from(a, actual_size, first),
                                 excerpt_from(b, expected_size, first)};
}

void excerpt_add_whole(struct text *t, const void *bytes, size_t size) {
    text_add(t, "\"");
    for (size_t i = 0; i < size; i++) add_byte(t, bytes, size, i);
    text_add(t, "\"");
}
