/* shrink_progress.h - what the user sees of shrinking: progress, the saved scenario, and errors. */
#ifndef SHRINK_PROGRESS_H
#define SHRINK_PROGRESS_H

#include "search/shrink/shrink_driver.h"

/* Runs the shrinker with a progress line, and saves each better text at `path` unless that is nullptr.
 * Returns false, after printing why, if it cannot start or the file cannot be written. */
[[nodiscard]] bool shrink_and_save(const struct shrink_input *input, const char *path,
                                   struct shrink_result *out);

/* Adds the command that shrinks the file `from` into the file `to`, without a limit. */
void shrink_add_command(struct text *t, const char *program, const char *from, const char *to);
/* Adds --known to it, if the list is not nullptr and has a file. */
void shrink_add_known(struct text *t, const struct known_list *known);
/* Prints on stderr that shrinking the input was cut short, and that command. */
void shrink_print_resume(const struct shrink_input *input, const char *program, const char *from,
                         const char *to);

#endif
