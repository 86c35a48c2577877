/* report_formats.h - the formats of `raftsim report`. A new one is a row of the table, and a
 * function that replays the run with its observer (report_run.h). */
#ifndef REPORT_FORMATS_H
#define REPORT_FORMATS_H

#include "base/common/store_kind.h"
#include "report_run.h"

struct report_format {
    const char *name; /* The value of --format. */
    const char *help;
    const char *ending; /* The extension of the file, unless --output names one. */
    enum store_kind kind;
    /* Writes the report to the file. Returns false after printing why. */
    bool (*write)(struct report_run *run, const char *path);
    /* Returns why the format cannot show the run, or nullptr if it can. nullptr: it can show any run. */
    const char *(*refusal)(const struct report_run *run);
};

/* The first one is the default. */
extern const struct report_format report_formats[];
extern const size_t report_format_count;

/* nullptr: there is no such format. */
const struct report_format *report_format_find(const char *name);

#endif
