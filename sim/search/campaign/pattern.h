/* pattern.h - the pattern of a known finding: a signature in which `*` stands for any text. */
#ifndef PATTERN_H
#define PATTERN_H

#include "base/common/violation.h"
#include "base/os/exit_code.h"
#include "outcome.h"

/* Returns the reason why a file may not have the pattern, or nullptr if it is valid. */
const char *pattern_problem(const char *pattern);
/* A pattern without a variant matches every variant, and that of a panic may omit the last parts of its kind. */
bool pattern_matches(const char *pattern, const char *signature);
/* Returns the check that the first part of a pattern or a signature names; empty if it names none. */
check_set pattern_check(const char *pattern);
/* True if a run can continue past every violation that the valid pattern matches (ignored.h). */
bool pattern_is_ignorable(const char *pattern);
/* True if the valid pattern matches a crash, or a violation that is not about progress or availability. */
bool pattern_is_about_safety(const char *pattern);
/* Returns the gravest kind of a finding that the pattern or signature matches. */
enum outcome_kind pattern_kind(const char *pattern);

#endif
