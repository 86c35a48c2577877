/* spelling.c - the distance between two words. */
#include "spelling.h"

uint32_t spelling_distance(const char *a, size_t length, const char *b, size_t other) {
    constexpr int LENGTH_MAX = 64;
    uint32_t row[LENGTH_MAX + 1];
    if (length > LENGTH_MAX || other > LENGTH_MAX) return LENGTH_MAX;
    for (uint32_t j = 0; j <= other; j++) row[j] = j;
    for (uint32_t i = 1; i <= length; i++) {
        uint32_t diagonal = row[0];
        row[0] = i;
        for (uint32_t j = 1; j <= other; j++) {
            uint32_t replaced = diagonal + (a[i - 1] != b[j - 1]);
            diagonal = row[j];
            uint32_t added = 1 + (row[j] < row[j - 1] ? row[j] : row[j - 1]);
            row[j] = replaced < added ? replaced : added;
        }
    }
    return row[other];
}
