/* columns.c - columns that grow by blocks, and texts as phrases with numbers. */
#include "columns.h"

#include <assert.h>
#include <string.h>

#include "base/common/hash.h"

/* ---- bytes and numbers ---- */

/* A block at the end of the column; false: there is none left. */
static bool extend(struct columns *c, struct column *column) {
    if (c->block_count == COLUMNS_BLOCKS_MAX) {
        c->is_full = true;
        return false;
    }
    uint32_t block = ++c->block_count;
    if (column->last == 0) column->first = block;
    else c->blocks[column->last].next = block;
    column->last = block;
    return true;
}

static void add_byte(struct columns *c, struct column *column, unsigned char byte) {
    size_t at = column->size % COLUMNS_BLOCK_SIZE;
    if (at == 0 && !extend(c, column)) return;
    c->blocks[column->last].bytes[at] = byte;
    column->size++;
}

void column_add(struct columns *c, unsigned column, uint64_t value) {
    assert(column < COLUMNS_MAX);
    struct column *target = &c->columns[column];
    for (; value >= 0x80; value >>= 7) add_byte(c, target, (unsigned char)(value | 0x80));
    add_byte(c, target, (unsigned char)value);
    target->count++;
}

/* Small differences become small numbers: 0, -1, 1, -2 ... are 0, 1, 2, 3 ... */
static void add_difference(struct columns *c, unsigned column, int64_t value, int64_t previous) {
    int64_t difference = (int64_t)((uint64_t)value - (uint64_t)previous);
    column_add(c, column, (uint64_t)difference << 1 ^ (uint64_t)(difference >> 63));
}

void column_add_change(struct columns *c, unsigned column, int64_t value) {
    add_difference(c, column, value, c->columns[column].previous);
    c->columns[column].previous = value;
}

void column_add_bytes(struct columns *c, unsigned column, const void *bytes, size_t size) {
    const unsigned char *at = bytes;
    for (size_t i = 0; i < size; i++) add_byte(c, &c->columns[column], at[i]);
}

/* ---- texts ---- */

/* A browser keeps 15 digits exactly. */
constexpr int PHRASE_SIZE = 2048;
constexpr int DIGITS_MAX = 15;

struct phrase {
    char text[PHRASE_SIZE];
    size_t length;
    uint32_t count;
    int64_t numbers[PHRASE_NUMBERS_MAX];
};

/* The number at the front, and its length; 0: the digits stay part of the phrase, because a number
 * would not give them back. */
static size_t number_length(const char *text, int64_t *value) {
    size_t length = 0;
    for (*value = 0; text[length] >= '0' && text[length] <= '9'; length++) {
        if (length == DIGITS_MAX) return 0;
        *value = *value * 10 + (text[length] - '0');
    }
    return length > 1 && text[0] == '0' ? 0 : length;
}

static void split_text(const char *text, struct phrase *out) {
    out->length = out->count = 0;
    while (*text != 0 && out->length + DIGITS_MAX + 2 < PHRASE_SIZE) {
        int64_t value;
        size_t digits = number_length(text, &value);
        if (digits > 0 && out->count < PHRASE_NUMBERS_MAX) {
            out->numbers[out->count++] = value;
            out->text[out->length++] = PHRASE_MARK;
            text += digits;
            continue;
        }
        /* All digits of a number stay together. */
        do {
            char byte = *text++;
            out->text[out->length++] = (char)(byte == '\n' || byte == PHRASE_MARK ? ' ' : byte);
        } while (*text >= '0' && *text <= '9' && text[-1] >= '0' && text[-1] <= '9' &&
                 out->length + 2 < PHRASE_SIZE);
    }
    out->text[out->length++] = '\n';
}

/* The number of the phrase, from 1; 0: there are too many. */
static uint32_t phrase_id(struct columns *c, unsigned phrases, const struct phrase *phrase) {
    uint64_t hash = XXH3_64bits(phrase->text, phrase->length) | 1;
    uint32_t at = (uint32_t)(hash >> 20) % (2 * PHRASES_MAX);
    while (c->phrase_hashes[at] != 0 && c->phrase_hashes[at] != hash)
        at = (at + 1) % (2 * PHRASES_MAX);
    if (c->phrase_hashes[at] == hash) return c->phrase_ids[at];
    if (c->phrase_count == PHRASES_MAX) {
        c->is_full = true;
        return 0;
    }
    c->phrase_hashes[at] = hash;
    c->phrase_ids[at] = ++c->phrase_count;
    column_add_bytes(c, phrases, phrase->text, phrase->length);
    return c->phrase_count;
}

void column_add_text(struct columns *c, unsigned column, unsigned phrases, const char *text) {
    struct phrase phrase;
    split_text(text, &phrase);
    uint32_t id = *text == 0 ? 0 : phrase_id(c, phrases, &phrase);
    column_add(c, column, id);
    if (id == 0) return;
    for (uint32_t i = 0; i < phrase.count; i++) {
        add_difference(c, column + 1, phrase.numbers[i], c->numbers[id][i]);
        c->numbers[id][i] = phrase.numbers[i];
    }
}

/* ---- reading ---- */

void column_read(const struct columns *c, unsigned column,
                 void (*take)(void *context, const void *bytes, size_t size), void *context) {
    uint64_t rest = c->columns[column].size;
    for (uint32_t block = c->columns[column].first; rest > 0; block = c->blocks[block].next) {
        size_t size = rest < COLUMNS_BLOCK_SIZE ? (size_t)rest : COLUMNS_BLOCK_SIZE;
        take(context, c->blocks[block].bytes, size);
        rest -= size;
    }
}
