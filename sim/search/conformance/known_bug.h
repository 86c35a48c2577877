/* known_bug.h - tests whether a node has a bug that was found in other implementations.
 *
 * Each bug has a scenario in scenarios/bugs that fits any implementation. Its head names the checks
 * that detect the bug (`check`) and the affected systems (`found`). The order of the other
 * statements decides the verdict:
 *
 *     expect vote n3 n1             the last `expect` before the last action: the precondition
 *     deliver n2 -> n3 all          from here on, a violation may be the bug
 *     run until waiting n3 -> n2 1  the remaining conditions prove that the node handled the case
 *
 * Only a violation with a signature of that bug (known_bug_signatures.h) reproduces it. Any other one
 * is still a failure of the node.
 *
 * The verdict is also inconclusive if the node never reaches one of these conditions, lacks a capability,
 * or has too low a level. So a scenario must state a condition of the level that shows its bug, and
 * name in `assumes` a feature that no capability declares, such as leases. Like a conformance test
 * (node_suite.h), it assumes no no-op. */
#ifndef KNOWN_BUG_H
#define KNOWN_BUG_H

#include "run/scenario/requirement.h"
#include "search/campaign/job.h"

enum known_bug_verdict {
    BUG_NOT_REPRODUCED,
    BUG_REPRODUCED,
    BUG_SUSPECTED, /* The signature of the bug is only that of a suspect. */
    BUG_INCONCLUSIVE,
    BUG_VERDICT_COUNT
};

struct known_bug_result {
    enum known_bug_verdict verdict;
    /* What the node lacks (requirement.h), or nullptr. */
    const char *missing;
    const char
        *assumption; /* What may explain an unmet expectation, in the same form, or nullptr. */
    bool is_early;   /* BUG_INCONCLUSIVE: a check fired before the precondition was reached. */
    /* BUG_INCONCLUSIVE: the node has died or panicked, or has broken another rule after the precondition. */
    bool has_other_bug;
    const char *path; /* Of the scenario; borrowed. */
    struct job job;
    struct job_result played;
};

static inline bool known_bug_has_failed(const struct known_bug_result *r) {
    return r->verdict == BUG_REPRODUCED || r->verdict == BUG_SUSPECTED || r->is_early ||
           r->has_other_bug;
}

/* Sets up the job, which has no scenario if the node cannot run it. `out` borrows the scenario. */
void known_bug_prepare(const char *path, const struct scenario *scenario,
                       const struct subject *node, struct known_bug_result *out);
/* Derives the verdict from the result of that job. */
void known_bug_decide(const struct job_result *played, const struct subject *node,
                      struct known_bug_result *out);

#endif
