/* failure_files.h - the files next to the saved run of a finding: the shrunk scenario and the HTML
 * report. */
#ifndef FAILURE_FILES_H
#define FAILURE_FILES_H

#include <limits.h>

#include "finding_output.h"
#include "shrink_output.h"

struct failure_files {
    struct shrink_result result;
    char scenario[PATH_MAX], report[PATH_MAX];
    char shrink_again[OUTPUT_COMMAND_MAX];
};

/* Shrinks the run within its budget, or the usual one, saves the scenario beside `path`, and names it in
 * `about`, which borrows from `files`. `program` is as it was typed. If `path` is NULL, nothing is saved. */
void failure_files_shrink(struct failure_files *files, const struct shrink_input *run,
                          const char *program, const char *path, struct finding_context *about);
/* Saves and names a scenario that was shrunk without a path. */
void failure_files_save(struct failure_files *files, const struct known_list *known,
                        const char *program, const char *path, struct finding_context *about);
/* Then does the same for the report. */
void failure_files_report(struct failure_files *files, const struct shrink_input *run,
                          const char *program, const char *path, struct finding_context *about);
/* Also accepts a struct that is all zeros. */
void failure_files_free(struct failure_files *files);

#endif
