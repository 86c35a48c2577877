/* spelling.h - suggestions for misspelt words. */
#ifndef SPELLING_H
#define SPELLING_H

#include <stddef.h>
#include <stdint.h>

/* Returns the number of letters that must be added, left out or replaced to turn one word into the
 * other, for a suggestion after a misspelling. Words of more than 64 letters are far from all others. */
uint32_t spelling_distance(const char *a, size_t length, const char *b, size_t other);

#endif
