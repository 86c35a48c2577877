/* json_reader.c - a recursive-descent scanner for JSON (RFC 8259). */
#include "json_reader.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "parse.h"

static const char *skip_blanks(const char *at) {
    while (*at == ' ' || *at == '\t' || *at == '\r' || *at == '\n') at++;
    return at;
}

static bool is_hex(const char *at, int digits) {
    for (int i = 0; i < digits; i++)
        if (!isxdigit((unsigned char)at[i])) return false;
    return true;
}

static const char *string_end(const char *at) {
    for (at++; *at != '"'; at++) {
        if ((unsigned char)*at < 0x20) return NULL; /* Also the end of the text. */
        if (*at != '\\') continue;
        at++;
        if (*at == 0 || strchr("\"\\/bfnrtu", *at) == NULL) return NULL;
        if (*at == 'u' && !is_hex(at + 1, 4)) return NULL;
    }
    return at + 1;
}

static const char *word_end(const char *at) {
    static const char *const words[] = {"true", "false", "null"};
    const char *end = at;
    while ((*end >= '0' && *end <= '9') || *end == '+' || *end == '-' || *end == '.' ||
           *end == 'e' || *end == 'E')
        end++;
    if (end > at) return end;
    for (int i = 0; i < 3; i++)
        if (strncmp(at, words[i], strlen(words[i])) == 0) return at + strlen(words[i]);
    return NULL;
}

enum { DEPTH_MAX = 64 };

/* `depth`: so many arrays and objects may be inside each other. */
static const char *value_end(const char *at, int depth, const char **malformed_member) {
    if (*at == '"') return string_end(at);
    if (*at != '{' && *at != '[') return word_end(at);
    bool is_object = *at == '{';
    char last = is_object ? '}' : ']';
    at = skip_blanks(at + 1);
    if (*at == last) return at + 1;
    while (depth > 0) {
        const char *name = is_object ? at : NULL;
        if (is_object) {
            const char *name_end = *at == '"' ? string_end(at) : NULL;
            at = name_end != NULL ? skip_blanks(name_end) : "";
            if (*at != ':') return NULL;
            at = skip_blanks(at + 1);
        }
        at = value_end(at, depth - 1, malformed_member);
        if (at == NULL && *malformed_member == NULL) *malformed_member = name;
        if (at == NULL) return NULL;
        at = skip_blanks(at);
        if (*at == last) return at + 1;
        if (*at != ',') return NULL;
        at = skip_blanks(at + 1);
    }
    return NULL;
}

const char *json_end(const char *value) {
    const char *name = NULL;
    return value_end(value, DEPTH_MAX, &name);
}

const char *json_malformed_member(const char *value) {
    const char *name = NULL;
    value_end(value, DEPTH_MAX, &name);
    return name;
}

const char *json_first_name(const char *object) {
    if (*object != '{') return NULL;
    const char *name = skip_blanks(object + 1);
    return *name == '"' ? name : NULL;
}

const char *json_next_name(const char *value) {
    const char *at = skip_blanks(json_end(value));
    return *at == ',' ? skip_blanks(at + 1) : NULL;
}

const char *json_first_element(const char *array) {
    if (array == NULL || *array != '[') return NULL;
    const char *element = skip_blanks(array + 1);
    return *element != ']' ? element : NULL;
}

const char *json_next_element(const char *element) { return json_next_name(element); }

const char *json_value(const char *name) {
    return skip_blanks(skip_blanks(string_end(name)) + 1); /* After the colon. */
}

const char *json_member(const char *object, const char *name) {
    size_t length = strlen(name);
    for (const char *at = json_first_name(object); at != NULL; at = json_next_name(json_value(at)))
        if (strncmp(at + 1, name, length) == 0 && at[length + 1] == '"') return json_value(at);
    return NULL;
}

bool json_number(const char *value, uint64_t *out) {
    const char *end = value != NULL ? parse_number(value, UINT64_MAX, out) : NULL;
    return end != NULL && end == json_end(value);
}

bool json_is_true(const char *value) { return value != NULL && *value == 't'; }

/* Adds a character as UTF-8. Half of a pair of surrogates, and 0, become U+FFFD. */
static char *add_character(char *out, unsigned long code) {
    if (code == 0 || (code >= 0xd800 && code < 0xe000)) code = 0xfffd;
    if (code < 0x80) {
        *out++ = (char)code;
        return out;
    }
    if (code < 0x800) *out++ = (char)(0xc0 | code >> 6);
    else {
        if (code >= 0x10000) *out++ = (char)(0xf0 | code >> 18);
        *out++ = (char)(code < 0x10000 ? 0xe0 | code >> 12 : 0x80 | (code >> 12 & 0x3f));
        *out++ = (char)(0x80 | (code >> 6 & 0x3f));
    }
    *out++ = (char)(0x80 | (code & 0x3f));
    return out;
}

/* Reads the four digits after "\u", and a second escape if the two are a pair of surrogates. `*at`
 * moves from the 'u' to the last digit. */
static unsigned long read_escape(const char **at) {
    char digits[5] = {0};
    unsigned long high = strtoul(memcpy(digits, *at + 1, 4), NULL, 16);
    *at += 4;
    if (high < 0xd800 || high >= 0xdc00 || strncmp(*at + 1, "\\u", 2) != 0) return high;
    unsigned long low = strtoul(memcpy(digits, *at + 3, 4), NULL, 16);
    if (low < 0xdc00 || low >= 0xe000) return high;
    *at += 6;
    return 0x10000 + ((high - 0xd800) << 10) + (low - 0xdc00);
}

size_t json_decode_string(const char *value, char *text) {
    char *out = text;
    for (const char *at = value + 1; *at != '"'; at++) {
        static const char letters[] = "bfnrt", meanings[] = "\b\f\n\r\t";
        if (*at != '\\') {
            *out++ = *at;
            continue;
        }
        const char *letter = strchr(letters, *++at);
        if (*at == 'u') out = add_character(out, read_escape(&at));
        else *out++ = *(letter != NULL ? &meanings[letter - letters] : at);
    }
    *out = 0;
    return (size_t)(out - text);
}

char *json_string(const char *value) {
    if (value == NULL || *value != '"') return NULL;
    char *text = malloc((size_t)(string_end(value) - value));
    if (text != NULL) json_decode_string(value, text);
    return text;
}

char *json_member_string(const char *object, const char *name) {
    return json_string(json_member(object, name));
}
