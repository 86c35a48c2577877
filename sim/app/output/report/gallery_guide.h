/* gallery_guide.h - the file gallery.txt in a directory of scenarios: their order in the gallery, and
 * a sentence about each group.
 *
 *     .         A cluster agrees on one log.    about the whole gallery
 *     election  A term has one leader.          a group: the directory `election`
 *     election/campaign.scn                     a scenario that precedes the others of its group
 *
 * Unlisted groups and scenarios follow in the order of their names. */
#ifndef GALLERY_GUIDE_H
#define GALLERY_GUIDE_H

#include <stddef.h>

struct gallery_guide {
    char *text; /* The lines, each with a 0 at its end; owned. */
    size_t size;
};

/* Without such a file the guide is empty. */
void gallery_guide_read(struct gallery_guide *g, const char *directory);
void gallery_guide_free(struct gallery_guide *g);

/* The place of the line that begins with that name; SIZE_MAX: there is none. */
size_t gallery_guide_place(const struct gallery_guide *g, const char *name, size_t length);
/* Returns the text after the name, or nullptr if the name is not listed. */
const char *gallery_guide_about(const struct gallery_guide *g, const char *name);

#endif
