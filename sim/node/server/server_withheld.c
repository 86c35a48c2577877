#include "server_withheld.h"

#include <stdio.h>
#include <string.h>

void server_withheld_note(struct server_withheld *w, const char *name, uint64_t now_us) {
    size_t i = 0;
    while (i < w->count && strncmp(w->names[i].text, name, WITHHELD_NAME_SIZE - 1) != 0) i++;
    w->has_more |= i == WITHHELD_MAX;
    w->count += i == w->count && i < WITHHELD_MAX;
    memmove(&w->names[1], &w->names[0], (i - (i == WITHHELD_MAX)) * sizeof w->names[0]);
    snprintf(w->names[0].text, sizeof w->names[0].text, "%s", name);
    w->names[0].time_us = now_us;
}

static size_t count_recent(const struct server_withheld *w, uint64_t from_us) {
    constexpr int RECENT_MAX = 4;
    size_t count = 0;
    while (count < w->count && count < RECENT_MAX && w->names[count].time_us >= from_us) count++;
    return count;
}

static void add_latest(const struct server_withheld *w, size_t count, const char *before,
                       struct text *t) {
    for (size_t i = 0; i < count; i++) {
        text_add(t, "%s%s", i == 0 ? before : ", ", i == 0 ? "raftsim has withheld " : "");
        text_add_printable(t, w->names[i].text);
    }
}

void server_withheld_add_all(const struct server_withheld *w, const char *before, struct text *t) {
    add_latest(w, w->count, before, t);
    if (w->has_more) text_add(t, " and more");
}

void server_withheld_add_recent(const struct server_withheld *w, uint64_t from_us,
                                const char *before, struct text *t) {
    add_latest(w, count_recent(w, from_us), before, t);
}

void server_withheld_add_earlier(const struct server_withheld *w, uint64_t from_us,
                                 const char *before, struct text *t) {
    constexpr int LIST_LENGTH = 120;
    const size_t first = count_recent(w, from_us);
    for (size_t i = first, list_at = 0; i < w->count; i++) {
        const bool begins = i == first || t->length - list_at > LIST_LENGTH;
        text_add(t, "%s%s", begins ? before : ", ", begins ? "earlier, raftsim has withheld " : "");
        if (begins) list_at = t->length;
        text_add_printable(t, w->names[i].text);
    }
    if (w->has_more) text_add(t, " and more");
}
