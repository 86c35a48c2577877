/* search.h - chooses the plans that the fuzzer runs.
 *
 * Most are fresh, like the seeds of a campaign, because new settings find more than variations of a few
 * runs do. The others are branches: they repeat an earlier run up to the step at which it reached a rare
 * feature, and continue with new faults. That helps if a bug needs a chain of rare events, each of which
 * has a branch in the node's code.
 *
 * The feature that has had the fewest steps gets the next branch. It keeps prefixes of different fresh
 * plans, so that its branches do not all have the same settings. */
#ifndef SEARCH_H
#define SEARCH_H

#include "rare_features.h"
#include "run/seed/profile.h"

/* Branches get one in so many steps. That is all that they can cost a bug which they do not help. */
enum { SEARCH_BRANCH_ONE_IN = 4, SEARCH_PREFIXES_MAX = 16 };

struct prefix {
    struct plan plan;
    struct arrival end;
    uint64_t steps; /* Those that its branches have taken. */
};

struct search {
    struct features features;
    struct frontier {
        uint64_t steps; /* Those of the runs that have reached the feature, or were aimed at it. */
        struct prefix *prefixes; /* Owned; NULL until there is one. */
        uint32_t count;
    } *frontiers; /* By feature. */
    uint64_t random;
    uint64_t fresh_steps, branch_steps;

    /* The last plan of search_next(), and where it branches off; NULL: it is fresh. */
    struct plan next;
    struct prefix *parent;
};

void search_begin(struct search *s, const struct cluster *c);
void search_free(struct search *s);

/* `seed` is a new random number. */
const struct plan *search_next(struct search *s, const struct profile_request *request,
                               uint64_t seed);
/* Ends the run of a plan, which may also come from a corpus, and counts its features. It gives no prefixes
 * if it `has_failed`, or if `plan` is NULL. Returns true if it has reached a rare feature. */
bool search_end_run(struct search *s, const struct plan *plan, uint64_t steps, bool has_failed);

#endif
