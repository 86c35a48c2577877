/* argument_kv.h - the arguments of the statements for key-value stores (argument.h). */
#ifndef ARGUMENT_KV_H
#define ARGUMENT_KV_H

#include "run/scenario/syntax/reader.h"

struct argument;

/* In `nth`: a key such as k1, or a watch such as w1. */
[[nodiscard]] bool argument_read_key(struct reader *r, const struct argument *a,
                                     struct statement *s);
[[nodiscard]] bool argument_read_watch(struct reader *r, const struct argument *a,
                                       struct statement *s);
void argument_print_key(const struct scenario *scenario, const struct argument *a,
                        const struct statement *s, struct text *out);
void argument_print_watch(const struct scenario *scenario, const struct argument *a,
                          const struct statement *s, struct text *out);
/* In `count`: a value such as v1. */
[[nodiscard]] bool argument_read_written(struct reader *r, const struct argument *a,
                                         struct statement *s);
void argument_print_written(const struct scenario *scenario, const struct argument *a,
                            const struct statement *s, struct text *out);
/* In `stored`: a value, or `absent`. */
[[nodiscard]] bool argument_read_stored(struct reader *r, const struct argument *a,
                                        struct statement *s);
void argument_print_stored(const struct scenario *scenario, const struct argument *a,
                           const struct statement *s, struct text *out);
/* A revision such as 7, newest or newest-2. `word` is an enum revision_base, and `count` the number. */
enum revision_base { REVISION_ABSOLUTE = 1, REVISION_BEFORE_NEWEST, REVISION_AFTER_NEWEST };
[[nodiscard]] bool argument_read_revision(struct reader *r, const struct argument *a,
                                          struct statement *s);
void argument_print_revision(const struct scenario *scenario, const struct argument *a,
                             const struct statement *s, struct text *out);

static inline int64_t argument_revision(const struct statement *s) {
    return s->word == REVISION_BEFORE_NEWEST ? -(int64_t)s->revision : (int64_t)s->revision;
}

#endif
