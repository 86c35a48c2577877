/* kept_test.h - the form in which a finding is saved: a test that fails while its bug exists.
 *
 * Its line `kept` records the signature and the version. It ends with `expect no violation`, so a replay skips
 * the actions that a fix makes impossible. */
#ifndef KEPT_TEST_H
#define KEPT_TEST_H

#include "base/common/violation.h"
#include "run/scenario/scenario.h"

/* Gives the scenario that form, in place of any other ending or line `kept`. A replay runs `seeds` seeds. */
void kept_test_make(struct scenario *s, const char *signature, uint32_t seeds);
/* Returns the text of the scenario in that form, to be freed; nullptr: there is no memory. */
char *kept_test_text(const struct scenario *s, const char *signature);

/* Returns the signature in the line `kept`, or nullptr. That of a test which `keep` could not try is only the name of a
 * check, "aborted" or "unknown". */
const char *kept_test_signature(const struct scenario *s);
/* True if the signature is `beginning`, or continues it with further parts or a variant. */
bool kept_test_covers(const char *beginning, const char *signature);
/* Finds the check of the signature in the line `kept`. False: it has none, as for a crash. */
[[nodiscard]] bool kept_test_check(const struct scenario *s, enum check_id *out);
/* The same, but the check of a line `expect violation` comes first. */
bool scenario_find_subject(const struct scenario *s, enum check_id *out);

#endif
