/* argument.h - the kinds of arguments that patterns name in capitals: how each is read and printed,
 * and which field of the statement holds it. */
#ifndef ARGUMENT_H
#define ARGUMENT_H

#include "argument_list.h"

struct argument {
    const char *name; /* As patterns have it. */
    size_t offset;    /* The offset of its field in struct statement. */
    const char *what; /* The expected value, in words. */
    const char *const
        *words; /* The words that are allowed, from 1 on; the list ends with nullptr. */
    bool (*read)(struct reader *r, const struct argument *a, struct statement *s);
    void (*print)(const struct scenario *scenario, const struct argument *a,
                  const struct statement *s, struct text *out);
    bool (*is_given)(const struct argument *a, const struct statement *s);
};

/* Ends with an element without a name. */
extern const struct argument argument_table[];

/* The argument whose name stands at `pattern`, `length` letters long. REQUIRES: there is one. */
const struct argument *argument_find(const char *pattern, size_t length);

/* Lists of words; the field `word` of a statement is a place in one of them. */
extern const char *const argument_types[]; /* Types of packets. */
extern const char *const argument_roles[]; /* In the order of enum node_role. */

/* Reads a time with its unit, such as 300us, 50ms or 1.5s. */
[[nodiscard]] bool argument_read_time(struct reader *r, uint64_t *out);

#endif
