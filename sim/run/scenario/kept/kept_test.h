/* kept_test.h - the form in which a finding is saved: a test that fails while its bug exists.
 *
 * Its lines `kept` record the signature, the version, the warnings that preceded the failure, and the campaign that found it.
 * It ends with `expect no violation`, so a replay skips
 * the actions that a fix makes impossible. */
#ifndef KEPT_TEST_H
#define KEPT_TEST_H

#include "base/common/violation.h"
#include "check/describe/passed_warnings.h"
#include "run/scenario/scenario.h"

/* No campaign of a kept test needs to know of more seeds. */
constexpr int KEPT_SEEDS_MAX = 1000;

/* The campaign that has found a failure. */
struct kept_origin {
    uint32_t seeds;    /* Up to the one that failed; 0: the campaign is unknown. */
    char kind[32];     /* Of that seed's run. */
    char options[512]; /* Those that select runs, and are not the default. */
};

/* Gives the scenario that form, in place of any other ending or signature. A replay runs `seeds` seeds. */
void kept_test_make(struct scenario *s, const char *signature, uint32_t seeds);
/* Returns the text of the scenario in that form, to be freed; nullptr: there is no memory. */
char *kept_test_text(const struct scenario *s, const char *signature,
                     const struct passed_warnings *warnings, const struct kept_origin *origin);

/* Replaces the warnings that the test records. */
void kept_test_set_warnings(struct scenario *s, const struct passed_warnings *warnings);
/* Removes all that it records. */
void kept_test_forget(struct scenario *s);

struct kept_origin kept_test_origin(const struct scenario *s);
/* True if the signature, whatever its variant, is that of the test or of one of its warnings. */
bool kept_test_is_for(const struct scenario *s, const char *signature);
/* Returns the checks of those warnings. */
check_set kept_test_warning_checks(const struct scenario *s);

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
