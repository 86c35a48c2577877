/* junit.h - JUnit XML for CI servers. The file also conforms to Surefire's schema: times have three decimals, and a case has no `file`.
 *
 * Each test and each finding is a case, whose HTML report, or else saved run, is attached in the syntax of GitLab. All other
 * runs share one case, because a case for each would make the file too large for a server. */
#ifndef JUNIT_H
#define JUNIT_H

#include "base/common/store.h"
#include "format.h"

extern const struct format junit_format;

/* Does nothing without --junit. Adds a case for each notice: an error fails it, and a warning skips it, which CI servers show.
 * Afterwards a case fails if the verdict does. Then writes the file atomically. */
[[nodiscard]] bool junit_save(const struct verdict *verdict, struct store_error *error);

#endif
