/* search.h - chooses the plans that the fuzzer runs.
 *
 * The best settings for a bug find it tens of times sooner than average ones. So the search keeps the
 * plans whose runs have had the most rare features for their length, and runs their settings again with
 * other random numbers. The other plans are fresh, like the seeds of a campaign. */
#ifndef SEARCH_H
#define SEARCH_H

#include "change_sequences.h"
#include "rare_features.h"
#include "run/plan/profile.h"

/* The first fresh runs show which features are rare. Afterwards, the kept plans get half of the steps,
 * which is all that they can cost a bug which they do not help. */
constexpr int SEARCH_FRESH_FIRST = 100;
constexpr int SEARCH_PLANS_MAX = 32;

struct search {
    struct change_sequences sequences; /* The caller gives it the events of each run. */
    struct features features;
    uint64_t random;
    uint64_t fresh_steps, reused_steps;

    struct kept_plan {
        struct plan plan;
        double score; /* The rarity of its features for each step, over its last runs. */
    } kept[SEARCH_PLANS_MAX];
    uint32_t kept_count;

    /* The last plan of search_next(), and the one whose settings it reuses; nullptr: it is fresh. */
    struct plan next;
    struct kept_plan *parent;
};

void search_begin(struct search *s, const struct cluster *c);
void search_free(struct search *s);

/* `seed` is a new random number. */
const struct plan *search_next(struct search *s, const struct profile_request *request,
                               uint64_t seed);
/* Ends a run, whose plan may also come from a corpus, and counts its features. `plan` is nullptr if it is
 * not worth reusing. Returns true if the run has reached a new feature. */
bool search_end_run(struct search *s, const struct plan *plan, uint64_t steps);

#endif
