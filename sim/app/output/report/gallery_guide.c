/* gallery_guide.c - reads gallery.txt. */
#include "gallery_guide.h"

#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void gallery_guide_read(struct gallery_guide *g, const char *directory) {
    char path[PATH_MAX];
    size_t capacity = 0;
    *g = (struct gallery_guide){0};
    snprintf(path, sizeof path, "%s/gallery.txt", directory);
    FILE *in = fopen(path, "r");
    if (in == NULL) return;
    ssize_t length = getdelim(&g->text, &capacity, 0, in);
    fclose(in);
    if (length <= 0) return;
    g->size = (size_t)length;
    for (size_t i = 0; i < g->size; i++)
        if (g->text[i] == '\n') g->text[i] = 0;
}

void gallery_guide_free(struct gallery_guide *g) {
    free(g->text);
    *g = (struct gallery_guide){0};
}

size_t gallery_guide_place(const struct gallery_guide *g, const char *name, size_t length) {
    for (size_t at = 0; at < g->size; at += strlen(g->text + at) + 1) {
        const char *line = g->text + at;
        if (strcspn(line, " ") == length && memcmp(line, name, length) == 0) return at;
    }
    return SIZE_MAX;
}

const char *gallery_guide_about(const struct gallery_guide *g, const char *name) {
    size_t length = strlen(name), place = gallery_guide_place(g, name, length);
    if (place == SIZE_MAX) return NULL;
    const char *words = g->text + place + length;
    return words + strspn(words, " ");
}
