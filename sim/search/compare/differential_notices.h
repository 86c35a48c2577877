/* differential_notices.h - the errors and warnings of a campaign with --base. `run` and `merge` share them. */
#ifndef DIFFERENTIAL_NOTICES_H
#define DIFFERENTIAL_NOTICES_H

#include "differential.h"
#include "search/campaign/verdict.h"

/* Adds an error for each new signature that no finding has shown, and if no seed has passed. Adds a notice
 * for each suspicious or more frequent signature, for each worse benchmark, and if most runs have old
 * findings. A campaign that a finding has stopped has not judged its other signatures, so they get none. */
void differential_add_notices(const struct differential *d, const struct campaign_result *result,
                              bool is_stopped, check_set named, struct verdict *v);

/* Returns the seeds by which the row was judged, and the words that say which these are. */
const struct seed_counts *differential_seeds_shown(const struct compared *row);
const char *differential_options_text(const struct compared *row);
/* Adds what the base does with the row's scenario, after `before`, if the row has one. */
void differential_add_answer(struct text *t, const char *before, const struct compared *row);

#endif
