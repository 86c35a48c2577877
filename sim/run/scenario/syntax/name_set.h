/* name_set.h - the names that the lines of a scenario have given so far, as a hash set. */
#ifndef NAME_SET_H
#define NAME_SET_H

#include "run/scenario/scenario.h"

/* It begins as all zeros. */
struct name_set {
    text_id *names; /* 0: the place is free. */
    size_t count, capacity;
};

/* Sets `has_failed` of the scenario if memory runs out. */
void name_set_add(struct name_set *set, struct scenario *s, text_id name);
/* Names are compared by their texts. */
bool name_set_has(const struct name_set *set, const struct scenario *s, text_id name);
void name_set_free(struct name_set *set);

#endif
