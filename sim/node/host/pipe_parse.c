/* pipe_parse.c - a recursive descent. Each function leaves the cursor after its value, or at the
 * mistake. The zero byte after the line is a mistake everywhere, so none of them checks a length. */
#include "pipe_parse.h"

#include <assert.h>
#include <ctype.h>
#include <string.h>

#include "base/common/shortage.h"

constexpr int DEPTH_MAX = 32; /* The protocol needs 5 levels. */

struct cursor {
    struct pipe_parser *parser;
    const char *at;
};

char *pipe_reserve(struct pipe_buffer *b, size_t size) {
    if (b->bytes != nullptr && b->capacity - b->size >= size) return b->bytes + b->size;
    b->capacity = 2 * (b->size + size) + 1;
    b->bytes = shortage_realloc(b->bytes, b->capacity, "allocate a buffer for the program");
    return b->bytes + b->size;
}

static inline char skip_blanks(struct cursor *c) {
    while (*c->at == ' ' || *c->at == '\t' || *c->at == '\r') c->at++;
    return *c->at;
}

static inline bool take(struct cursor *c, char expected) {
    if (*c->at != expected && skip_blanks(c) != expected) return false;
    c->at++;
    return true;
}

/* ---- strings ---- */

/* Reads \uXXXX. Returns the address after it, or nullptr. */
static const char *read_code_unit(const char *at, uint32_t *out) {
    if (at[0] != '\\' || at[1] != 'u') return nullptr;
    *out = 0;
    for (const char *digit = at + 2; digit < at + 6; digit++) {
        if (!isxdigit((unsigned char)*digit)) return nullptr;
        *out = *out << 4 | (uint32_t)(*digit <= '9' ? *digit - '0' : (*digit | ' ') - 'a' + 10);
    }
    return at + 6;
}

static char *put_utf8(char *out, uint32_t code) {
    static const uint8_t marks[] = {0, 0xc0, 0xe0, 0xf0};
    const int rest = (code >= 0x80) + (code >= 0x800) + (code >= 0x10000);
    *out++ = (char)(marks[rest] | code >> 6 * rest);
    for (int i = rest - 1; i >= 0; i--) *out++ = (char)(0x80 | (code >> 6 * i & 63));
    return out;
}

/* Returns the end of the decoded bytes, or nullptr. A lone surrogate becomes U+FFFD. So does U+0000,
 * because it would cut off the rest of a message or a file name. */
static char *decode_escape(struct cursor *c, char *out) {
    static const char letters[] = "\"\\/bfnrt", meanings[] = "\"\\/\b\f\n\r\t";
    const char *letter = c->at[1] != 0 ? strchr(letters, c->at[1]) : nullptr;
    if (letter != nullptr) {
        c->at += 2;
        *out = meanings[letter - letters];
        return out + 1;
    }
    uint32_t code, low;
    const char *end = read_code_unit(c->at, &code);
    if (end == nullptr) return nullptr;
    const char *pair_end = (code & 0xfc00) == 0xd800 ? read_code_unit(end, &low) : nullptr;
    const bool is_pair = pair_end != nullptr && (low & 0xfc00) == 0xdc00;
    c->at = is_pair ? pair_end : end;
    if (is_pair) return put_utf8(out, 0x10000 + ((code & 0x3ff) << 10 | (low & 0x3ff)));
    return put_utf8(out, code == 0 || (code & 0xf800) == 0xd800 ? 0xfffd : code);
}

static bool decode_string(struct cursor *c, const char **text, uint32_t *size) {
    struct pipe_buffer *b = &c->parser->unescaped;
    char *out = b->bytes + b->size;
    *text = out;
    while (*c->at != '"') {
        if (*c->at == 0) return false;
        if (*c->at == '\\') out = decode_escape(c, out);
        else *out++ = *c->at++;
        if (out == nullptr) return false;
    }
    *size = (uint32_t)(out - *text);
    *out = *c->at++;
    b->size += *size + 1;
    return true;
}

