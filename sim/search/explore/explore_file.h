/* explore_file.h - saves a stopped search to a file, and resumes it.
 *
 *     magic | progress | description, as lines of text | parts, packets, inboxes | states | hash
 *
 * The transition cache is not saved, because it refills within seconds. */
#ifndef EXPLORE_FILE_H
#define EXPLORE_FILE_H

#include "base/common/store.h"
#include "explore.h"
#include "run/scenario/scenario.h"

/* Returns the description `about`, which has one line for each input that the states depend on: the
 * builds, the bounds, the checks and the initial state. The caller frees it. nullptr: out of memory. */
char *explore_describe(const struct explorer *x, const struct scenario *start);

/* REQUIRES: explore_run() has ended without a failure. */
[[nodiscard]] bool explore_save(const struct explorer *x, const char *about, const char *path,
                                struct store_error *error);
/* Resumes the saved search in `x`, which has begun but not run. Returns false if the file is
 * corrupt or belongs to another search, in which case the error names the first line that
 * differs. */
[[nodiscard]] bool explore_load(struct explorer *x, const char *about, const char *path,
                                struct store_error *error);

#endif
