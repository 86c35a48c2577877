/* explanation_text.h - the output of `raftsim explain`. */
#ifndef EXPLANATION_TEXT_H
#define EXPLANATION_TEXT_H

#include "base/common/text.h"

/* Prints what is known of a check, a signature or a kind of finding on stdout. Returns false, and
 * prints nothing, if the name is none of these. `is_verbose` adds the exemptions, and the causes in the
 * course's lab. */
[[nodiscard]] bool explanation_print(const char *name, bool is_verbose);
/* Adds the valid name that is closest to a wrong one, or nothing if none is close. */
void explanation_suggest(const char *name, struct text *out);

#endif
