/* report_html.h - the HTML report of a run, as one self-contained file. */
#ifndef REPORT_HTML_H
#define REPORT_HTML_H

#include "report_run.h"
#include "reports/page.h"
#include "reports/picture.h"

/* The content of a report: the run, and the shortest scenario that fails in the same way. */
struct html_report {
    struct report_run run;
    struct shrink_result shrunk;    /* Borrowed; it may have no text. */
    const char *shrunk_file;        /* The file that holds it; nullptr: none does. */
    const struct page_place *place; /* In a gallery; nullptr: the page stands alone. */
    struct picture *picture;        /* In shared memory: gets the first events; or nullptr. */
    /* Its page replaces any earlier one. Otherwise that of a finding, or one with more runs, stays, and run.has_kept_page is set. */
    bool is_of_finding;
    char outcome[64]; /* Set by html_report_save(): the check that has fired. */
};

/* Returns false, after printing why, if the run cannot be replayed or the file not be written. Without a
 * path, only the picture and the outcome are set. */
[[nodiscard]] bool html_report_save(struct html_report *r, const char *path);

/* These look at a saved page. A missing file has no runs. */
size_t html_report_count_runs(const char *path);
bool html_report_has_shrunk_run(const char *path);
/* Returns a clause for a page that has set `has_kept_page`. */
const char *html_report_why_kept(const char *path);

/* The format of `raftsim report`. */
bool report_html(struct report_run *run, const char *path);

#endif
