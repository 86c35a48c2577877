/* prefix.h - the test for the start of a text, which the C library lacks. */
#ifndef PREFIX_H
#define PREFIX_H

#include <string.h>

static inline bool starts_with(const char *text, const char *prefix) {
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

#endif
