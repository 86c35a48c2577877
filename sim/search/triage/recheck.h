/* recheck.h - --recheck: a campaign follows up on the failures of earlier ones.
 *
 * OUT/NODE-HASH.failures lists those failures. HASH stands for the options that decide the result of a
 * seed, so a campaign never replays what its own options rule out. The file is replaced atomically:
 *
 *     500                              the highest seed that has failed
 *     24 lib.so-seed-24-vote-once.scn  a seed and its scenario in OUT, for each one, oldest first
 *
 * The campaign starts at the highest seed, not after it. A failure without a scenario thus cannot be
 * passed over, and a repeated command gives the same result until the code changes. */
#ifndef RECHECK_H
#define RECHECK_H

#include <limits.h>

#include "common_options.h"
#include "search/campaign/verdict.h"

constexpr int RECHECK_SCENARIOS_MAX = 100; /* The oldest ones are forgotten. */

/* It is all zeros without --recheck. recheck_add() and recheck_end() then do nothing. */
struct recheck {
    char path[PATH_MAX];
    bool has_failed, is_changed;
    bool is_read;  /* The file is a list of failures, and so may be replaced. */
    uint64_t seed; /* The highest one, if any has failed. */
    size_t count;
    struct rechecked {
        uint64_t seed;
        char name[NAME_MAX + 1];
    } scenarios[RECHECK_SCENARIOS_MAX];
};

/* Replays the scenarios, adds an error for those that still fail, and chooses the seeds of the campaign.
 * It stops early if interrupt_signal is set. */
void recheck_begin(struct recheck *r, struct common_options *o, struct verdict *v);
/* `scenario` is a path in OUT, or nullptr if the finding was not shrunk. */
void recheck_add(struct recheck *r, uint64_t seed, const char *scenario);
/* Saves the list, if there are new failures. */
void recheck_end(const struct recheck *r, struct verdict *v);

#endif
