/* near_export.h - turns a start and its edits into an ordinary scenario. */
#ifndef NEAR_EXPORT_H
#define NEAR_EXPORT_H

#include "near_run.h"

struct near_export {
    char *text;         /* Owned: the scenario, up to the statement at which the run has ended. */
    char changes[4096]; /* A line for each difference from the start. */
    bool is_ruled_out;  /* The run has broken a requirement of the node, so it proves nothing. */
};

/* Runs in a child process, which the node may end. Returns false after Ctrl-C, or with os_error set. */
[[nodiscard]] bool near_export(struct near_start *start, const struct near_edits *edits,
                               const struct campaign *campaign, const struct ignored *ignored,
                               struct near_export *out);

#endif
