/* released_names.c - the table of renamed words. */
#include "released_names.h"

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
