/* gallery_guide.c - reads gallery.txt. */
#include "gallery_guide.h"

#include <errno.h>
#include <limits.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/common/encoding/text_file.h"
#include "base/os/warning.h"

void gallery_guide_read(struct gallery_guide *g, const char *directory) {
    constexpr int GUIDE_MAX = 1 << 20;
    char path[PATH_MAX], cause[200];
    struct text problem = text_begin(cause, sizeof cause);
    size_t size;
    *g = (struct gallery_guide){0};
    snprintf(path, sizeof path, "%s/gallery.txt", directory);
    g->text = text_file_read(path, GUIDE_MAX, &size, &problem);
    if (g->text == nullptr) {
        if (errno != ENOENT && errno != ENOTDIR) warning_print("input", "%s: %s", path, cause);
        return;
    }
    for (struct text_lines l = text_lines_begin(g->text, size); text_lines_next(&l);) {
        memmove(g->text + g->size, l.line, l.length);
        g->size += l.length;
        g->text[g->size++] = 0;
    }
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
    if (place == SIZE_MAX) return nullptr;
    const char *words = g->text + place + length;
    return words + strspn(words, " ");
}
