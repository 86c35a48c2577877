#include "server_withheld.h"

#include <stdio.h>
#include <string.h>

void server_withheld_note(struct server_withheld *w, const char *name) {
    size_t i = 0;
    while (i < WITHHELD_MAX && w->names[i][0] != 0 &&
           strncmp(w->names[i], name, WITHHELD_NAME_SIZE - 1) != 0)
        i++;
    w->has_more |= i == WITHHELD_MAX;
    memmove(w->names[1], w->names[0], (i - (i == WITHHELD_MAX)) * sizeof w->names[0]);
    snprintf(w->names[0], sizeof w->names[0], "%s", name);
}

void server_withheld_add(const struct server_withheld *w, const char *before, struct text *t) {
    for (size_t i = 0; i < WITHHELD_MAX && w->names[i][0] != 0; i++) {
        text_add(t, "%s%s", i == 0 ? before : ", ", i == 0 ? "raftsim has withheld " : "");
        text_add_printable(t, w->names[i]);
    }
    if (w->has_more) text_add(t, " and more");
}
