/* gallery.h - the page that shows the way to the pages of many scenarios. */
#ifndef GALLERY_H
#define GALLERY_H

#include <stddef.h>
#include <stdio.h>

/* Texts are borrowed; nullptr or empty: there is none. */
struct gallery_entry {
    const char *group; /* Its directory: "election"; empty: it is in none. */
    const char *path;  /* Its page, from this one on: "election/campaign.html". */
    const char *title, *reference;
    const char *covers;  /* The rules that it shows; only the search looks at them. */
    const char *outcome; /* A check that fires in it. */
    const char *picture; /* SVG, from picture_write(). */
};

struct gallery {
    const char *title, *about;           /* The second one is a sentence or more. */
    const struct gallery_entry *entries; /* Those of one group are neighbours. */
    size_t count;
    /* A sentence about a group; nullptr: there is none. */
    const char *(*about_group)(const void *context, const char *group);
    const void *context;
};

void gallery_write(FILE *out, const struct gallery *g);

#endif
