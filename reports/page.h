/* page.h - the report of a run as one HTML file, which needs neither network nor server.
 *
 *     template (reports/viewer) + verdict and last events as HTML + timelines as data
 *
 * Without scripts the page still shows what broke, the last events, and the shrunk scenario. */
#ifndef PAGE_H
#define PAGE_H

#include <stdio.h>

#include "about.h"
#include "timeline.h"

enum page_role {
    PAGE_ORIGINAL,  /* The run that the report is about. */
    PAGE_SHRUNK,    /* The shortest scenario that fails in the same way. */
    PAGE_REFERENCE, /* The same scenario, played by a correct implementation. */
    PAGE_RULE       /* Another scenario, which shows the rule that was broken. */
};

struct page_run {
    enum page_role role;
    const struct report_about *about;
    const struct timeline *timeline;
};

/* A page of a gallery leads to others. Paths begin at the directory of the gallery. */
struct page_link {
    const char *path, *title; /* nullptr: there is none. */
};
struct page_place {
    const char *path; /* That of the page itself. */
    struct page_link gallery, previous, next;
};

/* Writes the page of one run or more; the first one is shown first. `place` is nullptr if the page
 * stands alone. False: there is no memory; errors of the file are left to the caller. */
[[nodiscard]] bool page_write(FILE *out, const struct page_run *runs, size_t count,
                              const struct page_place *place);

/* Writes the template up to the mark, and returns what follows it. */
const char *page_write_until(FILE *out, const char *template, const char *mark);

/* Writes the text so that it cannot end the element that it is in. */
void page_add_html(FILE *out, const char *text);
/* A path, within an attribute that holds a link. */
void page_add_link(FILE *out, const char *path);

#endif
