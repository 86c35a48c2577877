/* pipe_parse.h - parses a line of JSON (RFC 8259) into a flat list of values.
 *
 * A step of a node takes several lines, and building a tree of json-c for each would take a fifth of
 * a campaign. The list is kept between lines, and its strings point into the line.
 *
 *     {"to":2,"match":[0,7]}    -->    object of 2 | to: 2 | match: array of 2 | 0 | 7 */
#ifndef PIPE_PARSE_H
#define PIPE_PARSE_H

#include <stddef.h>
#include <stdint.h>

/* A growing buffer. It is kept between lines, so that ordinary events do not allocate it again. */
struct pipe_buffer {
    char *bytes;
    size_t size, capacity;
};

/* Returns room for `size` bytes after the content, without adding them. Aborts without memory. */
char *pipe_reserve(struct pipe_buffer *b, size_t size);

enum pipe_type { PIPE_NULL, PIPE_BOOL, PIPE_NUMBER, PIPE_STRING, PIPE_ARRAY, PIPE_OBJECT };

/* No zero byte ends a name or a text, but a quote or another delimiter follows each. */
struct pipe_value {
    enum pipe_type type;
    uint32_t span;    /* The number of values that it occupies in the list, with its children. */
    const char *name; /* Of a member of an object. */
    const char *text; /* The content of a string, or else the value as the line spells it. */
    uint32_t name_size, text_size;
    uint32_t count; /* The children of an array or an object. */
};

struct pipe_parser {
    struct pipe_buffer values;
    struct pipe_buffer unescaped; /* The strings that have escapes. */
};

/* Parses a line of `length` bytes, which a 0 follows. The object is valid until the line or the parser
 * changes. nullptr: the line is no JSON object, and `mistake` has the offset at which that shows. */
const struct pipe_value *pipe_parse(struct pipe_parser *p, const char *line, size_t length,
                                    size_t *mistake);

static inline const struct pipe_value *pipe_first_child(const struct pipe_value *v) {
    return v + 1;
}

static inline const struct pipe_value *pipe_next_sibling(const struct pipe_value *v) {
    return v + v->span;
}

#endif
