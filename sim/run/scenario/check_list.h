/* check_list.h - the checks that apply to a scenario: all, but for what its lines `check NAME` and
 * `check not NAME` say. */
#ifndef CHECK_LIST_H
#define CHECK_LIST_H

#include "base/common/ignored.h"
#include "base/common/violation.h"
#include "scenario.h"

/* Bit i: check i is enabled. */
check_set check_list_read(const struct scenario *s);
/* Adds the lines that leave these checks; none for all of them. */
void check_list_add(struct scenario *s, check_set enabled);
/* Inserts a line `ignore` for the violation at the top. Returns false if it cannot be ignored. */
[[nodiscard]] bool check_list_ignore(struct scenario *s, const struct violation *v);

/* Inserts such a line for each of these signatures that the scenario does not ignore yet. */
void check_list_ignore_all(struct scenario *s, const struct ignored *more);

#endif
