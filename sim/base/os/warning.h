/* warning.h - the warnings that this process prints as they arise, such as those about its command line. They are
 * kept, so that --warnings-as-errors and the verdict of a campaign cover them too. */
#ifndef WARNING_H
#define WARNING_H

#include <stddef.h>

constexpr int WARNING_TEXT_SIZE = 8192; /* It has room for a path. */

struct warning {
    const char *kind; /* A literal from the kinds in json_fields.c. */
    char text[WARNING_TEXT_SIZE];
};

/* Prints one printable line on stderr, unless it has been printed before. */
__attribute__((format(printf, 2, 3))) void warning_print(const char *kind, const char *format, ...);
/* Returns nullptr after the last one. */
const struct warning *warning_at(size_t position);

#endif
