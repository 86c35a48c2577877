/* outdated_test.h - recognises a regression test whose rule has been corrected since it was kept.
 *
 * Shrinking finds the mildest case that a rule rejects. If a later version accepts that case, the test
 * would pass with its bug. It is undecided instead, as long as the node still shows that case.
 *
 * Up to 0.6.0, a test has no line `kept`, and only its title tells what it was kept for. */
#ifndef OUTDATED_TEST_H
#define OUTDATED_TEST_H

#include "run/seed/run.h"
#include "scenario.h"

struct outdated_test {
    const struct correction *correction; /* NULL: none concerns the scenario. */
    text_id title;
    const char *reason; /* Why a pass would prove nothing; NULL: it would. */
};

struct outdated_test outdated_test_begin(const struct scenario *s);
/* Follows each step, after the checks. */
void outdated_test_observe(struct outdated_test *t, const struct scenario *s,
                           const struct simulator *simulator);

#endif
