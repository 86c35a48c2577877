/* older_release.h - decides, by the version of a scenario, what only the files of older releases need.
 *
 * Shrinking finds the mildest case that a rule rejects. If a later version accepts that case, the
 * scenario would pass with its bug. It runs on until the bug has an effect instead, or is undecided.
 *
 * Only the line `kept` records a version, so any other scenario may be from the first release. That
 * includes those of known findings, and the actions of saved runs. */
#ifndef OLDER_RELEASE_H
#define OLDER_RELEASE_H

#include "run/scenario/scenario.h"
#include "run/seed/run.h"

struct older_release {
    /* It may end at a commit or an acknowledgement that has had no effect yet. */
    bool may_end_early;
    bool is_early_end_undecided;
    const struct correction *correction; /* NULL: none concerns the scenario. */
    text_id title;
    const char *reason; /* Why a pass would prove nothing; NULL: it would. */
};

struct older_release older_release_begin(const struct scenario *s);
/* Follows each step, after the checks. */
void older_release_observe(struct older_release *t, const struct scenario *s,
                           const struct simulator *simulator);
/* True if the scenario of a known finding with this pattern may now end in another finding. */
bool older_release_may_meet_other_bug(const struct scenario *s, const char *pattern);

#endif
