/* near_corpus.h - puts starts into the corpus of fuzz_actions (corpus.h). */
#ifndef NEAR_CORPUS_H
#define NEAR_CORPUS_H

#include <stdio.h>

#include "search/campaign/campaign_parameters.h"

/* Returns the input for a scenario file, which the caller frees. Returns nullptr, after printing why to
 * `errors`, if the file is unreadable, malformed or too large. */
char *near_corpus_read(const char *path, FILE *errors);
/* As in struct near_start. REQUIRES: the input is from near_corpus_read(). */
const char *near_corpus_missing(const char *input, const struct campaign *campaign, bool is_named);

/* These return false, with os_error set, if an input cannot be written. */
[[nodiscard]] bool near_corpus_add(const char *corpus, const char *input);
/* Adds the scenarios that come with raftsim, as far as they fit. */
[[nodiscard]] bool near_corpus_add_bundled(const char *corpus, const struct campaign *campaign);

#endif
