/* spelling.h - settings and choices that were renamed after a release. Input accepts both names.
 * Text for users has the current name, while JSON and saved runs keep the released one. */
#ifndef SPELLING_H
#define SPELLING_H

#include <stddef.h>
#include <stdint.h>

/* Both return `name` itself if it is not the other spelling of a renamed word. */
const char *spelling_current(const char *name);
const char *spelling_released(const char *name);

/* Returns the number of letters that must be added, left out or replaced to turn one word into the
 * other, for a suggestion after a misspelling. Words of more than 64 letters are far from all others. */
uint32_t spelling_distance(const char *a, size_t length, const char *b, size_t other);

#endif
