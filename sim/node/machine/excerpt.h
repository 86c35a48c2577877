/* excerpt.h - shortens commands, replies and states for a message. Control characters and bytes that
 * are not UTF-8 become \xNN, and "..." marks an omission. */
#ifndef EXCERPT_H
#define EXCERPT_H

#include <stddef.h>

#include "base/common/text.h"

enum {
    EXCERPT_WIDTH = 40, /* Three excerpts fit into the text of a violation. */
    EXCERPT_SIZE =
        EXCERPT_WIDTH + 7 /* With the rest of a last escape or character, "..." and a 0. */
};

struct excerpt {
    char text[EXCERPT_SIZE];
};
struct excerpt_pair {
    struct excerpt actual, expected;
};

/* The beginning of the bytes. */
struct excerpt excerpt_of(const void *bytes, size_t size);
/* The same part of both, which includes their first difference. */
struct excerpt_pair excerpt_difference(const void *actual, size_t actual_size, const void *expected,
                                       size_t expected_size);
/* Adds all the bytes in the same notation, within quotes. */
void excerpt_add_whole(struct text *t, const void *bytes, size_t size);

#endif