/* The cursor is after the opening quote. A loop is faster for a name, and the C library for base64. */
static inline bool parse_string(struct cursor *c, const char **text, uint32_t *size) {
    constexpr int SHORT_SIZE = 16;
    const char *at = c->at;
    uint32_t length = 0;
    while (length < SHORT_SIZE && at[length] != '"' && at[length] != '\\' && at[length] != 0)
        length++;
    if (length == SHORT_SIZE) length += (uint32_t)strcspn(at + length, "\"\\");
    if (at[length] != '"') return decode_string(c, text, size);
    *text = at;
    *size = length;
    c->at += length + 1;
    return true;
}

/* ---- other values ---- */

static bool skip_word(struct cursor *c, const char *word) {
    if (strncmp(c->at, word, strlen(word)) != 0) return false;
    c->at += strlen(word);
    return true;
}

static inline bool skip_digits(struct cursor *c) {
    const char *at = c->at, *start = at;
    while (*at >= '0' && *at <= '9') at++;
    c->at = at;
    return at > start;
}

static bool skip_number(struct cursor *c) {
    c->at += *c->at == '-';
    if (!skip_digits(c)) return false;
    if (*c->at == '.') {
        c->at++;
        if (!skip_digits(c)) return false;
    }
    if (*c->at != 'e' && *c->at != 'E') return true;
    c->at += c->at[1] == '+' || c->at[1] == '-' ? 2 : 1;
    return skip_digits(c);
}

static bool parse_value(struct cursor *c, const char *name, uint32_t name_size, uint32_t depth);

/* NOLINTNEXTLINE(misc-no-recursion): DEPTH_MAX limits it. */
static bool parse_children(struct cursor *c, char closer, uint32_t depth, uint32_t *count) {
    if (depth == DEPTH_MAX) return false;
    c->at++;
    if (take(c, closer)) return true;
    do {
        const char *name = nullptr;
        uint32_t size = 0;
        if (closer == '}' && !(take(c, '"') && parse_string(c, &name, &size) && take(c, ':')))
            return false;
        if (!parse_value(c, name, size, depth + 1)) return false;
        ++*count;
    } while (take(c, ','));
    return take(c, closer);
}

/* The list may move while the children are parsed, so the value is stored last. */
/* NOLINTNEXTLINE(misc-no-recursion): DEPTH_MAX limits it. */
static bool parse_value(struct cursor *c, const char *name, uint32_t name_size, uint32_t depth) {
    struct pipe_buffer *values = &c->parser->values;
    const size_t offset = values->size;
    const char first = skip_blanks(c);
    struct pipe_value v = {.name = name, .name_size = name_size, .text = c->at};
    bool is_valid;
    pipe_reserve(values, sizeof v);
    values->size += sizeof v;
    if (first == '"') {
        v.type = PIPE_STRING;
        c->at++;
        is_valid = parse_string(c, &v.text, &v.text_size);
    } else if (first == '{' || first == '[') {
        v.type = first == '{' ? PIPE_OBJECT : PIPE_ARRAY;
        is_valid = parse_children(c, first == '{' ? '}' : ']', depth, &v.count);
    } else if (first == 't' || first == 'f') {
        v.type = PIPE_BOOL;
        is_valid = first == 't' ? skip_word(c, "true") : skip_word(c, "false");
    } else {
        v.type = first == 'n' ? PIPE_NULL : PIPE_NUMBER;
        is_valid = first == 'n' ? skip_word(c, "null") : skip_number(c);
    }
    if (v.type != PIPE_STRING) v.text_size = (uint32_t)(c->at - v.text);
    v.span = (uint32_t)((values->size - offset) / sizeof v);
    *(struct pipe_value *)(values->bytes + offset) = v;
    return is_valid;
}

const struct pipe_value *pipe_parse(struct pipe_parser *p, const char *line, size_t length,
                                    size_t *mistake) {
    assert(length < UINT32_MAX);
    assert(line[length] == 0);
    struct cursor c = {p, line};
    p->values.size = p->unescaped.size = 0;
    /* Decoding only shortens, so this buffer does not move while the line is read. */
    pipe_reserve(&p->unescaped, length);
    const bool is_object = skip_blanks(&c) == '{' && parse_value(&c, nullptr, 0, 0);
    if (is_object) skip_blanks(&c);
    *mistake = (size_t)(c.at - line);
    return is_object && *mistake == length ? (const struct pipe_value *)p->values.bytes : nullptr;
}
