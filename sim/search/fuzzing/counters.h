/* counters.h - finds the coverage counters that a compiler has added to a library. */
#ifndef COUNTERS_H
#define COUNTERS_H

#include <stddef.h>
#include <stdint.h>

/* Bytes that are 0 at the start of a run, and count how often it has reached something. */
struct counters {
    const uint8_t *bytes;
    size_t count;
};

bool counters_are_in(const char *path);
/* Lists those of the loaded libraries, or of the program if no library has any. Returns how many of
 * the `count_max` places it has filled. */
size_t counters_list(struct counters *out, size_t count_max);

#endif
