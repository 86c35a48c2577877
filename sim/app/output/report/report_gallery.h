/* report_gallery.h - a directory of scenarios as a small site: one HTML report each, and an index. */
#ifndef REPORT_GALLERY_H
#define REPORT_GALLERY_H

#include "base/os/exit_code.h"
#include "report_run.h"

struct gallery_input {
    const char *directory; /* It is searched recursively. */
    const char *output;    /* The directory of the site, which is created if necessary. */
    const char *index;     /* The file name of its list of scenarios. */
    /* Sets up the run of a loaded scenario. Returns false after printing why it cannot be run. */
    bool (*prepare)(const void *context, const char *path, const struct scenario *scenario,
                    struct report_run *out);
    const void *context;
};

enum exit_code report_gallery(const struct gallery_input *input);

#endif
