/* scenario_file.h - loads a scenario from a file, and shows what is wrong with it. */
#ifndef SCENARIO_FILE_H
#define SCENARIO_FILE_H

#include <stdio.h>

#include "scenario.h"

constexpr int SCENARIO_FILE_MAX = 64 * 1024 * 1024; /* Bytes. */

/* False: the file cannot be read, or is no scenario. `errors` then gets the place, the error, the
 * expected words, and the line with a caret. There is nothing to free. */
[[nodiscard]] bool scenario_load(const char *path, struct scenario *out, FILE *errors);

/* The same, but the scenario keeps the comment that seals the file (store_kind.h). `text` gets the bytes of the
 * file, to be freed. */
[[nodiscard]] bool scenario_load_text(const char *path, struct scenario *out, char **text,
                                      size_t *size, FILE *errors);

/* Whether the file holds these bytes and no others. */
bool scenario_file_is(const char *path, const char *text, size_t size);

#endif
