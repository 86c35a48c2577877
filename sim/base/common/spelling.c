/* spelling.c - the table of renamed words, and the distance between two words. */
#include "spelling.h"

#include <string.h>

enum { RELEASED, CURRENT };
static const char *const renamed[][2] = {
    {"damage", "corrupt"},
    {"dice", "node-seed"},
    {"beyond-promise", "excess-corruption"},
};

static const char *translate(const char *name, int from, int to) {
    for (size_t i = 0; i < sizeof renamed / sizeof renamed[0]; i++)
        if (strcmp(renamed[i][from], name) == 0) return renamed[i][to];
    return name;
}

const char *spelling_current(const char *name) { return translate(name, RELEASED, CURRENT); }

const char *spelling_released(const char *name) { return translate(name, CURRENT, RELEASED); }

uint32_t spelling_distance(const char *a, size_t length, const char *b, size_t other) {
    enum { LENGTH_MAX = 64 };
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
