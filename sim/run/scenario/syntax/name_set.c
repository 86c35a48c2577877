/* name_set.c - linear probing in a table that is at most half full. */
#include "name_set.h"

#include <stdlib.h>
#include <string.h>

#include "base/common/hash.h"

static text_id *place_of(const struct name_set *set, const struct scenario *s, text_id name) {
    const char *text = scenario_text(s, name);
    size_t i = (size_t)(XXH3_64bits(text, strlen(text)) % set->capacity);
    while (set->names[i] != 0 && strcmp(scenario_text(s, set->names[i]), text) != 0)
        i = (i + 1) % set->capacity;
    return &set->names[i];
}

static bool grow(struct name_set *set, const struct scenario *s) {
    constexpr int CAPACITY_MIN = 16;
    struct name_set larger = {.count = set->count, .capacity = 2 * set->capacity + CAPACITY_MIN};
    larger.names = calloc(larger.capacity, sizeof larger.names[0]);
    if (larger.names == nullptr) return false;
    for (size_t i = 0; i < set->capacity; i++)
        if (set->names[i] != 0) *place_of(&larger, s, set->names[i]) = set->names[i];
    free(set->names);
    *set = larger;
    return true;
}

void name_set_add(struct name_set *set, struct scenario *s, text_id name) {
    if (name == 0 || name_set_has(set, s, name)) return;
    if (2 * set->count >= set->capacity && !grow(set, s)) {
        s->has_failed = true;
        return;
    }
    *place_of(set, s, name) = name;
    set->count++;
}

bool name_set_has(const struct name_set *set, const struct scenario *s, text_id name) {
    return set->count > 0 && *place_of(set, s, name) != 0;
}

void name_set_free(struct name_set *set) { free(set->names); }
