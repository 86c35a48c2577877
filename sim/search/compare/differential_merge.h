/* differential_merge.h - decides which signatures are new from the total counts of the shards that
 * ran with --base. */
#ifndef DIFFERENTIAL_MERGE_H
#define DIFFERENTIAL_MERGE_H

#include "differential.h"
#include "search/campaign/merge.h"

/* Adds up the shards. The merge keeps only the findings that are still new, and its verdict gets them.
 * Returns false, with an error in that verdict, if the input cannot be used. */
[[nodiscard]] bool differential_merge(struct differential *d, struct merge *m);

#endif
